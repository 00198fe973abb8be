import Kubernetes
import Text
import YAML

/// Reads talhelper's `talconfig.yaml`, from which it makes a machine configuration of Talos for each
/// node (github.com/budimanjojo/talhelper, pkg/config).
enum TalhelperReader {
  static func setups(_ draft: Draft) -> [TalosReader.Setup] {
    let all = draft.configurations.filter { $0.kind == InstallerDocuments.talhelper }
    if all.isEmpty { return [] }
    let known = Set(draft.configurations.map(\.location))
    let documents =
      draft.configurations.map(\.node)
      + draft.possibleTalosPatches.filter { !known.contains($0.location) }
    return all.flatMap { object in
      object.node["nodes"].items.flatMap { node in
        hosts(of: node).compactMap { setup(of: node, on: $0, in: object, documents) }
      }
    }
  }

  static func countOfMachines(in plans: [Object]) -> Int {
    plans.flatMap { $0.node["nodes"].items }.flatMap(hosts).count
  }

  /// The machines of an entry of `nodes`. With several addresses, it stands for one machine for each
  /// (`Node.GetIPAddresses`).
  private static func hosts(of node: Node) -> [String] {
    let addresses = (node["ipAddress"]?.text ?? "").pieces(atAnyOf: ", ").map(String.init)
    // An entry for an installation image has an address, because talhelper asks for one.
    if addresses.first?.hasPrefix("127.") == true { return [] }
    if addresses.count > 1, !node["ipAddress"].isUnknown { return Array(addresses.prefix(256)) }
    let hostname = node["hostname"].isUnknown ? nil : node["hostname"]?.text
    return [hostname ?? node["ipAddress"]?.text].compactMap(\.self)
  }

  /// Whether it sets parts of a machine configuration, or is a list of JSON patch operations.
  static func mayBePatch(_ document: Node) -> Bool {
    if document.isSequence { return document.items.first?["op"] != nil }
    return (document["machine"] ?? document["cluster"])?.isMapping == true
  }

  /// What the node gets. A patch that cannot be read could set anything.
  private static func setup(
    of node: Node, on host: String, in object: Object, _ files: [Node]
  ) -> TalosReader.Setup? {
    let isControlPlane = node["controlPlane"]?.bool == true
    guard let main = made(of: object, isControlPlane: isControlPlane, at: node.location),
      let machine = main["machine"], let cluster = main["cluster"]
    else { return nil }
    // The patches of the group come first, those for all nodes last (pkg/generate/config.go).
    let group = object.node[isControlPlane ? "controlPlane" : "worker"]
    let all = node["overridePatches"]?.bool == true ? [] : group["patches"].items
    // Before 2.0, a patch could stand there as it is, or be a list of JSON patch operations.
    if !(group["configPatches"].items + node["configPatches"].items).isEmpty {
      return unread(host, at: node.location, in: object, isControlPlane)
    }
    var layers = [group["inlinePatch"], node["inlinePatch"]].compactMap(\.self).filter(\.isMapping)
    var documents: [String: Node] = [:]
    for patch in all + node["patches"].items + object.node["patches"].items {
      guard let parts = read(patch, in: object, files, over: [main] + layers) else {
        return unread(host, at: node.location, in: object, isControlPlane)
      }
      for part in parts {
        if let kind = part["kind"]?.text, documents[kind] == nil {
          documents[kind] = part
        } else {
          layers.append(part)
        }
      }
    }
    return TalosReader.Setup(
      machine: machine, cluster: cluster, documents: documents, patches: layers, host: host,
      location: node.location, endpoint: cluster["controlPlane"]["endpoint"]?.text,
      isGenerated: true)
  }

  /// A node of which only the name, the role and the version are known.
  private static func unread(
    _ host: String, at place: Location, in object: Object, _ isControlPlane: Bool
  ) -> TalosReader.Setup? {
    guard let main = made(of: object, isControlPlane: isControlPlane, hasRanges: false, at: place),
      let machine = main["machine"], let cluster = main["cluster"]
    else { return nil }
    var setup = TalosReader.Setup(
      machine: machine, cluster: cluster, documents: [:], host: host, location: place,
      endpoint: cluster["controlPlane"]["endpoint"]?.text)
    setup.hasUnreadPatch = true
    return setup
  }

