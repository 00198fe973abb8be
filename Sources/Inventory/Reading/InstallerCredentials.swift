import Text
import YAML

/// The credentials for hosts, databases, registries and clouds in the file of an installer.
public struct InstallerCredentials: Sendable {
  /// Where the installer can read a credential instead.
  public enum Alternative: Sendable {
    case substitution, hetznerVariables, ansibleVault, vaultFile, sshKey, userData, privateFile
  }

  public let alternative: Alternative
  public private(set) var fields: [TakenCredential] = []
  /// The bytes to take out.
  private(set) var ranges: [Range<Int>] = []

  /// The kind of a document that is read only for its credentials.
  static let kind = "InstallerConfiguration"

  /// From an untouched document; nil if it has none, or comes from a host or a cluster.
  init?(_ object: ListedObject) {
    guard let alternative = Self.alternative(for: object), object.node["metadata"]["uid"] == nil,
      !InstallerDocuments.isOnHost(object.node.location.path)
    else { return nil }
    self.alternative = alternative
    var pending: [(key: String, node: Node, owner: String)] = [("", object.node, "")]
    // The token of k3d is for a local cluster.
    if object.apiVersion.hasPrefix("k3d.io/") {
      guard let registries = object.node["registries"] else { return nil }
      pending = [("", registries, "")]
    }
    var seen: Set<Location> = []
    var steps = 0
    while let (key, node, owner) = pending.popLast(), steps + pending.count < 100_000 {
      steps += 1
      for item in node.items.reversed() { pending.append((key, item, owner)) }
      // The name of a chart or a host, or else the nearest key that says what the settings are for.
      let label: String? = node["value"] == nil ? node["name"]?.string : nil
      let inner: String = label ?? (Self.sections.contains(key) ? owner : key)
      for entry in node.entries.reversed() where !Self.ignored.contains(entry.key) {
        let variable: String? = entry.key == "value" ? node["name"]?.string : nil
        pending.append((variable ?? entry.key, entry.value, inner))
      }
      guard let text = node.text, !seen.contains(node.location) else { continue }
      let count = ranges.count
      var name: String = key
      if Self.texts.contains(key) || key.lowercased().hasSuffix("commands") {
        Redaction.written(node, &ranges)
        if let first = ranges.dropFirst(count).first {
          let place = node.location
          let all = NamedValues.found(in: place.file.bytes, Redaction.content(of: place))
          name = all.first(where: { $0.value == first })?.name ?? key
        }
      } else if Self.isOne(text, under: key) {
        Redaction.add(node, &ranges)
      }
      if ranges.count > count {
        seen.insert(node.location)
        if !owner.isEmpty, owner.utf8.allSatisfy(NamedValues.isNameByte) { name += " of \(owner)" }
        fields.append(TakenCredential(name: name, location: node.location))
      }
    }
    if fields.isEmpty { return nil }
  }

  /// From an untouched Ansible inventory in INI; nil for other files, and if it has none.
  init?(ini file: SourceFile) {
    let bytes = file.bytes
    guard
      bytes.holds("[kube") && AnsibleInventory.looksLike(bytes)
        || ListedControlPlane.isInventory(bytes)
    else { return nil }
    alternative = .vaultFile
    for found in NamedValues.found(in: bytes, bytes.indices) {
      let start: Int = found.value.lowerBound
      var value: ArraySlice<UInt8> = bytes[found.value]
      let before: UInt8 = bytes[..<start].last ?? 0
      // Without quotes, only a blank ends the value.
      if !NamedValues.isQuote(before) { value = bytes[start...].prefix(256).prefix { $0 > 0x20 } }
      let text = String(decoding: value, as: UTF8.self)
      // The next variable follows an empty value.
      if before == 0x20, text.holds("=") { continue }
      guard Self.isOne(text, under: found.name) else { continue }
      ranges.append(value.indices)
      fields.append(
        TakenCredential(name: found.name, location: file.location(at: start, length: value.count)))
    }
    if fields.isEmpty { return nil }
  }

