import Flags
import Kubernetes
import Text
import YAML

/// The files that Talos writes for the API server (internal/app/machined/pkg/controllers/k8s:
/// control_plane.go, control_plane_final.go and render_config_static_pods.go).
struct TalosFiles {
  let setup: TalosReader.Setup
  let loose: LooseTalosPatches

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
      let own = parts(.authentication)
      arguments.remove("anonymous-auth")
      arguments.set(
        "authentication-config", Talos.settings + "/authentication-config.yaml",
        at: own.last?.location)
      if !loose.mayChange(.authentication, own) {
        files += ServerFile.authentication.document(own.last)
      }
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
      let own = parts(.audit)
      // In talhelper, a part without rules may come from a JSON patch that sets one other field.
      if let policy = own.last, policy["rules"] != nil || !setup.isGenerated,
        !loose.mayChange(policy: policy)
      {
        files += ServerFile.audit.document(policy)
      }
      files += loose.takePolicies(replacing: own)
    }
    // A patch is merged into the other files, so it does not show their content.
    if setup.isGenerated { return files }
    let keys = parts(.encryption)
    if !loose.mayChange(.encryption, keys), Self.uses(.encryption, arguments) {
      files += ServerFile.encryption.document(keys.last)
    }
    let plugins = list(.admission) ?? []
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
    guard var all = list(.authorization), let first = all.first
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
  private func list(_ section: TalosSection) -> [Node]? {
    let own = parts(section)
    let names = Set(own.compactMap { $0["name"]?.text })
    return !loose.mayChange(section, own) && names.count == own.count ? own : nil
  }

  /// What the machine's own documents and patches set in a section.
  private func parts(_ section: TalosSection) -> [Node] {
    let roots: [Node?] = [setup.common, setup.cluster, setup.documents[section.rawValue]]
    return (roots.compactMap(\.self) + setup.patches).flatMap { section.parts(in: $0) }
  }
}
