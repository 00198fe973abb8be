import Kubernetes
import Kustomize
import Text
import YAML

/// Gives the files that no overlay or GitOps object takes to the clusters that these have made known.
struct LooseFiles {
  private let tree: InputTree
  /// For each cluster, the names of the folders that are about it.
  private let marks: [Set<String>]
  private let allMarks: Set<String>
  private let ranks: [EnvironmentRank]
  /// For each cluster, the account that tells it from another of its name.
  private let accounts: [String?]
  private var shared: [SourceFile] = []
  /// By the path of a list of machines, the cluster that it names.
  private var owners: [String: Int] = [:]
  /// By their folder, the configurations of installers and the manifests of further clusters. Together
  /// they would make one cluster with the hosts of all.
  private(set) var others: [String: [SourceFile]] = [:]

  init(_ files: [SourceFile], for clusters: [(name: String?, roots: [Root])], in tree: InputTree) {
    self.tree = tree
    ranks = clusters.map { EnvironmentRank($0.name ?? "") }
    accounts = clusters.map { Root(title: String(($0.name ?? "").lastPiece("-"))).account }
    marks = clusters.map { cluster in
      Set(([cluster.name] + cluster.roots.map(\.clusterFolder)).compactMap(\.self))
    }
    allMarks = clusters.count < 2 ? [] : Set(marks.joined())
    let unmarked = files.filter { marks(in: $0.path).isEmpty }
    let names = allMarks.isEmpty ? [] : ClusterFolders.names(of: unmarked)
    for case (let file, let name?) in zip(unmarked, names) {
      others[name, default: []].append(file)
    }
    if others.isEmpty, clusters.count > 1 {
      others = Self.siblings(of: clusters, among: unmarked, in: tree)
    }
    let taken = Set(others.values.joined().map(\.path))
    shared = files.filter { !taken.contains($0.path) }
    for file in unmarked where clusters.count > 1 {
      let apart = K3sAnsible.separateGroups(in: file)
      let rest = clusters.indices.filter { !apart.contains(clusters[$0].name ?? "") }
      if rest.count == 1 { owners[file.path] = rest[0] }
      guard let name = ClusterFolders.owner(ofMachinesIn: file) else { continue }
      let named = clusters.indices.filter { "-\(name)-".contains("-\(clusters[$0].name ?? "")-") }
      if named.count == 1 { owners[file.path] = named[0] }
    }
  }

  /// The files of `shop-main` beside the clusters `shop-internal` and `shop-preview`, if it has several
  /// of their workloads once more.
  private static func siblings(
    of clusters: [(name: String?, roots: [Root])], among files: [SourceFile], in tree: InputTree
  ) -> [String: [SourceFile]] {
    let names = clusters.compactMap(\.name)
    guard let first = names.first, let dash = first.firstIndex(of: "-"),
      names.allSatisfy({ $0.hasPrefix(first[...dash]) })
    else { return [:] }
    let byFolder = Dictionary(grouping: files) {
      String(tree.folders(of: $0).first { $0.hasPrefix(first[...dash]) } ?? "")
    }
    let built = Set(clusters.flatMap(\.roots).flatMap(\.objects).map { "\($0.kind)/\($0.name)" })
    let production = byFolder.filter { folder, files in
      // Any other may be an application with a database of the same name.
      isProduction(folder)
        && files.flatMap(Manifests.onlyObjects).count {
          $0.template != nil && $0.spec["selector"] != nil
            && built.contains("\($0.kind)/\($0.name)")
        } > 1
    }
    // Then `shop-test` is a cluster too.
    return production.isEmpty
      ? [:]
      : byFolder.filter {
        production[$0.key] != nil
          || ["test", "dev", "staging"].contains($0.key.dropFirst(first[...dash].count))
            && !names.contains($0.key)
      }
  }

  /// Whether a name such as `shop-main` ends like that of a production cluster.
  private static func isProduction(_ folder: String) -> Bool {
    let own = String(folder.drop { $0 != "-" }.dropFirst())
    return EnvironmentRank(own) == .production || EnvironmentRank.suggestsProduction(own)
  }

  /// The files for the cluster at a position: not those in a folder that has the name of another. A
  /// folder `dev` or `preprod` is not for production if there is such an environment to take it.
  func files(of cluster: Int) -> [SourceFile] {
    var own = shared.filter { belongs($0.path, to: cluster) }
    // With `rke-edge` of its own, `edge` does not get `rke-shop`. The first cluster keeps it, so that it is judged.
    func describesCluster(_ file: SourceFile) -> Bool {
      file.path.hasSuffix("/cluster.yml") && Self.isOfInstaller(file.path.folder.lastPiece("/"))
    }
    if cluster > 0, own.contains(where: { describesCluster($0) && !marks(in: $0.path).isEmpty }) {
      own.removeAll { describesCluster($0) && marks(in: $0.path).isEmpty }
    }
    guard ranks[cluster] == .production else { return own }
    // `integration` and `demo` are also names of applications.
    let plain: Set<Substring> = ["dev", "staging", "stage", "preprod", "uat", "qa", "lcl"]
    // Beside `shop-prd`, so is `shop-dev`.
    let stems = [""] + marks[cluster].map { $0.dropLast($0.lastPiece("-").count) }
    let others = Set(
      plain.filter { ranks.contains(EnvironmentRank(String($0))) }.flatMap { name in
        stems.map { $0 + name }
      })
    return own.filter { file in
      let folders = tree.folders(of: file)
      return !folders.contains(where: others.contains) || !marks(in: file.path).isEmpty
        || folders.contains { EnvironmentRank(String($0)) == .production }
    }
  }

  func belongs(_ path: String, to cluster: Int) -> Bool {
    if let owner = owners[path] { return owner == cluster }
    if let own = accounts[cluster], let account = Root(title: path).account, account != own,
      let other = accounts.firstIndex(of: account), belongs(path, to: other)
    {
      return false
    }
    let named = marks(in: path)
    return named.isEmpty || named.contains(where: marks[cluster].contains)
  }

  private func marks(in path: String) -> [String] {
    if allMarks.isEmpty { return [] }
    // Ansible's group `edge_k3s` is about the cluster `edge`.
    if let group = path.pieces(around: "group_vars/").dropFirst().first {
      let name = "-" + group.prefix { $0 != "." && $0 != "/" }.replacing("_", with: "-") + "-"
      let named = allMarks.filter { name.contains("-\($0)-") }
      if let longest = named.max(by: { ($0.count, $0) < ($1.count, $1) }) { return [longest] }
    }
    return tree.distinctPart(of: path).pieces("/").dropLast().compactMap { folder in
      if allMarks.contains(String(folder)) { return String(folder) }
      // `rke-edge` has the configuration of the installer for `edge`.
      let name = String(folder.drop { $0 != "-" }.dropFirst())
      return Self.isOfInstaller(folder) && allMarks.contains(name) ? name : nil
    }
  }

  private static func isOfInstaller(_ folder: Substring) -> Bool {
    ["rke-", "k0s-", "k3s-", "talos-"].contains(where: folder.hasPrefix)
  }
}
