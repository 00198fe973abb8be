import Kustomize
import Text

/// Sorts roots into clusters: those that bring the same objects are alternatives.
struct Environments {
  /// The roots of each cluster, by its name; one without a name when there are no alternatives.
  private(set) var clusters: [(name: String?, roots: [Root])] = []
  /// Variants of what is judged: another database, another provider.
  private(set) var variants: [String] = []

  /// More clusters than this are not told apart.
  static let mostClusters = 12
  /// The limit is higher for those that can decide the verdict.
  private static let mostThatDecide = 50

  /// `areClusters` says that each root is all that one cluster runs.
  init(_ roots: [Root], areClusters: Bool) {
    let roots = areClusters ? withoutParts(roots) : roots
    // `production` comes before `production-eu`.
    func order(_ name: String) -> (EnvironmentRank, Int, String) {
      (EnvironmentRank(name), name.pieces { !$0.isLetter }.count, name)
    }
    let places = Self.namesOfDestinations(roots)
    let destinations = Set(places.compactMap(\.self)).subtracting([""])
    if destinations.count > 1 {
      let sorted = destinations.sorted { order($0) < order($1) }
      var groups = sorted.prefix(Self.mostClusters).map { [$0] }
      // Those that are not told apart are judged together.
      groups[groups.count - 1] += sorted.dropFirst(Self.mostClusters)
      let stages = Self.stages(of: roots, at: places)
      let judged = Set(groups.map { EnvironmentRank($0[0]) })
      variants = zip(roots, stages).filter { $1.map(judged.contains) == false }.map(\.0.path)
      clusters = groups.map { group in
        let (own, rank) = (Set(group + [""]), EnvironmentRank(group[0]))
        let taken = roots.indices.filter {
          places[$0].map(own.contains) == true && stages[$0] ?? rank == rank
        }
        return (
          group[0] + (group.count > 1 ? " and \(group.count - 1) more" : ""),
          taken.map { roots[$0] }
        )
      }
      return
    }
    let groups = Self.alternatives(roots, areClusters: areClusters).map { group in
      // `clusters/a/apps/dns` repeats a part of what `clusters/a/flux` deploys, and is no cluster.
      let parts = group.filter { index in
        areClusters && group.contains { roots[index].isApplication(in: roots[$0]) }
      }
      variants += parts.map { roots[$0].path }
      return group.filter { !parts.contains($0) }
    }
    var shared = groups.filter { $0.count == 1 }.flatMap { $0.map { roots[$0] } }
    // By their label, the roots of a group: `prod` of one application belongs to that of the other.
    var environments: [[String: [Root]]] = []
    // The positions of those among them that do not run in the first cluster unless they name it.
    var partial: Set<Int> = []
    let labelled = groups.filter { $0.count > 1 }.map { group in
      (group, Self.labels(group.map { roots[$0] }, areClusters: areClusters))
    }
    let known = Set(labelled.map(\.1).filter(Self.nameEnvironments).flatMap(Self.namesOfClusters))
    for (group, labels) in labelled {
      // An application may run only in some of the clusters, and not in production.
      let isPartial = Set(labels).count > 1 && known.isSuperset(of: labels)
      // `overlays/berlin` beside `overlays/tokyo` are two places that run the same.
      let areWhole = group.allSatisfy { index in
        roots[index].objects.count { ["Deployment", "StatefulSet"].contains($0.kind) } > 4
      }
      let areSites =
        (groups.count == 1 || areWhole) && group.count <= Self.mostClusters
        && Set(group.map { TreePath.parent(roots[$0].title) }).count == 1
      let areEverywhere = Self.nameEnvironments(labels) || areClusters || areSites
      if areEverywhere || isPartial {
        if !areEverywhere { partial.insert(environments.count) }
        let joined = areClusters ? labels : Self.joiningJobs(labels, of: group.map { roots[$0] })
        environments.append(
          Dictionary(zip(joined, group.map { [roots[$0]] }), uniquingKeysWith: +))
      } else {
        let mains = Root.mainVariants(of: group, in: roots)
        shared += mains.map { roots[$0] }
        variants += group.filter { !mains.contains($0) }.map { roots[$0].path }
      }
    }
    if environments.isEmpty {
      let folders =
        areClusters ? Self.byFolders(shared).sorted { order($0.name) < order($1.name) } : []
      clusters = folders.count < 2 ? [(nil, shared)] : folders.map { ($0.name, $0.roots) }
      return
    }
    let labels = Set(environments.flatMap(\.keys))
    // Where there are too many, these must not take the place of staging.
    let hasProduction = labels.contains { EnvironmentRank($0) == .production }
    let most = hasProduction ? Self.mostClusters : Self.mostThatDecide
    let siblings: Set<String> =
      labels.count > most ? [] : Self.siblings(in: environments, besides: shared)
    // A folder that is not one of several belongs to its environment by its name.
    let isNamed = shared.contains { $0.title.pieces("/").contains { labels.contains(String($0)) } }
    if !areClusters, !isNamed {
      Self.joinParts(&environments)
      Self.joinSpellings(&environments)
    }
    var names = Set(environments.flatMap(\.keys)).sorted { order($0) < order($1) }
    // Beside production or staging, other labels are variants. Beside `test` alone, they are what runs.
    if !areClusters,
      names.contains(where: { [.production, .staging].contains(EnvironmentRank($0)) })
    {
      // But `tt02` beside `prod` is a cluster.
      let kept = siblings.union(Self.namesOfClusters(among: names))
      names.removeAll { !kept.contains($0) }
    }
    // What is left of the bases, because no cluster lists it, is no cluster.
    if areClusters, names.count(where: { EnvironmentRank($0) <= .unknown }) > 2,
      !environments.contains(where: {
        $0["base"]?.contains {
          $0.clusterFolder == "base" || $0.keys.contains("Kustomization/flux-system/flux-system")
        } == true
      })
    {
      names.removeAll { $0 == "base" }
    }
    let ranks = Set(names.map { EnvironmentRank($0) })
    let titles = environments.flatMap { $0.values.joined() }.map(\.title)
    let deciding = names.count { EnvironmentRank($0) <= (hasProduction ? .production : .staging) }
    for name in names.prefix(max(Self.mostClusters, min(deciding, Self.mostThatDecide))) {
      // `clusters/prod/apps` belongs to `prod`, also if no other cluster has applications.
      var own = shared.filter { root in
        let named = root.title.pieces("/").map(String.init).filter(names.contains)
        guard named.isEmpty else { return named.contains(name) }
        // `overlays/local` is not part of production, although it has no counterpart there.
        let overlay = root.title.pieces("/").drop { $0 != "overlays" }.dropFirst().first
        let isLocal =
          overlay.map { EnvironmentRank(String($0)) } == .development
          || root.isLocal(beside: titles)
        let rank = isLocal ? .development : root.rankOfNamespaces
        return rank == .unknown || rank == EnvironmentRank(name) || !ranks.contains(rank)
      }
      for (index, group) in environments.enumerated() {
        // The first cluster decides, so it gets the overlay nearest to production if it has none. The
        // others do not get the overlay of a cluster that is judged anyway.
        let isAbsent =
          (name != names.first || partial.contains(index))
          && group.keys.contains(where: names.contains)
        let other = group.min { order($0.key) < order($1.key) }
        own += group[name] ?? (isAbsent ? [] : other?.value ?? [])
      }
      clusters.append((name, own))
    }
    let judged = Set(clusters.flatMap(\.roots).map(\.path))
    let all = (shared + environments.flatMap { $0.values.joined() }).map(\.path)
    variants += Set(all).subtracting(judged).sorted()
  }

