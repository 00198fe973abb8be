public import Text
import YAML

/// Why the API server refuses an object although the types of its fields are right.
public struct Refusal: Sendable, Hashable {
  /// What a rule treats in a way of its own.
  public enum Cause: Sendable {
    /// The value asks a person to fill it in, as `your_host` does.
    case placeholder
    /// A value in the `data` of a Secret that is plain text.
    case unencodedSecret
    /// The API server sets the field itself.
    case generated
    /// A node port outside the default range, where the flags of the API server are not known.
    case defaultPortRange
    /// The same, where these flags keep the default.
    case unchangedPortRange
    case other
  }

  /// The way to the field: `spec.containers[0].image`.
  public let field: String
  /// What is written there; nil for collections, missing fields and texts that may be secret.
  public let value: String?
  /// What the API server asks of the field, to follow "it": "must be at least 0".
  public let reason: String
  public let isMissing: Bool
  public let location: Location
  /// The key that is refused, if `field` is a mapping with such a key; `reason` is then about the key.
  var key: String?
  public internal(set) var cause = Cause.other

  public var isOfPlaceholder: Bool { cause == .placeholder }

  /// The refusal as a predicate, without the name of the object.
  public var message: String {
    if isMissing { return "has no \(field), which \(reason)" }
    if let key { return "has the key \(Self.withoutValue(key)) in \(field), but it \(reason)" }
    let shown: String? = field.hasSuffix("].name") ? value.map(Self.withoutValue) : value
    return shown.map { "sets \(field) to \($0), but it \(reason)" }
      ?? "sets \(field), but it \(reason)"
  }

  /// People write `PASSWORD=hunter2` where a name or a key belongs, as they would for Docker.
  private static func withoutValue(_ name: String) -> String {
    name.firstIndex(of: "=").map { name[...$0] + "***" } ?? name
  }
}
