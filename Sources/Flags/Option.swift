public import Text

/// One option of a component: what it is set to, or what it is when nothing sets it.
public struct Option: Sendable {
  public let name: String
  /// The effective text; nil when nothing sets the option and its default is unknown or none.
  public let value: String?
  public let origin: Origin
  /// Where the option is set, else the component's place.
  public let location: Location
  /// Whether the version is unknown and the default is not the same in all versions of today.
  public let defaultDependsOnVersion: Bool
  /// Whether a configuration file that is not in the input may set the option, or a variable
  /// that no input tells of.
  public let isUnknown: Bool
  /// Every use that counts, in order.
  public let values: [Setting]

  /// The keys of `--runtime-config` that stand for many APIs.
  static let setsOfAPIs = ["api/all", "api/ga", "api/beta", "api/alpha"]

  public var isSet: Bool { origin != .default }

  /// The truth value, by Go's `strconv.ParseBool`.
  public var bool: Bool? { value.flatMap(GoValue.bool) }

  public var int: Int? { value.flatMap(GoValue.int) }

  /// A Go duration (`1h30m`) in seconds.
  public var seconds: Double? { value.flatMap(GoValue.seconds) }

  /// All uses together, each a line of comma-separated values.
  public var list: [String] {
    // What only a variable or a command tells is no list of its words.
    if isSet && isUnknown { return [] }
    if values.isEmpty { return value.map(GoValue.list) ?? [] }
    let items = values.flatMap { GoValue.list($0.value) }
    // Only etcd has such options, and its `types.NewURLs` trims each URL.
    return name.hasSuffix("-urls") ? items.map { GoValue.trimmed(Substring($0).utf8) } : items
  }

  /// All uses together, each made of comma-separated pairs; later pairs win.
  /// Feature gates and APIs are `true` or `false`, however they are written.
  public var map: [String: String] {
    var pairs: [String: String] = [:]
    if isSet && isUnknown { return [:] }
    for text in values.isEmpty ? [value ?? ""] : values.map(\.value) {
      let given = name == "feature-gates" ? GoValue.gates(text) : GoValue.pairs(text)
      for (key, value) in given { pairs[key] = value }
    }
    guard name == "feature-gates" || name == "runtime-config" else { return pairs }
    for (key, value) in pairs {
      // apiserver's pkg/server/resourceconfig: api/all and its kin accept only true and false, and
      // an API without a value is enabled.
      if Self.setsOfAPIs.contains(key) { continue }
      let isOn: Bool? = name == "runtime-config" && value.isEmpty ? true : GoValue.bool(value)
      if let isOn { pairs[key] = isOn.description }
    }
    return pairs
  }
}