  /// The folders below `clusters` that each deploy several workloads: each cluster has its own Argo CD.
  private static func byFolders(_ roots: [Root]) -> [(name: String, roots: [Root])] {
    var names = Dictionary(grouping: roots, by: \.clusterFolder).compactMap { name, roots in
      let built = roots.flatMap(\.objects).count { $0.kind == "Deployment" }
      let plain = roots.flatMap(\.files).count(where: Manifests.hasDeployment)
      return max(built, plain) > 2 ? name : nil
    }
    // However little `shop-dev` runs, it is no part of the others.
    if names.count > 1 {
      names += Set(roots.compactMap(\.clusterFolder)).subtracting(names).filter {
        EnvironmentRank($0) != .unknown
      }
    }
    if names.count > mostClusters { return [] }
    return names.flatMap { (name: String) -> [(name: String, roots: [Root])] in
      let own = roots.filter { $0.clusterFolder == name || !names.contains($0.clusterFolder ?? "") }
      return byAccounts(name, own)
    }
  }

  static let longSpellings = [
    "prod": "production", "dev": "development", "stage": "staging", "stg": "staging",
  ]

  /// `prod` of one application is the `production` of another, unless one has both.
  private static func joinSpellings(_ groups: inout [[String: [Root]]]) {
    for (short, long) in longSpellings.sorted(by: <) {
      let with = groups.filter { $0[long] != nil }
      if with.isEmpty || with.contains(where: { $0[short] != nil }) { continue }
      for index in groups.indices {
        if let roots = groups[index].removeValue(forKey: short) { groups[index][long] = roots }
      }
    }
  }

  /// `prod-monitoring` and `dev-monitoring` are parts of `prod` and `dev`, whose objects are others.
  private static func joinParts(_ groups: inout [[String: [Root]]]) {
    let labels = groups.map { Set($0.keys) }
    for (index, own) in labels.enumerated() {
      guard own.count > 1, let word = own.first?.lastPiece("-"), case let suffix = "-" + word,
        own.allSatisfy({ $0.hasSuffix(suffix) }),
        !labels.contains(where: { $0 != own && !$0.isDisjoint(with: own) })
      else { continue }
      let stems = Set(own.map { String($0.dropLast(suffix.count)) })
      guard labels.contains(where: stems.isSubset) else { continue }
      for stem in stems { groups[index][stem] = groups[index].removeValue(forKey: stem + suffix) }
    }
  }

