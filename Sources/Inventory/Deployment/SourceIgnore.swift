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
  /// The name of the GitRepository that is the repository itself, if all its rules are among these.
  private var knownSource: String?
  /// The names of the GitRepositories of other repositories.
  private var foreignSources: Set<String?> = []
  /// The names of all GitRepositories, where the one that most objects use is not written.
  private var secondSources: Set<String?> = []
  /// The names of the GitRepositories in an input that is only a part of its repository.
  private var sourcesOfPart: Set<String?> = []
  private let root: String

  /// `root` is where the repository begins. The rules of a GitRepository count only if it is the only
  /// one, or the one of `flux bootstrap` beside those of other repositories.
  init(_ files: [SourceFile], below root: String, in tree: InputTree) {
    self.root = root
    func folder(_ path: String) -> String { path == "/" ? path : path + "/" }
    for file in files where file.path.lastPiece("/") == ".sourceignore" {
      rules.append((folder(TreePath.parent(tree.path(of: file))), IgnoreFile(file.bytes)))
    }
    rules.sort { $0.root.utf8.count < $1.root.utf8.count }
    let sources = files.filter { $0.names(kind: "GitRepository") }.flatMap {
      Stream(reading: $0).documents.filter { $0["kind"]?.text == "GitRepository" }
    }
    func repository(_ source: Node) -> Substring? {
      source["spec"]["url"]?.text?.lastPiece("/").pieces(".").first
    }
    if !tree.isWholeRepository {
      sourcesOfPart = Set(sources.compactMap { $0["metadata"]["name"]?.text }).subtracting([
        "flux-system"
      ])
    }
    let main =
      sources.count == 1
      ? sources.first : sources.first { $0["metadata"]["name"]?.text == "flux-system" }
    guard let main, let name = main["metadata"]["name"]?.string, Self.isMain(name, among: files)
    else {
      // The Flux Operator makes the source of the repository itself.
      if !sources.isEmpty, Self.isUsedByMost("flux-system", among: files) {
        secondSources = Set(sources.map { $0["metadata"]["name"]?.text })
      }
      return
    }
    let own = sources.filter {
      repository($0) == repository(main) || $0["metadata"]["name"]?.text == name
    }
    foreignSources = Set(sources.map { $0["metadata"]["name"]?.text })
      .subtracting(own.map { $0["metadata"]["name"]?.text })
    let text = main["spec"]["ignore"]?.string
    guard own.allSatisfy({ $0["spec"]["ignore"]?.string == text }) else { return }
    if let text { rules.append((folder(root), IgnoreFile(Array(text.utf8)))) }
    // A patch may give it more rules.
    let mayHaveMore =
      own.contains { $0["spec"]["sparseCheckout"] != nil }
      || files.contains {
        $0.names(kind: "GitRepository") && $0.bytes.holds("patches:")
          && !$0.names(kind: "CustomResourceDefinition")
      }
    if !mayHaveMore, tree.isNamed(root) { knownSource = name }
  }

  /// Whether the input shows all that the source of a Kustomization leaves out of its folder.
  func areAllKnown(for kustomization: Object, in folder: String) -> Bool {
    let source = kustomization.spec["sourceRef"]
    return knownSource != nil && source["name"]?.text == knownSource
      && source["kind"]?.text == "GitRepository"
      && TreePath.join(root, kustomization.spec["path"]?.text ?? ".") == folder
  }

  /// Whether the path of a Kustomization seems to be in another repository.
  func isForeign(_ kustomization: Object) -> Bool {
    foreignSources.contains(kustomization.spec["sourceRef"]["name"]?.text)
  }

  /// Whether a Kustomization has another source than most, which may be another repository.
  func mayBeForeign(_ kustomization: Object) -> Bool {
    isForeign(kustomization)
      || secondSources.contains(kustomization.spec["sourceRef"]["name"]?.text)
  }

  /// Whether the source of a Kustomization is kept with the applications, as that of another repository is.
  func isBesideApplications(sourceOf kustomization: Object) -> Bool {
    sourcesOfPart.contains(kustomization.spec["sourceRef"]["name"]?.text)
  }

  /// fluxcd/pkg `sourceignore/sourceignore.go`. Of names with a dot at the start, it lists only some.
  static func isLeftOutByDefault(_ path: String) -> Bool {
    let name = path.lastPiece("/")
    return name.hasPrefix(".") || name.hasPrefix("codeship-") || path.holds("/.github/")
      || path.holds("/.circleci/") || name == "appveyor.yml" || name == "cloudbuild.yaml"
  }

  /// Whether most objects of Flux take their folders from the source of this name, so that it is the
  /// repository itself.
  private static func isMain(_ name: String, among files: [SourceFile]) -> Bool {
    name == "flux-system" || isUsedByMost(name, among: files)
  }

  private static func isUsedByMost(_ name: String, among files: [SourceFile]) -> Bool {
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
