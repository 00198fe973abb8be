import Kubernetes
import Kustomize
import Text

/// What one overlay, or one GitOps object that nobody else deploys, brings to a cluster.
struct Root {
  /// The path of the folder as the user would write it.
  var title: String
  /// The start of the path that was taken off the title, because it says nothing.
  var above = ""
  var files: [SourceFile] = []
  var objects: Set<BuiltObject> = []
  /// What kustomize refuses of it, although GitOps objects deploy it.
  var mistakes: [DeploymentNotes.Note] = []
  var unfollowed: [DeploymentNotes.Note] = []
  /// The cluster that it goes to, where GitOps objects tell; empty if it goes to all.
  var cluster: String?
  /// Whether a script or an instruction applies its folder.
  var isApplied = false
  /// Whether it is called an example, but puts together many parts of the repository.
  var isWholeExample = false
  /// Whether it builds on the overlay for production beside its own folder.
  var buildsOnProduction = false

  /// By the file, the namespaces to which Argo CD deploys it; nil for each that is unknown.
  var namespaces: [ObjectIdentifier: Set<String?>] = [:]
  /// The paths of the files whose objects a controller creates again when they are deleted.
  var restoredFiles: [String] = []
  /// The namespaces that Argo CD creates for it.
  var createdNamespaces: [(String, Labels)] = []

  /// What tells apart objects of one cluster; none for those that many overlays bring alike, or whose
  /// names are filled in later.
  var keys: Set<String> {
    Set(
      objects.compactMap { object in
        if hasPlaceholder(object.name) { return nil }
        switch object.kind {
        case "Namespace", "CustomResourceDefinition": return nil
        default: return "\(object.kind)/\(object.namespace)/\(object.name)"
        }
      })
  }
}

extension Root {
  /// The files of a cluster, each once for every namespace to which it is deployed, if all are known.
  static func files(of roots: [Root]) -> [SourceFile] {
    var namespaces: [ObjectIdentifier: Set<String?>] = [:]
    for root in roots { namespaces.merge(root.namespaces) { $0.union($1) } }
    let files = roots.flatMap(\.files)
    func isShared(_ file: SourceFile) -> Bool { namespaces[ObjectIdentifier(file)]?.count ?? 0 > 1 }
    // An object that names its namespace is there only once, and so is what lies beside it.
    let foldersKeptOnce = Set(
      files.filter { file in
        guard isShared(file) else { return false }
        let objects = Manifests.onlyObjects(in: file)
        return objects.isEmpty || objects.contains(where: \.namesItsPlace)
      }.map(\.path.folder))
    var seen: Set<ObjectIdentifier> = []
    return files.flatMap { file -> [SourceFile] in
      guard let all = namespaces[ObjectIdentifier(file)] else { return [file] }
      guard seen.insert(ObjectIdentifier(file)).inserted else { return [] }
      if all.contains(nil) || isShared(file) && foldersKeptOnce.contains(file.path.folder) {
        return [file]
      }
      return all.compactMap(\.self).sorted().map(file.applied)
    }
  }

  /// Whether its own folder adds a Deployment or DaemonSet whose name none of the others has. A
  /// StatefulSet does not count: variants for developers bring their own database.
  func addsApplication(to others: [Root]) -> Bool {
    let known = Set(others.flatMap(\.objects).map(\.name))
    return objects.contains {
      ["Deployment", "DaemonSet"].contains($0.kind) && !known.contains($0.name)
        && $0.place.path.contains(title + "/")
    }
  }

  /// Whether it has objects from an overlay for development beside its own folder.
  var buildsOnDevelopment: Bool {
    let parent = TreePath.lastPart(TreePath.parent(title))
    let folders = ["dev", "development", "local"].map { "\(parent)/\($0)/" }
    return objects.contains { folders.contains(where: $0.place.path.contains) }
  }

  /// The whole path, also where the title is shortened.
  var path: String { above + title }

  /// What tells it from other roots: one Application of Argo CD can deploy to several clusters.
  var key: [String?] { [path, cluster] }

