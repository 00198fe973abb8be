import Kubernetes
import Kustomize
import Text
import YAML

// What each cluster gets, and which of them decide the verdict.
extension Deployment {
  /// The folders of the kustomizations that a cluster is built from.
  private func folders(of roots: [Root], _ built: [BuiltRoot]) -> Set<String> {
    let keys = Set(roots.map(\.key))
    return Set(built.filter { keys.contains($0.root.key) }.flatMap(\.folders))
  }

  /// Whether an overlay gives its objects a label such as `tier: nonprod`.
  private func isLabelledNonProduction(_ roots: [Root]) -> Bool {
    let labels = roots.flatMap(\.files).filter { $0.origins != nil }.flatMap { built -> [Node] in
      guard let file = tree.kustomization(in: TreePath.parent(tree.path(of: built))),
        file.bytes.holds("nonprod") || file.bytes.holds("non-prod")
      else { return [] }
      let node = Stream(reading: file).documents.first
      return [node["commonLabels"]].compactMap(\.self)
        + node["labels"].items.compactMap { $0["pairs"] }
    }
    return labels.flatMap(\.entries).contains { ["nonprod", "non-prod"].contains($0.value.text) }
  }

  /// Whether most Deployments have a variable such as `APP_ENV=staging`, and none says production.
  /// `dev` does not count: it is often a default of the base that an overlay forgot to change.
  private func runsAsStaging(_ roots: [Root]) -> Bool {
    var balance = 0
    for file in roots.flatMap(\.files) where file.names(kind: "Deployment") {
      for node in Stream(reading: file).documents where node["kind"]?.text == "Deployment" {
        var isStaging = false
        for container in node["spec"]["template"]["spec"]["containers"].items {
          for variable in container["env"].items {
            let name: String = variable["name"]?.text ?? ""
            guard ["ENV", "ENVIRONMENT"].contains(name.lastPiece("_")),
              let value = variable["value"]?.text?.lowercased()
            else { continue }
            if EnvironmentRank(value) == .production { return false }
            if ["staging", "stage", "preprod", "uat", "qa", "test"].contains(value) {
              isStaging = true
            }
          }
        }
        balance += isStaging ? 1 : -1
      }
    }
    return balance > 0
  }

  /// The files of these kustomizations but for values of charts, and GitOps objects that change builds.
  private func possiblePatches(below folders: Set<String>) -> [SourceFile] {
    found.files.filter { file in
      let path = tree.path(of: file)
      return path.hasSuffix("ml") && !path.holds("/.github/")
        && !path.lastPiece("/").holds("values")
        && (TreePath.folders(above: path).contains(where: folders.contains)
          || ["images:", "patches:", " count:"].contains(where: file.bytes.holds)
            && GitOpsObject.mayStand(in: file))
    }
  }

