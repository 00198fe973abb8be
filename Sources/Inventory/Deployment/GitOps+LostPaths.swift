import Kubernetes
import Kustomize
import Text
import YAML

// A path that is not here may be in another repository. It is a mistake if the other paths with the
// same source are here.
extension GitOps {
  /// A folder or a file that an object needs from a source.
  struct NeededPath {
    /// The URL and revision, or the name of a GitRepository.
    let source: String
    let path: String
    let node: Node
    let object: Object
    var isFile = false

    /// Whether it ends as the folder of the object does, as after a folder above was renamed.
    var meansOwnFolder: Bool {
      let end = path.pieces("/").suffix(2)
      return end.count == 2 && node.location.outermost.path.pieces("/").dropLast().suffix(2) == end
    }

    /// What to report if it is not there.
    fileprivate func note(isAtRoot: Bool) -> DeploymentNotes.Note {
      let kind = isFile ? "file" : "folder"
      return .init(
        object.title, "needs the \(kind) \(path), which is not in the repository",
        at: node.location,
        fix: isAtRoot
          ? "Paths in valueFiles start at the chart's folder. If you mean the file at the root of the repository, write /\(node.text ?? ""). Review the diff before you sync."
          : "Commit the missing \(kind), or correct the path; do not point it at another environment or at archived manifests, which would be deployed. If you delete the object instead, first check whether its deployed resources would be pruned."
      )
    }
  }

  /// The mistakes, each with the key of the step that has the object.
  func lostPaths(
    among needed: [(step: String, path: NeededPath)]
  ) -> [(String, DeploymentNotes.Note)] {
    let sources = Dictionary(grouping: needed, by: \.path.source)
    return sources.keys.sorted().flatMap { source -> [(String, DeploymentNotes.Note)] in
      let own = sources[source] ?? []
      let paths = Set(own.map(\.path.path).filter { $0.contains(where: \.isLetter) })
      let top = tops.first { isClone($0, of: source, paths, own.map(\.path)) }
      let known = top.flatMap { tree.knows($0) ? $0 : nil }
      let hasAny =
        source == "flux-system"
        || paths.contains { path in tops.contains { exists(path, below: $0) } }
      let lost = own.filter { each in
        (known.map { !exists(each.path.path, below: $0) } ?? (hasAny && isLostBeside(each.path)))
          && !tops.compactMap { TreePath.join($0, each.path.path) }.contains(
            where: tree.isInAbsentSubmodule)
      }
      // A GitRepository can include others.
      if lost.isEmpty
        || tree.files(below: known ?? "/").contains(where: { Self.includesRepositories($0.file) })
      {
        return []
      }
      // These are not in another repository.
      let names = Set(lost.map { "\($0.path.object.location.outermost) \($0.path.path)" })
      notes.missing.removeAll { missing in
        guard missing.kind == .repository, let path = missing.name.pieces(" ").first else {
          return false
        }
        return names.contains("\(missing.place.outermost) \(path)")
      }
      return lost.map { step, needed in
        let written = needed.node.text.flatMap { needed.isFile && $0.holds("/") ? $0 : nil }
        let isAtRoot = known.flatMap { top in written.flatMap { TreePath.join(top, $0) } }
        return (step, needed.note(isAtRoot: isAtRoot.map(tree.hasFile) ?? false))
      }
    }
  }

  /// Whether a folder is the source from which the paths are needed.
  private func isClone(
    _ top: String, of source: String, _ paths: Set<String>, _ needed: [NeededPath]
  ) -> Bool {
    let found = paths.count { exists($0, below: top) }
    if found >= max(2, paths.count * 2 / 3) { return true }
    if needed.contains(where: { $0.object.deploysItself && exists($0.path, below: top) }) {
      return true
    }
    let git = GitCheckout(Array(top.utf8))
    if git.isClone(of: source) {
      // A topic branch comes from the one that is deployed, if the two have something in common.
      let branch = git.mainBranch
      let other = branch == "main" ? "master" : "main"
      let isOther = needed.contains { $0.object.argoSources.contains { $0.revision == other } }
      if branch == nil ? found > 0 : !isOther { return true }
    }
    // A clone has the name of its repository.
    return source.holds("/") && source.lastPiece("/") == top.lastPiece("/")
      && (found * 2 >= max(1, paths.count) || needed.contains(where: \.meansOwnFolder))
  }

  /// Whether a path is not there although the folder above it is: `apps/shop/db` in a file below
  /// `apps/shop`.
  private func isLostBeside(_ needed: NeededPath) -> Bool {
    let above = needed.path.pieces("/").filter { $0 != "." }.dropLast()
    guard above.count > 1, needed.object.kind == "Kustomization" else { return false }
    let file = tree.path(of: needed.node.location.outermost.file)
    return tops.contains {
      file.isInside("\($0)/\(above.joined(separator: "/"))") && !exists(needed.path, below: $0)
    }
  }

  private func exists(_ path: String, below top: String) -> Bool {
    guard let whole = TreePath.join(top, path), whole.isInside(top) else { return true }
    if tree.has(whole) { return true }
    // It may be excluded from the audit.
    switch FileSystem.entry(Array(whole.utf8), followingLinks: true) {
    case .folder, .file: return true
    default: return false
    }
  }

  /// The definitions in the files of `flux bootstrap` have the same words.
  private static func includesRepositories(_ file: SourceFile) -> Bool {
    guard file.names(kind: "GitRepository"), file.bytes.holds("include:") else {
      return false
    }
    return Stream(reading: file).documents.contains {
      $0["kind"]?.text == "GitRepository" && !$0["spec"]["include"].items.isEmpty
    }
  }
}

extension GitOpsObject {
  /// The paths that are written out in all of its sources.
  var neededPaths: [GitOps.NeededPath] {
    var found: [GitOps.NeededPath] = []
    func add(_ path: String?, _ node: Node?, from source: String, isFile: Bool = false) {
      guard let path, let node, !hasPlaceholder(path + source),
        !path.utf8.contains(where: "*{$:<".utf8.contains)
      else { return }
      found.append(
        .init(
          source: source, path: String(path.drop { $0 == "/" }), node: node, object: object,
          isFile: isFile))
    }
    let spec = application
    if object.kind == "Kustomization", !isElsewhere, spec["suspend"]?.bool != true {
      add(spec["path"]?.string, spec["path"], from: spec["sourceRef"]["name"]?.text ?? "")
    }
    let sources = object.argoSources
    func name(_ source: Node) -> String? {
      source.followsMainBranch && source["chart"].given == nil
        ? source["repoURL"]?.text?.replacing(".git", with: "") : nil
    }
    for source in sources {
      if let name = name(source) { add(source["path"]?.string, source["path"], from: name) }
      for file in source["helm"]["valueFiles"].items
      where source["helm"]["ignoreMissingValueFiles"]?.bool != true {
        let text = file.text ?? ""
        if let other = sources.first(where: { text.hasPrefix("$\($0["ref"]?.text ?? "")/") })
          .flatMap(name)
        {
          add(String(text.drop { $0 != "/" }), file, from: other, isFile: true)
        } else if let name = name(source), let folder = source["path"]?.string,
          text != "values.yaml"
        {
          add(text.hasPrefix("/") ? text : "\(folder)/\(text)", file, from: name, isFile: true)
        }
      }
    }
    return found
  }
}

extension Node {
  fileprivate var revision: String { self["targetRevision"].given?.text ?? "HEAD" }

  /// Whether a source of Argo CD deploys the default branch. A tag or another branch has other files.
  var followsMainBranch: Bool { ["HEAD", "main", "master"].contains(revision) }
}
