import Kubernetes
import Kustomize
import Text
import YAML

/// What Flux leaves out of a repository before it deploys paths of it: `spec.ignore` of the
/// GitRepository and the files `.sourceignore`, in gitignore's syntax
/// (fluxcd.io/flux/components/source/gitrepositories).
struct SourceIgnore {
  /// Each with the folder that it is about, which ends in a slash.
  private var rules: [(root: String, file: IgnoreFile)] = []

  /// `root` is where the repository begins. Rules count only if there is one GitRepository: of several,
  /// most are of other repositories.
  init(_ files: [SourceFile], below root: String, in tree: InputTree) {
    func folder(_ path: String) -> String { path == "/" ? path : path + "/" }
    for file in files where file.path.lastPiece("/") == ".sourceignore" {
      rules.append((folder(TreePath.parent(tree.path(of: file))), IgnoreFile(file.bytes)))
    }
    rules.sort { $0.root.utf8.count < $1.root.utf8.count }
    let sources = files.filter { $0.names(kind: "GitRepository") }.flatMap {
      Stream(reading: $0).documents.filter { $0["kind"]?.text == "GitRepository" }
    }
    guard sources.count == 1, let text = sources[0]["spec"]["ignore"]?.string,
      sources[0]["metadata"]["name"]?.string.map({ Self.isMain($0, among: files) }) ?? true
    else { return }
    rules.append((folder(root), IgnoreFile(Array(text.utf8))))
  }

  /// Whether most objects of Flux take their folders from the source of this name, so that it is the
  /// repository itself.
  private static func isMain(_ name: String, among files: [SourceFile]) -> Bool {
    if name == "flux-system" { return true }
    let users = files.filter {
      $0.bytes.holds("sourceRef") && $0.names(kind: "Kustomization")
    }
    let reference = Array("name: \(name)".utf8)
    return users.count { $0.bytes.firstRange(of: reference) != nil } * 2 > users.count
  }

  /// Whether the file is left out. The last pattern that matches decides, also in a folder that is
  /// left out.
  func leavesOut(_ path: String) -> Bool {
    for (root, file) in rules.reversed() where path.hasPrefix(root) {
      let own = Array(path.utf8.dropFirst(root.utf8.count))
      if let ignores = file.ignores(fileOrFolders: own[...]) { return ignores }
    }
    return false
  }
}
