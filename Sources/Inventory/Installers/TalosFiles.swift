import Flags
import Kubernetes
import Text
import YAML

/// The files that Talos writes for the API server (internal/app/machined/pkg/controllers/k8s:
/// control_plane.go, control_plane_final.go and render_config_static_pods.go).
struct TalosFiles {
  let setup: TalosReader.Setup
  /// The patches in the input that may or may not be applied to the machine.
  let loose: [Node]

  /// The patches and documents that are in the file of no machine.
  static func loosePatches(beside setups: [TalosReader.Setup], _ draft: Draft) -> [Node] {
    let read = Set(setups.map(\.location.path) + setups.compactMap(\.common?.location.path))
    let documents: [Node] = draft.configurations.filter { Talos.isDocument($0) }.map(\.node)
    return (draft.possibleTalosPatches + documents).filter { !read.contains($0.location.path) }
  }

  /// The files whose content is known. It also sets the flags that depend on the documents.
  func read(with arguments: inout InstallerArguments) -> [Object] {
    let entries: [Node] = setup.layers.flatMap { $0("machine.files").items }
    var files = ServerFile.named(by: arguments, among: entries)
    // With cluster.apiServer, Talos disables anonymous requests, and adds Node and RBAC.
    let hasDocument = setup.documents["KubeAPIServerConfig"] != nil
    if hasDocument {
      let (own, others) = parts("KubeAuthenticationConfig", "configuration")
      arguments.remove("anonymous-auth")
      arguments.set(
        "authentication-config", Talos.settings + "/authentication-config.yaml",
        at: own.last?.location)
      if others.isEmpty { files += ServerFile.authentication.document(own.last) }
    }
    let hasFlags = arguments.words.contains {
      $0.text.hasPrefix("--authorization-") && $0.location != arguments.location
    }
    if !hasFlags {
      files += authorization(addsDefaults: !hasDocument || setup.isGenerated)
      if hasDocument {
        arguments.remove("authorization-mode")
        arguments.set("authorization-config", Talos.settings + "/authorization-config.yaml")
      }
    }
    if Self.uses(.audit, arguments) {
      // A strategic merge patch replaces the policy. The result of a JSON patch is not known.
      let (own, others) = parts("KubeAuditPolicyConfig", "configuration", or: "auditPolicy")
      if others.allSatisfy({ $0["op"] == nil }) { files += ServerFile.audit.document(own.last) }
      for other in others where other["rules"] != nil { files += ServerFile.audit.document(other) }
    }
    // A patch is merged into the other files, so it does not show their content.
    if setup.isGenerated { return files }
    let (keys, otherKeys) = parts("KubeEtcdEncryptionConfig", "config")
    if otherKeys.isEmpty, Self.uses(.encryption, arguments) {
      files += ServerFile.encryption.document(keys.last)
    }
    let plugins = list("KubeAdmissionControlConfig", or: "admissionControl") ?? []
    if Self.uses(.admission, arguments), plugins.allSatisfy({ $0.at("configuration.kind") != nil })
    {
      files += ServerFile.admission.document("plugins", listing: plugins)
    }
    return files
  }

  /// Whether the flag names the file of Talos, not one of the user's.
  private static func uses(_ file: ServerFile, _ arguments: InstallerArguments) -> Bool {
    arguments.value(of: file.flag)?.hasPrefix("/system/") == true
  }

  private func authorization(addsDefaults: Bool) -> [Object] {
    guard var all = list("KubeAuthorizerConfig", or: "authorizationConfig"), let first = all.first
    else { return [] }
    for (index, type) in ["Node", "RBAC"].enumerated()
    where addsDefaults && !all.contains(where: { $0["type"]?.text == type }) {
      let text = "{type: \(type), name: \(type.lowercased())}"
      let file = SourceFile(
        path: first.location.path, bytes: Array(text.utf8), enclosing: first.location)
      all.insert(contentsOf: Stream(reading: file).documents, at: index)
    }
    return ServerFile.authorization.document("authorizers", listing: all)
  }

  /// The entries of a list, each of which is a document since 1.14; nil if a patch may change them.
  private func list(_ kind: String, or key: String) -> [Node]? {
    let (own, others) = parts(kind, nil, or: key)
    let names = Set(own.compactMap { $0["name"]?.text })
    return others.isEmpty && names.count == own.count ? own : nil
  }

  /// What documents of a kind, or a key of cluster.apiServer, set for the machine, and what loose
  /// patches set differently.
  private func parts(_ kind: String, _ field: String?, or key: String? = nil)
    -> (own: [Node], others: [Node])
  {
    func found(in root: Node) -> [Node] {
      if root["kind"]?.text == kind { return [field.flatMap { root[$0] } ?? root] }
      guard let key else { return [] }
      if let node = (root["cluster"] ?? root)["apiServer"][key] {
        return node.isSequence ? node.items : [node]
      }
      return root.items.filter { $0["path"]?.text?.hasPrefix("/cluster/apiServer/" + key) == true }
    }
    func content(_ node: Node) -> [String] {
      node.descendants().map { $0.key + "=" + ($0.node.text ?? "") }.sorted()
    }
    let roots: [Node?] = [setup.common, setup.cluster, setup.documents[kind]]
    let own: [Node] = (roots.compactMap(\.self) + setup.patches).flatMap(found)
    let applied = Set(own.map(content))
    return (own, loose.flatMap(found).filter { !applied.contains(content($0)) })
  }
}
