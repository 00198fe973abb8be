import Kubernetes
import Kustomize
import Text
import YAML

/// The namespaces of built objects.
struct BuiltNamespaces {
  /// By the name of a Secret; an empty text stands for an unknown namespace.
  private(set) var ofSecrets: [String: Set<String>] = [:]
  /// The known ones, by the folder in which the objects are written.
  private(set) var ofFolders: [String: Set<String>] = [:]

  mutating func add(_ root: Root) {
    for object in root.objects {
      let namespace: String = hasPlaceholder(object.namespace) ? "" : object.namespace
      if object.kind == "Secret" { ofSecrets[object.name, default: []].insert(namespace) }
      if namespace.isEmpty { continue }
      ofFolders[String(object.place.path.folder), default: []].insert(namespace)
    }
  }
}

extension Deployment {
  /// The files that KSOPS decrypts for these kustomizations: they are deployed, although no build has them.
  func decryptedFiles(in built: Set<String>) -> Set<String> {
    var paths: Set<String> = []
    for generator in decrypters {
      let path = tree.path(of: generator)
      let above = TreePath.folders(above: path).first { tree.kustomization(in: $0) != nil }
      guard let folder = above, built.contains(folder), tree.used.contains(path) else { continue }
      paths.formUnion(listed("files", in: generator, from: folder))
    }
    if paths.isEmpty { return [] }
    return Set(found.files.filter { paths.contains(tree.path(of: $0)) }.map(\.path))
  }

  /// Whether all built Secrets with the name of an unlisted one are in other namespaces.
  func isForOtherNamespace(_ secret: Object, builtInto namespaces: Set<String>) -> Bool {
    guard secret.kind == "Secret", secret.node["sops"] != nil,
      let taken = builtNamespaces.ofSecrets[secret.name], !taken.contains("")
    else { return false }
    let possible = PossibleNamespaces(ofBuild: namespaces, own: secret.namespace)
    return !possible.areUnknown && !taken.contains(secret.namespace ?? "")
      && namespaces.isDisjoint(with: taken)
  }

  /// The namespaces that a build may give to the objects of a file, as it does to those beside it.
  func namespaces(ofUnlisted file: SourceFile, below folder: String) -> Set<String> {
    var possible: Set<String> = builtNamespaces.ofFolders[String(file.path.folder)] ?? []
    if possible.isEmpty, let list = tree.kustomization(in: folder),
      let given = Stream(reading: list).documents.first["namespace"]?.text
    {
      possible.insert(given)
    }
    return possible
  }
}