  /// Leaves out the folders that another one deploys too, one beside the other: that is the whole, as an
  /// application of Argo CD that makes all others.
  private mutating func withoutParts(_ roots: [Root]) -> [Root] {
    if !(3...50).contains(roots.count) { return roots }
    let keys = roots.map(\.keys)
    for whole in roots.indices {
      let parts = roots.indices.filter {
        $0 != whole && !keys[$0].isEmpty && keys[$0].isSubset(of: keys[whole])
          // Production is no part of staging, although it may run less.
          && (roots[$0].place == roots[whole].place
            || EnvironmentRank(roots[$0].place) > EnvironmentRank(roots[whole].place))
      }
      let all = parts.reduce(into: Set<String>()) { $0.formUnion(keys[$1]) }
      // Clusters that run less than another one have much in common.
      if parts.count > 1, all.count == parts.reduce(0, { $0 + keys[$1].count }) {
        variants += parts.map { roots[$0] }.filter { $0.place != roots[whole].place }.map(\.path)
        return roots.indices.filter { !parts.contains($0) }.map { roots[$0] }
      }
    }
    return roots
  }

  /// Leaves out clusters that bring nothing, such as a folder that only installs Flux from elsewhere.
  func withoutEmptyClusters() -> Environments {
    var kept = self
    kept.clusters.removeAll { cluster in
      // Plain manifests are among the files, not among the objects of builds.
      cluster.roots.allSatisfy { root in
        root.objects.isEmpty
          && root.files.allSatisfy { $0.bytes.holds("fluxcd.") || GitOpsObject.areAll(in: $0) }
      }
    }
    if kept.clusters.isEmpty { return self }
    if kept.clusters.count == 1, clusters.count > 1 { kept.clusters[0].name = nil }
    return kept
  }

  /// Groups of roots that bring the same objects to the same namespaces, or build an environment of
  /// their own from the same files.
  private static func alternatives(_ roots: [Root], areClusters: Bool) -> [[Int]] {
    var group = Groups(roots.count)
    var byKey: [String: [Int]] = [:]
    let keys = roots.map(\.keys)
    for (index, keys) in keys.enumerated() {
      for key in keys { byKey[key, default: []].append(index) }
    }
    var common: [Pair: Int] = [:]
    for indices in byKey.values where indices.count > 1 && indices.count < 200 {
      for (position, first) in indices.enumerated() {
        for second in indices[(position + 1)...] { common[Pair(first, second), default: 0] += 1 }
      }
    }
    for (pair, count) in common {
      let least = min(keys[pair.first].count, keys[pair.second].count)
      // Folders that are not called as environments are must have more in common than an odd object.
      let isNamed = [pair.first, pair.second].contains {
        EnvironmentRank(roots[$0].title) != .unknown
      }
      if count * 4 >= least,
        isNamed || count > 1 && count * 2 >= least
          || least < 3 && keys[pair.first].count + keys[pair.second].count < 10
      {
        group.join(pair.first, pair.second)
      }
    }
    // `flux bootstrap` makes this object once for each cluster, however little else they share.
    let synced = byKey["Kustomization/flux-system/flux-system", default: []]
    for (one, other) in zip(synced, synced.dropFirst()) { group.join(one, other) }
    // A cluster has one ApplicationSet of a name, so two that each deploy much are two clusters.
    for (key, indices) in byKey where key.hasPrefix("ApplicationSet/argocd/") {
      let large = indices.filter { keys[$0].count >= 50 }
      for (one, other) in zip(large, large.dropFirst()) { group.join(one, other) }
    }
    for (one, other) in areClusters ? rivals(among: roots) : renamedCopies(among: roots) {
      group.join(one, other)
    }
    joinEnvironments(roots, &group)
    return Dictionary(grouping: roots.indices) { group.leader(of: $0) }.values.map { $0.sorted() }
      .sorted {
        ($0.first ?? 0) < ($1.first ?? 0)
      }
  }

  private struct Pair: Hashable {
    let first, second: Int

    init(_ one: Int, _ other: Int) { (first, second) = (min(one, other), max(one, other)) }
  }

  /// `overlays/prod` and `overlays/staging` of one base, in namespaces of their own. What stands
  /// beside an environment is one too, but `apps/development` beside `apps/media` is a namespace.
  private static func joinEnvironments(_ roots: [Root], _ group: inout Groups) {
    var known: [String: Int] = [:]
    let ranks = Dictionary(grouping: roots) { TreePath.parent($0.title) }.mapValues { siblings in
      siblings.map { EnvironmentRank(TreePath.lastPart($0.title)) }
    }
    func holdsEnvironments(_ folder: String) -> Bool {
      let ranks = ranks[folder] ?? []
      let named = ranks.filter { $0 != .unknown }
      return named.contains { $0 < .development } || named.count * 2 >= ranks.count
    }
    let parents = Set(ranks.keys.filter(holdsEnvironments))
    for (index, root) in roots.enumerated() {
      guard parents.contains(TreePath.parent(root.title)) else { continue }
      let sources = Set(root.objects.map { "\($0.place.path):\($0.place.offset)" })
      for source in sources {
        if let other = known[source] { group.join(other, index) } else { known[source] = index }
      }
    }
  }
}
