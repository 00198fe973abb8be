import Kubernetes
import Kustomize
import Text
import YAML

// Which of the starts are clusters, and which only parts of one.
extension GitOps {
  /// For each start, the positions of the starts that deploy its file or folder.
  private static func leaders(of keys: [String], _ deployed: [Set<String>]) -> [[Int]] {
    var byPath: [String: [Int]] = [:]
    for index in deployed.indices {
      for path in deployed[index] { byPath[path, default: []].append(index) }
    }
    return keys.map { byPath[$0.hasSuffix("|") ? String($0.dropLast()) : $0] ?? [] }
  }

  /// One root for each start that no other one leads to.
  func trees(_ starts: [(key: String, title: String)]) -> [Deployment.BuiltRoot] {
    let reached = starts.map { reach(from: $0.key) }
    let deployed = reached.map { keys in
      keys.dropFirst().reduce(into: Set<String>()) { all, key in
        guard let step = steps[key] else { return }
        all.formUnion(step.folders)
        all.formUnion(step.taken)
      }
    }
    let sources = reached.map {
      Set($0.dropFirst().flatMap { steps[$0]?.objects ?? [] }.map(\.place.path))
    }
    // Where Flux' own object says what it begins with, applications that it does not reach are off.
    let syncs = Set(steps.filter { beginsFlux($0.value) }.keys)
    let hasSync = reached.map { !syncs.isDisjoint(with: $0) }
    // Where Flux begins with nothing but itself, people apply all other objects.
    let ofSyncs: [String] = starts.indices.filter { hasSync[$0] }.flatMap { deployed[$0] }
    let syncsOnlyFlux = !ofSyncs.isEmpty && ofSyncs.allSatisfy { $0.holds("/flux-system") }
    let ranks = starts.map { rank(of: $0.key) }
    let leaders = Self.leaders(of: starts.map(\.key), deployed)
    func leads(_ one: Int, to other: Int) -> Bool { leaders[other].contains(one) }
    // Whose line is commented out is off, although its folder is deployed.
    func isLeftOut(_ index: Int) -> Bool {
      guard let folder = kustomizedFolder(above: starts[index].key) else { return false }
      return starts.indices.contains { other in
        // Beside a list of several applications, a single one that it leaves out is off, too.
        let isSibling =
          starts[other].key == TreePath.parent(starts[index].key) + "|"
          && reached[index].count == 2
          && (steps[starts[other].key]?.files.first).map(GitOpsObject.read)?.count ?? 0 > 3
        return other != index && (deployed[other].contains(folder) || isSibling)
          && !leads(index, to: other)
      }
    }
    // Two ways to apply the same Applications are not two clusters.
    func isRepeated(_ index: Int) -> Bool {
      let own = reached[index].dropFirst()
      return starts.indices.contains { other in
        (reached[other].count, index) > (reached[index].count, other)
          && own.allSatisfy(reached[other].contains) && !leads(index, to: other)
          && !isLeftOut(other)
      }
        && steps[starts[index].key]?.files.allSatisfy {
          !$0.bytes.holds("chart:") && GitOpsObject.areAll(in: $0)
        } == true
    }
    // An Application for what the folder of a cluster deploys anyway is no cluster of its own.
    func isSingleCopy(_ index: Int) -> Bool {
      guard !starts[index].key.hasSuffix("|"), !starts[index].title.holds("clusters/"),
        ranks[index] == .unknown, !deployed[index].isEmpty,
        reached[index].allSatisfy({
          [nil, GitOpsObject.ownCluster].contains(steps[$0]?.destination)
        }),
        steps[starts[index].key]?.files.allSatisfy({
          GitOpsObject.areAll(in: $0) && !GitOpsObject.areOfFlux(in: $0)
        }) == true
      else { return false }
      // Nor is an ApplicationSet that is to replace some of the Applications of an app of apps.
      func isSet(_ index: Int) -> Bool {
        steps[starts[index].key]?.files.first?.names(kind: "ApplicationSet") == true
      }
      func hasOverrides(_ found: GitOpsObject) -> Bool {
        found.object.node.descendants().contains { $0.key == "kustomize" || $0.key == "helm" }
      }
      let files: [SourceFile] = steps[starts[index].key]?.files ?? []
      let mayReplace: Bool =
        isSet(index) && staysInOwnCluster
        && !files.flatMap(GitOpsObject.read).contains(where: hasOverrides)
      return starts.indices.contains { other in
        let isWhole: Bool = starts[other].title.holds("clusters/") || mayReplace && !isSet(other)
        return isWhole && ranks[other] <= .unknown
          && deployed[index].isStrictSubset(of: deployed[other]) && !isLeftOut(other)
      }
    }
    // When the objects of Flux move into a folder below, a copy of one of them may stay behind.
    func isLeftBehind(_ index: Int) -> Bool {
      let key = starts[index].key
      guard !key.hasSuffix("|"), !key.holds("/clusters/"), !hasSync[index],
        !deployed[index].isEmpty,
        let file = steps[key]?.files.first, GitOpsObject.areOfFlux(in: file)
      else { return false }
      let names = Set(GitOpsObject.read(file).map(\.object.name))
      return starts.indices.contains { other in
        guard TreePath.parent(TreePath.parent(starts[other].key)) == TreePath.parent(key),
          ranks[other] == ranks[index], deployed[index].isStrictSubset(of: deployed[other]),
          let moved = steps[starts[other].key]?.files,
          names.isSubset(of: moved.flatMap(GitOpsObject.read).map(\.object.name))
        else { return false }
        // Unlike a smaller cluster, it still names a source that is gone.
        let sources = Self.repositories(in: steps.values.flatMap(\.files))
        return Self.hasSource(file, besides: sources)
          && !moved.contains { Self.hasSource($0, besides: sources) }
      }
    }
    // A spare copy of one object of a much larger tree is no cluster.
    func isStrayCopy(_ index: Int) -> Bool {
      guard reached[index].count == 2, !hasSync[index], ranks[index] == .unknown,
        !deployed[index].isEmpty, !starts[index].title.holds("clusters/"),
        let copy = steps[reached[index][1]], let subject = copy.subject
      else { return false }
      // Steps have the same key if their objects make the same changes.
      let isPlain = steps[starts[index].key]?.files.contains(where: Self.changesBuilds) == false
      return starts.indices.contains { other in
        reached[other].count > 5 && ranks[other] <= .unknown && !isLeftOut(other)
          && reached[other].contains { key in
            steps[key]?.subject == subject && steps[key]?.destination == copy.destination
              && (key == reached[index][1]
                || isPlain && steps[key]?.objects.count == copy.objects.count)
          }
      }
    }
    // A kustomization that only lists files of its folder, all of which another start deploys.
    func isBypassed(_ index: Int) -> Bool {
      guard let step = steps[starts[index].key], step.folders.count == 1 else { return false }
      let own = Set(step.objects.map(\.place.path))
      return own.allSatisfy { TreePath.parent($0) == starts[index].title }
        && starts.indices.contains { other in
          reached[other].count > reached[index].count && !leads(index, to: other)
            && !isLeftOut(other)
            && own.isSubset(of: sources[other])
        }
    }
    // Applications are switched off by moving them out of the folder that another start deploys.
    func isParked(_ index: Int) -> Bool {
      !hasSync[index] && ranks[index] != .production && hasMovedAway(starts[index].key)
        && deployed.contains {
          $0.count > deployed[index].count && !$0.isDisjoint(with: deployed[index])
        }
    }
    let commented = tree.commentedOut(in: Set(steps.values.flatMap(\.folders)))
    let off = switchedOff(among: starts.map(\.key))
    let homes = homes(of: starts.map(\.key))
    let lists = listsOfClusters(among: starts.map(\.key))
    // By the title of such a folder, what its files deploy.
    var listed: [String: [Step]] = [:]
    var roots: [Deployment.BuiltRoot] = []
    // The mistakes of files whose objects lead to nothing at all.
    var lost: [DeploymentNotes.Note] = []
    let hasEnvironments = starts.contains {
      EnvironmentRank(Root(title: $0.title).clusterFolder ?? "") != .unknown
    }
    let namesClusters = starts.indices.contains { index in
      ranks[index] <= .unknown
        && reached[index].contains {
          ![nil, "", GitOpsObject.ownCluster].contains(steps[$0]?.destination)
        }
    }
    for (index, start) in starts.enumerated() {
      guard let step = steps[start.key], !step.next.isEmpty || !step.mistakes.isEmpty else {
        continue
      }
      if !syncs.isEmpty, !hasSync[index], isOfApplication(start.key, step) {
        let isApplied = syncsOnlyFlux || isInOwnPath(start.key, step)
        if !isApplied || isForm(step) { continue }
      }
      if isOfApplication(start.key, step) && commented.contains(start.key)
        || off.contains(start.key)
      {
        continue
      }
      // In a circle, as when Argo CD deploys itself, the first one stands for all.
      let isLedTo = leaders[index].contains { other in
        other != index && (other < index || !leads(index, to: other))
          // A copied `gotk-sync.yaml` does not make production a part of the copy.
          && !(ranks[index] == .production && ranks[other] >= .staging)
      }
      if isLedTo || isLeftOut(index) || isSingleCopy(index)
        || start.key.hasSuffix("|") && (isRepeated(index) || isBypassed(index) || isParked(index))
      {
        continue
      }
      if isLeftBehind(index) || isStrayCopy(index) {
        notes.variants += step.files.map(\.path)
        continue
      }
      if step.next.isEmpty {
        if !start.key.hasSuffix("|") { lost += step.mistakes }
        continue
      }
      if lists.contains(start.key) {
        listed[TreePath.parent(start.title), default: []] += reached[index].compactMap { steps[$0] }
        continue
      }
      let title = title(of: step, start.title, hasEnvironmentsAsClusters: hasEnvironments)
      let clusters = Dictionary(grouping: reached[index].compactMap { steps[$0] }) {
        $0.destination ?? GitOpsObject.ownCluster
      }
      roots += clusters.sorted { $0.key < $1.key }.map { cluster, steps in
        var root = root(of: steps, title)
        // Where Argo CD runs, there may be nothing else.
        let isElsewhere = clusters.count > 1 && root.root.files.allSatisfy(GitOpsObject.areAll(in:))
        root.root.cluster = isElsewhere ? "" : homes[start.key] ?? cluster
        // Where the others name their clusters, this one may be a developer's own.
        if namesClusters, ranks[index] == .development, root.root.cluster == GitOpsObject.ownCluster
        {
          for at in root.root.mistakes.indices {
            root.root.mistakes[at].doubt = "the Application is in a folder for development"
          }
        }
        return root
      }
    }
    for title in listed.keys.sorted() {
      var root = root(of: listed[title] ?? [], title)
      root.root.cluster = GitOpsObject.ownCluster
      roots.append(root)
    }
    // Otherwise, these would be judged as files that people apply.
    for (key, _) in starts where commented.contains(key) {
      guard let step = steps[key], !step.next.isEmpty,
        isOfApplication(key, step) || off.contains(key)
      else { continue }
      if taken.insert(key).inserted { notes.undeployed += step.files.map(\.path) }
    }
    // Any of these may be the one in which Argo CD runs.
    if !clustersOfFolders.isEmpty, !clustersOfFolders.contains(GitOpsObject.ownCluster) {
      for index in roots.indices where roots[index].root.cluster == GitOpsObject.ownCluster {
        // What Flux deploys without Argo CD belongs to a cluster of its own.
        let files = roots[index].root.files.filter(GitOpsObject.mayStand)
        if !files.isEmpty, files.allSatisfy(GitOpsObject.areOfFlux) { continue }
        roots[index].root.cluster = ""
      }
    }
    for var note in lost {
      note.doubt = "the object may be left over"
      let folder = Root(title: note.place.path).clusterFolder
      let own = roots.firstIndex { $0.root.clusterFolder == folder }
      if let own = own ?? (folder == nil ? roots.indices.first : nil) {
        roots[own].root.mistakes.append(note)
      }
    }
    return roots
  }

