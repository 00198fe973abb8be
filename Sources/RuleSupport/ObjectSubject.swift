public import Kubernetes
public import Text

/// An API object with what a rule looks at beside it.
public protocol ObjectSubject: Subject {
  var object: Object { get }
}

extension ObjectSubject {
  public var title: String { object.title }
  public var location: Location { object.location }
  public var apiObject: Object? { object }
}
