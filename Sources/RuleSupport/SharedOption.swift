import Flags
public import Inventory
import Kubernetes
public import Text
import YAML

/// One option that must be the same for all instances of a program, with the value of each.
public struct SharedOption: Subject {
  /// The value of one instance.
  public struct Value: Sendable {
    public let component: Component
    public let isSet: Bool
    /// Two instances agree if their keys are equal; nil if the file is not among the inputs.
    public let key: String?
    /// The value to print; nil if only its location is printed.
    public let words: String?
    public let location: Location

    public init(component: Component, isSet: Bool, key: String?, words: String?, location: Location)
    {
      self.component = component
      self.isSet = isSet
      self.key = key
      self.words = words
      self.location = location
    }
  }

  public let name: String
  public let values: [Value]
  public let location: Location
  /// `the API servers`.
  let owners: String

  public init(name: String, values: [Value], location: Location, owners: String) {
    self.name = name
    self.values = values
    self.location = location
    self.owners = owners
  }

  public var title: String { "--\(name) of \(owners)" }

  /// An instance that differs, and one with the most common value.
  public var disagreement: (odd: Value, usual: Value)? {
    if let pair = Self.differing(values, by: { $0.isSet ? "set" : "" }) { return pair }
    return Self.differing(values.filter { $0.key != nil }) { $0.key ?? "" }
  }

  /// The first value that differs from the most common one, and an instance with the latter.
  private static func differing(_ values: [Value], by key: (Value) -> String) -> (Value, Value)? {
    var counts: [String: Int] = [:]
    for value in values { counts[key(value), default: 0] += 1 }
    let most = counts.values.max()
    guard counts.count > 1, let usual = values.first(where: { counts[key($0)] == most }),
      let odd = values.first(where: { key($0) != key(usual) })
    else { return nil }
    return (odd, usual)
  }

  /// The missing files, if not all instances can be compared.
  private var missing: Need? {
    let unread = values.filter { $0.isSet && $0.key == nil }
    guard let first = unread.first else { return nil }
    if first.component[name].isUnknown { return .finalValues }
    let hosts = unread.map(\.component.host).joined(separator: ", ")
    return .other("the file \(first.component[name].value ?? name) on \(hosts)")
  }

  /// The verdict, with both locations.
  public var verdict: Verdict {
    guard let (odd, usual) = disagreement else {
      return missing.map { .notAssessed(missing: $0) } ?? .passes
    }
    let message: String
    if let mine = odd.words, let theirs = usual.words, mine != theirs {
      message = "is \(mine) on \(odd.component.host), but \(theirs) on \(usual.component.host)"
    } else {
      message = "has different content on \(odd.component.host) than on \(usual.component.host)"
    }
    return .fails(
      message, at: odd.location,
      related: [Related("the value on \(usual.component.host)", at: usual.location)])
  }
}