  private func root(of steps: [Step], _ title: String) -> Deployment.BuiltRoot {
    var root = Deployment.BuiltRoot(root: Root(title: title), folders: [])
    var files: Set<ObjectIdentifier> = []
    // What people apply once may then deploy itself, with patches.
    let built = steps.filter { !$0.objects.isEmpty && !$0.isByHand }
    func isReplaced(_ step: Step) -> Bool {
      step.isByHand
        && built.contains {
          step.taken.isSubset(of: $0.taken) && step.folders.isSubset(of: $0.folders)
        }
        && !(step.taken.isEmpty && step.folders.isEmpty)
    }
    for step in steps {
      if !isReplaced(step) {
        root.root.files += step.files.filter { files.insert(ObjectIdentifier($0)).inserted }
      }
      for file in step.files where !step.isByHand {
        root.root.namespaces[ObjectIdentifier(file), default: []].insert(step.namespace)
      }
      if let name = step.namespace, let labels = step.labelsOfNamespace {
        root.root.createdNamespaces.append((name, labels))
      }
      if step.restoresObjects { root.root.restoredFiles += step.files.map(\.path) }
      root.root.objects.formUnion(step.objects)
      root.root.unfollowed += step.unfollowed
      root.root.mistakes += step.mistakes
      root.folders.formUnion(step.folders)
      taken.formUnion(step.taken)
    }
    return root
  }

  /// The steps from a start on, itself first. What deploys itself has its patches only the second time,
  /// so of the steps with one subject, those count that are farthest from the start.
  private func reach(from key: String) -> [String] {
    var farthest: [String: [String]] = [:]
    for level in levels(from: key, taking: [:]) {
      let own = Dictionary(grouping: level) { steps[$0]?.subject ?? $0 }
      farthest.merge(own) { $1 }
    }
    return Array(levels(from: key, taking: farthest).joined())
  }

  /// The steps by their distance from a start; `chosen` has those to take for a subject.
  private func levels(from key: String, taking chosen: [String: [String]]) -> [[String]] {
    var levels = [[key]]
    var seen: Set = [key]
    while let last = levels.last, !last.isEmpty {
      let next = last.flatMap { steps[$0]?.next ?? [] }.flatMap { key -> [String] in
        let all = steps[key]?.subject.flatMap { chosen[$0] } ?? [key]
        return all.contains(key) ? [key] : all
      }
      levels.append(next.filter { seen.insert($0).inserted })
    }
    return levels
  }
}
