import Kubernetes
import Kustomize
import Text

/// Follows the GitOps objects of a repository from one to the next, as their controllers do.
///
/// It begins with what people apply by hand: kustomizations that no other one names, and files. What
/// these lead to is deployed; objects are read as they are built, since overlays change their paths.
struct GitOps {
  /// A folder or file that brings objects, and what the objects among them deploy in turn.
  struct Step {
    var files: [SourceFile] = []
    var objects: Set<BuiltObject> = []
    var folders: Set<String> = []
    /// The files that are deployed as they are.
    var taken: Set<String> = []
    var next: [String] = []
    /// What the Applications deploy, where it is a chart of them.
    var paths: [String] = []
    /// What kustomize refuses, so that its controller cannot deploy it.
    var mistakes: [DeploymentNotes.Note] = []
    var unfollowed: [DeploymentNotes.Note] = []
    /// The cluster that its objects go to, where an object of Argo CD names one.
    var destination: String?

    mutating func take(_ build: Build, as text: SourceFile) {
      files.append(text)
      unfollowed += build.unfollowedNames
      objects.formUnion(build.objects)
      folders.formUnion(build.folders)
    }
  }

  let tree: InputTree
  let tops: [String]
  let builder: Builder
  /// Goes on where kustomize stops, so that one mistake does not hide the rest of the cluster.
  let rescuer: Builder
  private let variables: VariableSources
  let ignores: SourceIgnore
  private var steps: [String: Step] = [:]
  /// What folders yield where no object changes anything: many may deploy the same.
  var builds: [String: (build: Build, text: SourceFile, mistakes: [DeploymentNotes.Note])] =
    [:]
  var notes = DeploymentNotes()
  /// The paths in the tree of all files that something deploys as they are.
  private(set) var taken: Set<String> = []

  init(_ tree: InputTree, _ found: FoundInputs, _ builder: Builder) {
    self.tree = tree
    self.builder = builder
    variables = VariableSources(found.files)
    let disk = DiskTree()
    let named = (found.named.isEmpty ? ["."] : found.named).map { disk.path(of: $0) }
    tops = [found.repository].compactMap(\.self) + named + Self.parents(of: named)
    ignores = SourceIgnore(found.files, below: tops.first ?? "/")
    // Flux lets kustomizations read any file of the repository.
    builder.allowsOutsideFiles =
      builder.allowsOutsideFiles
      || found.files.contains {
        $0.bytes.holds("kustomize.toolkit.fluxcd.io")
      }
    rescuer = builder.passingOverMistakes
  }

  /// Where the repository may begin when it cannot be seen: paths in a folder of it name that too.
  private static func parents(of paths: [String]) -> [String] {
    var parents: [String] = []
    for path in paths {
      var parent = path
      for _ in 0..<4 where parent != "/" {
        parent = TreePath.parent(parent)
        parents.append(parent)
      }
    }
    return parents
  }

  /// What each start leads to; nil where nothing leads to a folder among the inputs.
  mutating func roots(
    overlays: [String], files: [(path: String, file: SourceFile)]
  ) -> [Deployment.BuiltRoot]? {
    var starts: [(key: String, title: String)] = []
    for folder in overlays {
      guard
        builder.yields(anyOf: GitOpsObject.groups, in: folder)
          ?? rescuer.yields(anyOf: GitOpsObject.groups, in: folder) ?? false
      else { continue }
      var step = Step()
      build(folder, nil, &step)
      let key = "\(folder)|"
      steps[key] = step
      starts.append(
        (key, tree.kustomization(in: folder).map { TreePath.parent($0.path) } ?? folder))
    }
    // What kustomizations list is in what they build.
    for (path, file) in files where GitOpsObject.mayStand(in: file) && !tree.used.contains(path) {
      var step = Step()
      step.files = [file]
      step.taken = [path]
      steps[path] = step
      starts.append((path, file.path))
    }
    for start in starts { follow(start.key) }
    guard starts.contains(where: { !(steps[$0.key]?.next.isEmpty ?? true) }) else { return nil }
    // People install a chart of Applications by hand, too.
    for (path, file) in files where path.hasSuffix("/Chart.yaml") {
      let key = "\(TreePath.parent(path))|"
      let paths = paths(ofApplicationsIn: TreePath.parent(path))
      if paths.isEmpty || steps.keys.contains(where: { $0.hasPrefix(key) }) { continue }
      steps[key] = Step(paths: paths)
      starts.append((key, TreePath.parent(file.path)))
      follow(key)
    }
    let own = Set(starts.map(\.key))
    let deployed = steps.filter { !own.contains($0.key) }.reduce(into: Set<String>()) {
      $0.formUnion($1.value.folders)
    }
    let forgotten = overlays.filter { !deployed.contains($0) && !own.contains("\($0)|") }
    // Objects that lead to tests alone, beside production, are not how the repository is deployed.
    func isProduction(_ folder: String) -> Bool {
      EnvironmentRank(TreePath.lastPart(folder)) == .production
    }
    let leaves = overlays.filter(deployed.contains)
    if forgotten.contains(where: isProduction),
      leaves.allSatisfy({ EnvironmentRank(TreePath.lastPart($0)) > .unknown })
    {
      return nil
    }
    notes.forgotten = forgotten.compactMap {
      tree.kustomization(in: $0).map { TreePath.parent($0.path) }
    }
    return trees(starts)
  }