  /// The same, with its places in the file from which the values have been taken out.
  func placed(in clean: SourceFile) -> InstallerCredentials {
    var copy = self
    copy.fields = fields.map { (field: TakenCredential) -> TakenCredential in
      let old = field.location
      return TakenCredential(
        name: field.name, location: clean.location(at: old.offset, length: old.length))
    }
    return copy
  }

  /// `authPass` only tells groups of routers apart (k0s, `VRRPInstance`), an access key is a user name,
  /// and `embeddedEncryptionKeys` reads `custom_config`.
  private static let ignored: [String] = [
    "sops", "metadata", "taints", "authPass", "access_key", "s3_access_key", "custom_config",
  ]
  /// The keys that name no component.
  private static let sections: [String] = [
    "all", "auth", "config", "env", "spec", "values", "vars",
  ]
  /// The fields with lines of configuration.
  private static let texts: [String] = [
    "values", "config", "containerdConfigPatches", "environment", "overrideBootstrapCommand",
  ]

  private static func alternative(for object: ListedObject) -> Alternative? {
    let node = object.node
    switch String(object.apiVersion.prefix { $0 != "/" }) {
    case "k0sctl.k0sproject.io", "k3d.io": return .substitution
    case "kubekey.kubesphere.io": return .sshKey
    case "eksctl.io": return .userData
    case "k0s.k0sproject.io", "kops.k8s.io", "kind.x-k8s.io": return .privateFile
    // OpenShift's install-config.yaml
    case "v1": return object.kind.isEmpty && node["baseDomain"] != nil ? .privateFile : nil
    // Talos, `RegistryAuthConfigV1Alpha1`
    case "v1alpha1": return object.kind == "RegistryAuthConfig" ? .privateFile : nil
    case "": break
    default: return nil
    }
    let path = node.location.path
    switch InstallerDocuments.kind(of: node, path: path) ?? "" {
    case InstallerDocuments.hetznerK3s: return .hetznerVariables
    case InstallerDocuments.inventory: return .ansibleVault
    case InstallerDocuments.rke, InstallerDocuments.omni: return .privateFile
    // docs.k3s.io/installation/private-registry
    case "" where path.hasSuffix("registries.yaml") && node["configs"] != nil: return .privateFile
    default: return nil
    }
  }

  private static func isOne(_ text: String, under key: String) -> Bool {
    switch key {
    case "dataSource", "external_datastore_endpoint":
      return !Redaction.isHarmless(text, under: "datastore-endpoint")
    case "auth", "pullSecret": return text.pieces("\"").contains(where: isEncodedLogin)
    default:
      let name = key.lowercased()
      // A private key, or a URL with a password.
      if name.hasSuffix("key") || name.hasSuffix("proxy"), !textualSecrets(Array(text.utf8)).isEmpty
      {
        return true
      }
      // The path of a private key. The key itself is longer in Base64, and has no dot.
      if name.holds("private"), name.hasSuffix("key"), text.holds("/"),
        text.utf8.count < 40 || text.holds(".")
      {
        return false
      }
      return LiteralCredential.isWritten(name: key, value: text)
        && !LiteralCredential.isReference(text) && !hasCapitalPlaceholder(text)
    }
  }

  /// Whether it is `user:password` in Base64. OKD needs no login, and people give it `id:pass`.
  static func isEncodedLogin(_ word: Substring) -> Bool {
    let bytes: [UInt8] = (Base64.decode(String(word).utf8) ?? []).filter { $0 != 0x0A }
    guard let colon = bytes.firstIndex(of: UInt8(ascii: ":")), bytes.count - colon > 8,
      bytes.allSatisfy({ $0 < 0x7F })
    else { return false }
    let password = String(decoding: bytes[(colon + 1)...], as: UTF8.self)
    return LiteralCredential.isOne(name: "password", value: password)
  }
}
