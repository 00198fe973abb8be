import Kubernetes
import Kustomize
import Text
import YAML

// Files that lie beside what is deployed, and are no part of it.
extension Deployment {
  /// Whether a file came with a copy of another project, from which a kustomization takes others.
  func isSpareCopy(_ path: String, _ built: Set<String>) -> Bool {
    TreePath.folders(above: path).contains { folder in
      let above = TreePath.parent(folder)
      return folder.hasSuffix("/upstream") && built.contains(above)
        && tree.kustomization(in: above)?.bytes.holds("upstream/") == true
    } && !isApplied(path)
  }

  /// The folders whose name says that they do not run, but which need a second sign for that.
  func spareFolders(among files: [(path: String, file: SourceFile)]) -> [String] {
    var inArchives: [String: [SourceFile]] = [:]
    var ofOperators: Set<String> = []
    for (path, file) in files
    where path.holds("/archive/") && tree.folders(of: file).contains("archive") {
      guard let above = path.pieces(around: "/archive/").dropLast().last else { continue }
      if Manifests.mayStand(in: file) { inArchives[above + "/archive", default: []].append(file) }
    }
    // Kubebuilder installs `config/default`; the servers beside it are for tests and trials.
    for (path, _) in files where path.hasSuffix("/config/default/kustomization.yaml") {
      let config = TreePath.parent(TreePath.parent(path))
      if tree.hasFolder(config + "/manager") { ofOperators.insert(config + "/dependencies") }
    }
    // An application called `archive` has that name in its objects too, and is not beside manifests.
    let archives = inArchives.filter { folder, inside in
      let above = TreePath.parent(folder)
      let isBeside =
        tree.kustomization(in: above + "/base") != nil && !tree.hasFolder(folder + "/base")
        && !inside.contains { $0.path.folder.hasSuffix("archive") }
        || files.contains { TreePath.parent($0.path) == above && Manifests.mayStand(in: $0.file) }
      return (isBeside || Set(inside.map(\.path.folder)).count > 4)
        && tree.kustomization(in: folder) == nil && !tree.hasFolder(folder + "/prod")
        && !inside.flatMap(Manifests.onlyObjects).contains { $0.title.holds("archiv") }
    }
    return ofOperators.union(archives.keys).union(oldCopies(among: files.map(\.path))).sorted()
  }

  /// Folders such as `shop-old` that repeat a workload of the `shop` beside them, so that only one of the two
  /// can run. An environment or a cluster of that name may run too.
  private func oldCopies(among paths: [String]) -> [String] {
    func workloads(below folder: String) -> Set<String> {
      let objects = tree.files(below: folder).map(\.file).filter(Manifests.mayRun).flatMap(
        Manifests.onlyObjects)
      return Set(objects.filter { $0.template != nil }.map(\.title))
    }
    let folders = paths.filter(SetAside.isInOldCopy).flatMap(TreePath.folders(above:))
    return Set(folders).filter { folder in
      let inner = tree.innerPart(of: folder)
      return (folder.hasSuffix("-old") || folder.hasSuffix("_old")) && !inner.hasPrefix("/")
        && tree.kustomization(in: folder) == nil && EnvironmentRank(inner) == .unknown
        && !inner.holds("cluster") && !instructions.mention(TreePath.lastPart(folder))
        && !workloads(below: folder).isDisjoint(with: workloads(below: String(folder.dropLast(4))))
    }.sorted()
  }

  /// Whether a file has only Kustomizations of Flux, and the kustomization of its folder does not list it.
  func isUnlistedSync(_ file: SourceFile, _ path: String, _ built: Set<String>) -> Bool {
    let folder = TreePath.parent(path)
    // Without a source it is a patch, which nobody can apply by hand.
    let isPatch = !file.bytes.holds("sourceRef")
    guard isPatch || built.contains(folder), tree.kustomization(in: folder) != nil,
      !tree.used.contains(path),
      file.names(kind: "Kustomization"), !isNamed(path, below: folder)
    else { return false }
    let objects = GitOpsObject.read(file).map(\.object)
    return !objects.isEmpty && objects.count == Stream(reading: file).documents.count
      && objects.allSatisfy { $0.kind == "Kustomization" && $0.name != "flux-system" }
      && (isPatch || !instructions.mention(TreePath.lastPart(path)))
  }

  /// The places of the workloads in plain files that nothing applies, although a script or an instruction
  /// applies an overlay for production that has them too.
  func copiesOfProduction(among files: [SourceFile], _ roots: [Root]) -> Set<Location> {
    let production = roots.filter { $0.isApplied && EnvironmentRank($0.title) == .production }
    let built = Set(production.flatMap(\.keys))
    if built.isEmpty { return [] }
    var named: Set<Substring> = []
    for text in instructions.texts where text.bytes.holds(" -f") && text.bytes.holds("kubectl") {
      // With a loop, or with `cd` and `-f .`, another line names the folder.
      let isIndirect = ["-f .", "-f -\n", "-f - ", "-f $", "-f \"$", "-f *"].contains(
        where: text.bytes.holds)
      let signs: [StaticString] = ["apply ", "create "] + (isIndirect ? ["cd ", "for "] : [])
      for line in Instructions.commands(in: text) where signs.contains(where: line.holds) {
        for word in line.pieces(atAnyOf: " ;\"'`\r") {
          named.formUnion(word.pieces("/").filter { !$0.holds("*") }.suffix(1))
        }
      }
    }
    var places: Set<Location> = []
    for file in files where Manifests.mayRun(file) {
      let path = tree.path(of: file)
      if path.pieces("/").suffix(2).contains(where: named.contains)
        || scriptedFiles.contains(where: path.isInside)
        || EnvironmentRank(tree.ownPart(of: file.path)) == .production
      {
        continue
      }
      for object in Manifests.onlyObjects(in: file)
      where object.template != nil
        && built.contains("\(object.kind)/\(object.namespace ?? "")/\(object.name)")
      {
        places.insert(object.location)
      }
    }
    return places
  }
}
