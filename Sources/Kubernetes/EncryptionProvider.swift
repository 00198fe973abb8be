public import Text
public import YAML

/// One provider of an EncryptionConfiguration.
public struct EncryptionProvider: Sendable {
  /// `identity`, `aescbc`, `aesgcm`, `secretbox` or `kms`; empty if there is none or more than one.
  public let kind: String
  public let settings: Node?
  public let location: Location

  public init(_ node: Node) {
    // Go reads null as if the field were not there.
    let entries = node.entries.count > 1 ? node.entries.filter { !$0.value.isNull } : node.entries
    kind = entries.count == 1 ? entries.first?.key ?? "" : ""
    settings = entries.first?.value
    location = node.location
  }

  /// `v1` is the default.
  public var isFirstVersionOfKMS: Bool {
    kind == "kms" && ["v1", "", nil].contains(settings["apiVersion"]?.text)
  }
}

extension Object {
  /// The entry that applies to a resource of the core group: the first one that contains it.
  public func encryptionEntry(for resource: String) -> Node? {
    node["resources"].items.first { entry in
      entry["resources"].items.contains { [resource, "*.", "*.*"].contains($0.text) }
    }
  }

  /// The providers of every entry, in order.
  public var encryptionProviders: [EncryptionProvider] {
    node["resources"].items.flatMap { $0["providers"].items.map(EncryptionProvider.init) }
  }
}