  /// The documents of a patch: written out, or in the file that `@PATH` names. A list of JSON patch
  /// operations becomes what it adds, and is nil if it removes what `earlier` documents set.
  private static func read(
    _ patch: Node, in object: Object, _ files: [Node], over earlier: [Node]
  ) -> [Node]? {
    guard let text = patch.string else { return nil }
    var documents = EmbeddedDocument.read(patch).map(\.node)
    // Newer versions of Talos take a path without the @ too.
    if text.hasPrefix("@") || !text.holds("\n") && !text.holds(":") && !text.holds("{") {
      let name = String(text.drop { $0 == "@" })
      let path = Fragment.joined(String(object.file.path.folder), name)
      documents = files.filter { Fragment.joined("", $0.location.path) == path }
    }
    if documents.count == 1, let list = documents.first, list.isSequence {
      let removed = list.items.filter { $0["op"]?.text == "remove" }.map {
        ($0["path"]?.text ?? "").pieces("/").prefix { Int($0) == nil }.joined(separator: ".")
      }
      if removed.contains(where: { path in earlier.contains { $0.at(path) != nil } }) { return nil }
      return list.items.allSatisfy { $0["op"] != nil } ? added(by: list) : nil
    }
    return documents.isEmpty || !documents.allSatisfy(\.isMapping) ? nil : documents
  }

  /// What JSON patch operations set, each as a document (RFC 6902); nil where one changes a list that
  /// is there. What they remove, such as the default admission configuration, counts as not set.
  private static func added(by operations: Node) -> [Node]? {
    var documents: [Node] = []
    for operation in operations.items where operation["op"]?.text != "remove" {
      guard ["add", "replace"].contains(operation["op"]?.text ?? ""),
        let value = operation["value"],
        let path = operation["path"]?.text
      else { return nil }
      let keys = path.pieces("/").map(String.init)
      guard !keys.isEmpty, keys.allSatisfy({ Int($0) == nil && $0 != "-" }) else { return nil }
      let opening = keys.map { "{\(quoted($0) ?? ""): " }.joined()
      let text =
        opening + String(decoding: Canonical.text(value), as: UTF8.self)
        + String(repeating: "}", count: keys.count)
      let file = SourceFile(
        path: operation.location.path, bytes: Array(text.utf8), enclosing: operation.location)
      documents += Stream(reading: file).documents
    }
    return documents
  }

  /// The part of the machine configuration that talhelper fills in from fields of its own and from
  /// its secrets, which have a key for the encryption of Secrets.
  private static func made(
    of object: Object, isControlPlane: Bool, hasRanges: Bool = true, at place: Location
  ) -> Node? {
    func list(_ key: String) -> String {
      object.node[key].items.compactMap { quoted($0.text) }.joined(separator: ", ")
    }
    var network = ""
    for (key, field) in [("clusterPodNets", "podSubnets"), ("clusterSvcNets", "serviceSubnets")]
    where hasRanges && !list(key).isEmpty {
      network += "\(field): [\(list(key))], "
    }
    let version = object.node["kubernetesVersion"]?.text ?? ""
    let image = quoted(version.isEmpty ? nil : "ghcr.io/siderolabs/kubelet:\(version)")
    let text = """
      machine: {type: \(isControlPlane ? "controlplane" : "worker"), \
      kubelet: {image: \(image ?? ""), defaultRuntimeSeccompProfileEnabled: true}}
      cluster: {controlPlane: {endpoint: \(quoted(object.node["endpoint"]?.text) ?? "")}, \
      network: {\(network)}, secretboxEncryptionSecret: made}
      """
    let file = SourceFile(path: object.file.path, bytes: Array(text.utf8), enclosing: place)
    return Stream(reading: file).documents.first
  }

  private static func quoted(_ text: String?) -> String? {
    guard let text, text.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x22 && $0 != 0x5C }) else {
      return nil
    }
    return "\"\(text)\""
  }
}
