import Flags
import Inventory
import Kubernetes
import Text

/// A program with what is known of its version: in a container, or named by a custom resource or a URL.
struct Versioned<Value: Sendable>: Subject {
  let title: String
  let location: Location
  var apiObject: Object?
  var containerName: String?
  var isPartial = false
  /// Where the version is set.
  var place: Location?
  let value: Value
  var isRemote = false

  /// The start of a message. The title of a remote one already has the name.
  func runs(_ name: String, _ version: Version) -> String {
    isRemote ? "installs version \(version)" : "runs \(name) \(version)"
  }
}

extension Versioned {
  init(_ use: WorkloadContainer, _ value: Value) {
    self.init(
      title: use.title, location: use.location, apiObject: use.apiObject,
      containerName: use.containerName, isPartial: use.isPartial,
      place: use.container.imageLocation, value: value)
  }

  /// For the manifests of a project that a kustomization or a script takes from a URL.
  init(remote name: String, at location: Location, _ value: Value) {
    let source = location.path.hasSuffix(".sh") ? "script" : "remote base"
    self.init(title: "the \(source) for \(name)", location: location, value: value, isRemote: true)
  }
}