  /// Finds what the objects of a step deploy, and goes on from there.
  private mutating func follow(_ key: String) {
    var pending = [key]
    while let key = pending.popLast() {
      guard var step = steps[key], step.next.isEmpty else { continue }
      for object in step.files.filter(GitOpsObject.mayStand).flatMap(GitOpsObject.read) {
        let found = object.paths.map {
          object.isElsewhere ? [] : folders($0, with: object.markerFiles)
        }
        let hasAny = found.contains { !$0.isEmpty }
        // Of the paths that a template can make, some are for clusters that do not exist.
        for (path, folders) in zip(object.paths, found) {
          if folders.isEmpty, !object.isTemplate || path == object.paths.first && !hasAny {
            notes.missing.append(
              .init(kind: .repository, name: path, place: object.object.location))
          }
          for folder in folders {
            // The same folder may be deployed twice, to two namespaces.
            let next = "\(folder)|\(object.key)"
            if steps[next] == nil {
              steps[next] = deployed(folder, by: variables.filled(object))
              pending.append(next)
            }
            if next != key { step.next.append(next) }
          }
        }
      }
      for folder in step.paths.flatMap({ folders($0) }) where "\(folder)|chart" != key {
        let next = "\(folder)|chart"
        if steps[next] == nil {
          steps[next] = deployed(folder, by: nil)
          steps[next]?.destination = step.destination
          pending.append(next)
        }
        step.next.append(next)
      }
      steps[key] = step
    }
  }

  /// One root for each start that no other one leads to.
  private mutating func trees(_ starts: [(key: String, title: String)]) -> [Deployment.BuiltRoot] {
    let reached = starts.map { reach(from: $0.key) }
    let deployed = reached.map { keys in
      keys.dropFirst().reduce(into: Set<String>()) { all, key in
        guard let step = steps[key] else { return }
        all.formUnion(step.folders)
        all.formUnion(step.taken)
      }
    }
    // Where Flux' own object says what it begins with, applications that it does not reach are off.
    let syncs = Set(steps.filter { $0.value.files.contains(where: GitOpsObject.holdsSync) }.keys)
    let hasSync = reached.map { !syncs.isDisjoint(with: $0) }
    func leads(_ one: Int, to other: Int) -> Bool {
      let start = starts[other].key
      return deployed[one].contains(start.hasSuffix("|") ? String(start.dropLast()) : start)
    }
    // Whose line is commented out is off, although its folder is deployed.
    func isLeftOut(_ index: Int) -> Bool {
      guard let folder = kustomizedFolder(above: starts[index].key) else { return false }
      return starts.indices.contains { other in
        other != index && deployed[other].contains(folder) && !leads(index, to: other)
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
    var roots: [Deployment.BuiltRoot] = []
    for (index, start) in starts.enumerated() {
      guard let step = steps[start.key], !step.next.isEmpty else { continue }
      if !syncs.isEmpty, !hasSync[index], isOfApplication(start.title, step) { continue }
      // In a circle, as when Argo CD deploys itself, the first one stands for all.
      let isLedTo = starts.indices.contains { other in
        other != index && leads(other, to: index) && (other < index || !leads(index, to: other))
      }
      if isLedTo || isLeftOut(index) || start.key.hasSuffix("|") && isRepeated(index) { continue }
      let title = title(of: step, start.title)
      let clusters = Dictionary(grouping: reached[index].compactMap { steps[$0] }) {
        $0.destination ?? GitOpsObject.ownCluster
      }
      roots += clusters.sorted { $0.key < $1.key }.map { cluster, steps in
        var root = root(of: steps, title)
        // Where Argo CD runs, there may be nothing else.
        let isElsewhere = clusters.count > 1 && root.root.files.allSatisfy(GitOpsObject.areAll(in:))
        root.root.cluster = isElsewhere ? "" : cluster
        return root
      }
    }
    return roots
  }

  /// Whether a start deploys nothing but what is beside it, deep in the repository, as the object of Flux
  /// for one application does. Another cluster begins higher up.
  private func isOfApplication(_ title: String, _ step: Step) -> Bool {
    let folder = TreePath.parent(title).pieces("/").filter { $0 != "." }
    guard folder.count > 2, step.files.allSatisfy(GitOpsObject.areOfFlux) else { return false }
    let below = "/" + folder.joined(separator: "/")
    return step.next.allSatisfy { $0.contains(below + "/") || $0.contains(below + "|") }
  }

  /// The nearest folder above a file with a kustomization, which could have listed it.
  private func kustomizedFolder(above path: String) -> String? {
    if path.hasSuffix("|") { return nil }
    var folder = TreePath.parent(path)
    while tree.kustomization(in: folder) == nil {
      if folder == "/" { return nil }
      folder = TreePath.parent(folder)
    }
    return folder
  }

  private mutating func root(of steps: [Step], _ title: String) -> Deployment.BuiltRoot {
    var root = Deployment.BuiltRoot(root: Root(title: title), folders: [])
    var files: Set<ObjectIdentifier> = []
    for step in steps {
      root.root.files += step.files.filter { files.insert(ObjectIdentifier($0)).inserted }
      root.root.objects.formUnion(step.objects)
      root.root.unfollowed += step.unfollowed
      root.root.mistakes += step.mistakes
      root.folders.formUnion(step.folders)
      taken.formUnion(step.taken)
    }
    return root
  }

  /// The steps from a start on, itself first.
  private func reach(from key: String) -> [String] {
    var order = [key]
    var seen: Set = [key]
    var next = 0
    while next < order.count {
      for key in steps[order[next]]?.next ?? [] where seen.insert(key).inserted {
        order.append(key)
      }
      next += 1
    }
    return order
  }

  /// `clusters/prod` for the files of Flux in it.
  private func title(of step: Step, _ title: String) -> String {
    guard let folder = step.next.first?.pieces("|").first, title.hasSuffix(".yaml") else {
      return title
    }
    return tops.first { folder.hasPrefix($0 + "/") }.map { String(folder.dropFirst($0.count + 1)) }
      ?? title
  }
}