  func inputs(of environments: Environments, _ loose: LooseFiles, built: [BuiltRoot])
    -> [ClusterInputs]
  {
    let withCharts: [SourceFile] = notes.missing.filter { $0.kind == .chart }.map(\.place.file)
    let ranks = environments.clusters.map { EnvironmentRank($0.name ?? "") }
    var inputs = found
    inputs.count = found.count ?? found.files.count
    let others = loose.others.sorted { $0.key < $1.key }.map { name, files in
      inputs.files = files
      return ClusterInputs(name: name, isDecisive: EnvironmentRank(name) <= .unknown, found: inputs)
    }
    // Beside `clusters/berlin`, an overlay called `prod` that has no such folder may run nowhere.
    let haveFolders = environments.clusters.map { cluster in
      notes.isGitOps && cluster.roots.contains { $0.isInFolder(of: cluster.name ?? "") }
    }
    let isFirstInFolder = ranks.indices.contains { ranks[$0] == ranks.min() && haveFolders[$0] }
    let judged = folders(of: environments.clusters.flatMap(\.roots), built)
    let areLikely = environments.clusters.map { EnvironmentRank.suggestsProduction($0.name ?? "") }
    // A laptop stands in for production only if no other cluster is as near to it.
    let nearest = ranks.indices.filter { ranks[$0] == ranks.min() }
    let real = nearest.filter { index in
      ranks[index] != .development
        || !EnvironmentRank.suggestsLaptop(environments.clusters[index].name ?? "")
    }
    let leading = real.isEmpty ? nearest : real
    let first = leading.first ?? 0
    let isFirstEmpty: Bool =
      notes.isGitOps && ranks.count > 1
      && environments.clusters[first].roots.flatMap(\.files).allSatisfy {
        !$0.names(kind: "Rollout") && GitOpsObject.areAll(in: $0)
      }
    /// Not what each cluster deploys for itself, but what all get because nothing says whose it is.
    func sharedFiles(of index: Int) -> Set<String> {
      if index == first { return [] }
      let keys = Set(environments.clusters[first].roots.map(\.key))
      let roots = environments.clusters[index].roots.filter { keys.contains($0.key) }
      return Set(loose.files(of: index).map(\.path)).intersection(
        loose.files(of: first).map(\.path)
      )
      .union(roots.flatMap(\.files).map(\.path))
    }
    return environments.clusters.enumerated().map { index, cluster in
      inputs.files = loose.files(of: index) + Root.files(of: cluster.roots)
      var own = notes
      if index != first { own.straySecrets = [] }
      own.sharedFiles = sharedFiles(of: index)
      own.hasOtherClusters = ranks.count > 1
      own.absentSubmodules = found.deployment.absentSubmodules
      own.undeployable = cluster.roots.flatMap { root in
        // All clusters get a root whose folder names none.
        let isShared =
          ranks[index] >= .staging && ranks[first] == .production
          && environments.clusters[first].roots.contains { $0.key == root.key }
        return root.mistakes.filter { !isShared || EnvironmentRank($0.subject) != .production }
      }
      // No root has these, so the names of the object and its path tell the environment.
      for note in notes.undeployable {
        let owner = ranks.firstIndex(of: EnvironmentRank("\(note.subject) \(note.message)"))
        if index == owner ?? first { own.undeployable.append(note) }
      }
      own.restoredFiles = Set(cluster.roots.flatMap(\.restoredFiles))
      own.unfollowed = cluster.roots.flatMap(\.unfollowed)
      own.createdNamespaces = Dictionary(
        cluster.roots.flatMap(\.createdNamespaces), uniquingKeysWith: { $0.isEmpty ? $1 : $0 })
      let folders = folders(of: cluster.roots, built)
      own.refused.removeAll { note in
        // An overlay may list a folder of another environment.
        let isListed =
          note.isBuilt && folders.contains(TreePath.parent(tree.path(of: note.place.file)))
        return !isListed && !loose.belongs(note.overlay ?? note.place.path, to: index)
      }
      own.ineffective.removeAll { !loose.belongs($0.place.path, to: index) }
      own.unlisted.removeAll { !loose.belongs($0.place.path, to: index) }
      own.ineffective.removeAll { note in
        let folder = TreePath.parent(tree.path(of: note.place.file))
        return judged.contains(folder) && !folders.contains(folder)
      }
      // Such as the add-ons of an overlay for minikube.
      own.missing.removeAll { missing in
        guard missing.kind == .remote else { return false }
        let folder = TreePath.parent(tree.path(of: missing.place.file))
        return judged.contains(folder) && !folders.contains(folder)
          && EnvironmentRank(tree.folders(of: missing.place.file).joined(separator: "/")) > .unknown
      }
      own = own.withoutRepetitions
      own.builds = cluster.roots.map(\.path)
      if notes.isGitOps, ranks.count == 1 {
        own.chains = cluster.roots.map { (rank: $0.rankOfNamespaces, files: $0.files) }
      }
      own.replacedSecrets = replacedSecrets(in: folders)
      own.remoteResources = notes.missing.filter {
        $0.kind == .remote && folders.contains(TreePath.parent(tree.path(of: $0.place.file)))
      }
      own.filesWithCharts = withCharts.filter {
        folders.contains(TreePath.parent(tree.path(of: $0)))
      }
      if !own.filesWithCharts.isEmpty || !own.remoteResources.isEmpty {
        own.possiblePatches = possiblePatches(below: folders)
      }
      var patched: Set<String> = []
      own.strayPatches = notes.strayPatches.filter {
        folders.contains(TreePath.parent(tree.path(of: $0))) && patched.insert($0.path).inserted
      }
      own.buildTitles = cluster.roots.map(\.title)
      let named = Set(cluster.roots.compactMap(\.clusterFolder))
      own.clusterFolder = notes.isGitOps && named.count == 1 ? named.first : nil
      inputs.deployment = own
      inputs.destinations = ChartDestinations(for: cluster.name, among: environments.clusters)
      // Argo CD has the credentials of all other clusters in its own.
      let isDecisive =
        leading.contains(index) || cluster.name == GitOpsObject.ownCluster
        || !isFirstInFolder && haveFolders[index] && ranks[index] == .unknown
        // Without production, an overlay with a name of its own may be that of one person.
        || !notes.isGitOps && ranks.min() == .unknown && ranks[index] == .staging
          && !areLikely.contains(true)
        || areLikely[index]
        // `virginia` deploys `apps/prod-us`. So may `dev`, while the cluster for production is empty.
        || (ranks[index] == .unknown || isFirstEmpty)
          && folders.contains { TreePath.lastPart($0).prefix { $0 != "-" }.isCalledProduction }
      let isTest = environments.testsProduction(index)
      return ClusterInputs(
        name: cluster.name, isDecisive: isDecisive && !isTest,
        isPreRelease: isTest || environments.isPreRelease(index)
          || isLabelledNonProduction(cluster.roots)
          || ranks.min() == .production && EnvironmentRank.suggestsTests(cluster.name ?? "")
          || ranks.min() == .production && ranks[index] == .unknown && runsAsStaging(cluster.roots),
        found: inputs)
    } + others
  }
}

extension StringProtocol {
  /// Unlike `live`, these words mean nothing else.
  var isCalledProduction: Bool { ["prod", "production", "prd"].contains(String(self)) }
}
