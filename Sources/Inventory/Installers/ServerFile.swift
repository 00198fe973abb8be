import Kubernetes
import Text
import YAML

/// A file of the API server that an installer writes from a part of its own configuration.
///
/// Rules see it as an ordinary configuration, with the places of the installer's file.
struct ServerFile {
  let kind: String
  let flag: String

  static let audit = ServerFile(kind: "Policy", flag: "audit-policy-file")
  static let encryption = ServerFile(
    kind: "EncryptionConfiguration", flag: "encryption-provider-config")
  static let authentication = ServerFile(
    kind: "AuthenticationConfiguration", flag: "authentication-config")
  static let authorization = ServerFile(
    kind: "AuthorizationConfiguration", flag: "authorization-config")
  static let admission = ServerFile(
    kind: "AdmissionConfiguration", flag: "admission-control-config-file")

  /// The documents that the arguments name, among entries with a `path` and a `content`.
  static func named(by arguments: InstallerArguments, among entries: [Node]) -> [Object] {
    var found: [Object] = []
    for file in [audit, encryption, authentication, authorization, admission] {
      guard let path = arguments.value(of: file.flag) else { continue }
      // A second entry replaces the first, is appended to it, or is for other hosts.
      if entries.filter({ $0["path"]?.text == path }).count > 1 { continue }
      found += KubeadmReader.documents(at: [path], among: entries).filter { $0.kind == file.kind }
    }
    return found
  }

  /// Adds the files of all installers to the draft.
  static func record(_ components: [DescribedComponent], in draft: inout Draft) {
    draft.serverFiles = all(of: components) + ofRKE(draft)
    for component in components {
      for object in component.files { draft.writers[object.file.location()] = component.installer }
    }
  }

  /// The files of the components. One that several hosts get is listed once.
  private static func all(of components: [DescribedComponent]) -> [Object] {
    var seen: Set<String> = []
    return components.flatMap(\.files).filter {
      seen.insert("\($0.location) " + String(decoding: $0.file.bytes, as: UTF8.self)).inserted
    }
  }

  /// The files in the `cluster.yml` of RKE (rancher/rke, types/rke_types.go, `KubeAPIService`).
  private static func ofRKE(_ draft: Draft) -> [Object] {
    var found: [Object] = []
    for object in draft.configurations where object.kind == InstallerDocuments.rke {
      let server = object.node.at("services.kube-api")
      let (log, keys) = (server["audit_log"], server["secrets_encryption_config"])
      if log["enabled"]?.bool == true, server["extra_args"][audit.flag] == nil {
        found += audit.document(log["configuration"]["policy"])
      }
      if keys["enabled"]?.bool == true, server["extra_args"][encryption.flag] == nil {
        found += encryption.document(keys["custom_config"], hidesKeys: true)
      }
    }
    return found
  }

  /// The document with the fields of a mapping. Like the two below, it is left out if a value is unknown.
  func document(_ node: Node?, hidesKeys: Bool = false) -> [Object] {
    guard let node, !node.entries.isEmpty else { return [] }
    var text = Composition(at: node.location, hidesKeys: hidesKeys)
    text.write(node, isTyped: kind == "Policy")
    return read(text)
  }

  /// The document that has one list.
  func document(_ key: String, listing items: [Node]) -> [Object] {
    guard let first = items.first else { return [] }
    var text = Composition(at: first.location)
    text.put("{\(key): [")
    for item in items {
      text.write(item, isTyped: false)
      text.put(", ")
    }
    text.put("]}")
    return read(text)
  }

  /// The document with fields from different places.
  func document(fields: KeyValuePairs<String, Node?>, at place: Location) -> [Object] {
    var text = Composition(at: place)
    text.put("{")
    for (key, value) in fields {
      if let value { text.write(key, value, at: value.location, depth: 0) }
    }
    text.put("}")
    return read(text)
  }

  private func read(_ text: Composition) -> [Object] {
    let file = SourceFile(path: text.path, bytes: text.bytes, origins: text.origins)
    guard text.isKnown, let node = Stream(reading: file).documents.first else { return [] }
    let usual = kind == "Policy" ? "audit.k8s.io/v1" : "apiserver.config.k8s.io/v1"
    return [Object(node, apiVersion: node["apiVersion"]?.string ?? usual, kind: kind, in: file)]
  }
}

/// YAML that is put together from nodes, each of which keeps its place.
private struct Composition {
  let path: String
  /// Whether encryption keys are left out, because their length was lost when they were overwritten.
  let hidesKeys: Bool
  var bytes: [UInt8] = []
  var origins = Origins()
  var isKnown = true

  init(at place: Location, hidesKeys: Bool = false) {
    path = place.path
    self.hidesKeys = hidesKeys
    origins.append(0, place)
  }

  mutating func put(_ text: String) { bytes.append(contentsOf: text.utf8) }

  mutating func write(_ key: String, _ value: Node, at place: Location, depth: Int) {
    if key == "$patch" { isKnown = false }
    origins.append(bytes.count, place)
    bytes += Canonical.quoted(key)
    put(": ")
    if key == "secret", let text = value.string {
      origins.append(bytes.count, value.location)
      if hidesKeys { put("null") } else { bytes += Canonical.quoted(text) }
    } else {
      write(value, depth: depth + 1)
    }
    put(", ")
  }

  /// Unless it `isTyped`, the installer sets `apiVersion` and `kind` itself.
  mutating func write(_ node: Node, isTyped: Bool = true, depth: Int = 0) {
    // Aliases can repeat each other without end.
    if depth > 16 || bytes.count > 1 << 20 || node.isUnknown { isKnown = false }
    guard isKnown else { return }
    origins.append(bytes.count, node.location)
    if node.isMapping {
      put("{")
      for entry in node.entries where isTyped || entry.key != "apiVersion" && entry.key != "kind" {
        write(entry.key, entry.value, at: entry.keyLocation, depth: depth)
      }
      put("}")
    } else if node.isSequence {
      put("[")
      for item in node.items {
        write(item, depth: depth + 1)
        put(", ")
      }
      put("]")
    } else if let text = node.string {
      // The reader has taken it for a secret.
      if text.hasPrefix("xxxx") || text.hasPrefix("oooo") { isKnown = false }
      bytes += Canonical.quoted(text)
    } else {
      put(node.isNull ? "null" : node.text ?? "null")
    }
  }
}