  /// The same with titles that begin at the repository. Those that GitOps objects give lack its name, and
  /// then the others lose it too: it must not tell clusters apart.
  static func shortened(_ roots: [Root], in tree: InputTree) -> [Root] {
    let keepsName = roots.allSatisfy { tree.isAtHome($0.title) }
    return roots.map { whole in
      var root = whole
      root.title = tree.ownPart(of: whole.title)
      if !keepsName, tree.isAtHome(whole.title) {
        root.title = String(root.title.drop { $0 != "/" }.dropFirst())
      }
      root.above = String(whole.title.dropLast(root.title.count))
      return root
    }
  }

  /// Of several variants, the one for production counts, `release-ha` before `release` and both before
  /// `dev-tilt`, else the largest.
  var rankOfVariant: (EnvironmentRank, EnvironmentRank, Int, Int, String) {
    let words = title.lowercased().pieces { !$0.isLetter }
    // The name of the repository, such as `shop.dev`, can give all of them the same rank.
    let own = EnvironmentRank(TreePath.lastPart(title))
    if isWholeExample { return (.unknown, .unknown, 0, -objects.count, title) }
    let rank = EnvironmentRank(title)
    let inherits = buildsOnProduction && rank == .unknown
    return (
      inherits ? .production : rank, inherits ? .production : own, words.contains("ha") ? 0 : 1,
      -objects.count, title
    )
  }

  /// `berlin` of `argocd/clusters/berlin/apps/shop.yaml`.
  var clusterFolder: String? {
    let folders = title.pieces("/").filter { !$0.hasSuffix(".yaml") && !$0.hasSuffix(".yml") }
    return folders.drop { $0 != "clusters" }.dropFirst().first.map(String.init)
  }

  /// The number of an account of AWS among its folders.
  var account: String? {
    let number = title.pieces("/").first { $0.utf8.count == 12 && $0.allSatisfy(\.isNumber) }
    return number.map { String($0) }
  }

  /// Whether it lies in the folder of a cluster, whose name may end in the number of its account.
  func isInFolder(of name: String) -> Bool {
    guard let folder = clusterFolder else { return false }
    return name == folder || name == "\(folder)-\(account ?? "")"
  }

  /// What its destination and its folder say about its cluster.
  var place: String { "\(cluster ?? "")/\(clusterFolder ?? "")" }

  /// Whether it is one of the applications in the folder of a cluster that the other one deploys.
  func isApplication(in other: Root) -> Bool {
    // Instructions may show how to apply another variant of one of them by hand.
    if isApplied, !other.isApplied, clusterFolder == nil, EnvironmentRank(title) >= .unknown {
      return EnvironmentRank(other.title) <= .unknown && objects.count * 3 < other.objects.count
        && staysInSmallPart(of: other)
    }
    // The settings of Argo CD, in a folder that the kustomization above it lists.
    if title.hasPrefix(other.title + "/"), title.hasSuffix("/argocd"), cluster == other.cluster,
      !objects.isEmpty, objects.isStrictSubset(of: other.objects)
    {
      return true
    }
    guard let folder = clusterFolder, folder == other.clusterFolder else { return false }
    return title.holds("/apps/") && !other.title.holds("/apps")
      && objects.count * 4 < other.objects.count
  }

  /// Whether it and its sources are in a folder from which the other root takes less than half of its
  /// objects. A smaller site shares its bases with the whole cluster.
  private func staysInSmallPart(of other: Root) -> Bool {
    var parts: [Substring] = title.pieces("/")
    while !parts.isEmpty {
      let folder: String = parts.joined(separator: "/") + "/"
      func inside(_ root: Root) -> Int { root.objects.count { $0.place.path.contains(folder) } }
      if inside(self) == objects.count { return inside(other) * 2 < other.objects.count }
      parts.removeLast()
    }
    return false
  }

  /// The environment of which all its namespaces are, as in `shop-stage`.
  var rankOfNamespaces: EnvironmentRank {
    let ranks = Set(objects.map(\.namespace)).map { EnvironmentRank($0) }
    return Set(ranks).count == 1 ? ranks.first ?? .unknown : .unknown
  }
}
