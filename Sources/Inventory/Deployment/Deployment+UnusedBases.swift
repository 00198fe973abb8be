import Kubernetes
import Kustomize
import Text
import YAML

// A folder `base` with many kustomizations is a library: what no overlay takes from it does not run.
extension Deployment {
  /// Those of `overlays` that do not run, where no GitOps object says which do.
  func unusedOverlays(_ overlays: [String], among folders: [String]) -> Set<String> {
    unusedBases(among: overlays, of: folders).union(takenOut(of: overlays, among: folders))
      .union(renderedBases(among: overlays)).union(unusedProviders(among: overlays))
      .union(bypassedBases(among: overlays)).union(unusedUpstreams(among: overlays))
  }

  /// Those of `overlays` that lie in a library, of which the real overlays use more than half, and that
  /// no instruction applies.
  private func unusedBases(among overlays: [String], of folders: [String]) -> Set<String> {
    func library(of folder: String) -> Substring? {
      let name = folder.pieces("/").dropLast().last { $0 == "base" || $0 == "bases" }
      return name.map { folder[..<$0.endIndex] }
    }
    if !overlays.contains(where: { library(of: $0) != nil }) { return [] }
    let used = reached(from: overlays.filter { library(of: $0) == nil })
    let unnamed = Set(overlays).subtracting(applied)
    return Set(
      Dictionary(grouping: folders, by: library).flatMap { library, parts in
        let taken = parts.count(where: used.contains)
        return library != nil && taken > 2 && taken * 2 > parts.count
          ? parts.filter(unnamed.contains) : []
      })
  }

  /// Those of `overlays` that came with the copy of another project in a folder `upstream`, if the
  /// repository's own overlays build on it and on others: they are options that it does not use.
  private func unusedUpstreams(among overlays: [String]) -> [String] {
    func copy(of folder: String) -> Substring? {
      folder.holds("/upstream/") ? folder.pieces(around: "/upstream/").first : nil
    }
    let options = overlays.filter {
      copy(of: $0) != nil && !applied.contains($0)
        && EnvironmentRank(TreePath.lastPart($0)) != .production
    }
    if options.isEmpty { return [] }
    let bases = reached(from: overlays.filter { copy(of: $0) == nil })
    // Where an overlay names a folder that is gone, nothing tells which part of the copy runs.
    let used = Set(bases.compactMap(copy))
      .subtracting(bases.filter { tree.kustomization(in: $0) == nil }.compactMap(copy))
    return used.count > 2 ? options.filter { copy(of: $0).map(used.contains) == true } : []
  }

  /// Those of `overlays` that are called `base` and only list folders, most of which production lists
  /// itself: it leaves out the others on purpose.
  private func bypassedBases(among overlays: [String]) -> [String] {
    let bases = overlays.filter { TreePath.lastPart($0) == "base" && !applied.contains($0) }
    if bases.isEmpty { return [] }
    let used = reached(from: overlays.filter { $0.lastPiece("/").isCalledProduction })
    return bases.filter { base in
      guard let list = tree.kustomization(in: base), let parts = outline(of: base)?.folders else {
        return false
      }
      return parts.count(where: used.contains) > max(2, parts.count / 2)
        && !parts.contains(where: applied.contains)
        && listed("resources", in: list, from: base).allSatisfy(parts.contains)
    }
  }

  /// Those of `overlays` that are called `base`, while a folder `prod` beside them has all their objects
  /// as plain manifests: a pipeline has built these with overlays from elsewhere.
  private func renderedBases(among overlays: [String]) -> Set<String> {
    let bases = overlays.filter { TreePath.lastPart($0) == "base" && !applied.contains($0) }
    if bases.isEmpty { return [] }
    let byFolder = Dictionary(grouping: found.files) { TreePath.parent(tree.path(of: $0)) }
    func objects(in folder: String) -> [Object] {
      byFolder[folder, default: []].filter { !Self.isKustomization($0) }
        .flatMap(Manifests.onlyObjects)
    }
    func isReplaced(_ base: String, by folder: String) -> Bool {
      guard byFolder[folder] != nil, tree.kustomization(in: folder) == nil,
        outline(of: base)?.folders.isEmpty == true
      else { return false }
      let own = byFolder.keys.filter { $0.isInside(base) }.flatMap(objects)
      // A patch has no selector.
      let whole = objects(in: folder).filter { $0.template == nil || $0.spec["selector"] != nil }
      let names = Set(whole.map { "\($0.kind)/\($0.name)" })
      return own.contains { $0.template != nil }
        && own.allSatisfy { names.contains("\($0.kind)/\($0.name)") }
    }
    return Set(
      bases.filter { base in
        ["/prod", "/production"].contains { isReplaced(base, by: TreePath.parent(base) + $0) }
      })
  }

  /// Those of `overlays` that are called after a cloud, as `aws` is, while production builds on the one
  /// for another cloud beside them: they are bases too.
  private func unusedProviders(among overlays: [String]) -> Set<String> {
    func firstWord(_ folder: String) -> Substring { folder.lastPiece("/").prefix { $0 != "-" } }
    func isProvider(_ folder: String) -> Bool {
      ["aws", "eks", "gcp", "gke", "azure", "aks"].contains(firstWord(folder))
    }
    let candidates = overlays.filter {
      isProvider($0) && !applied.contains($0) && EnvironmentRank(TreePath.lastPart($0)) == .unknown
    }
    if candidates.isEmpty { return [] }
    let used = reached(from: overlays.filter { firstWord($0).isCalledProduction })
    // `aws-migrate` is the counterpart of `gke-migrate`, but not of `gke`.
    func place(_ folder: String) -> String {
      TreePath.parent(folder) + "/" + folder.lastPiece("/").drop { $0 != "-" }
    }
    let places = Set(used.filter(isProvider).map(place))
    // One with manifests of its own may be deployed as it is.
    func onlyPatches(_ folder: String) -> Bool {
      guard let list = tree.kustomization(in: folder) else { return false }
      let resources = listed("resources", in: list, from: folder)
      return !tree.files(below: folder).contains {
        resources.contains($0.path) && Manifests.mayRun($0.file)
      }
    }
    return Set(candidates.filter { places.contains(place($0)) && onlyPatches($0) })
  }

  /// Those of `overlays` that the kustomization above has commented out, or does not list although it
  /// lists most folders beside them, and that nothing else points at.
  private func takenOut(of overlays: [String], among folders: [String]) -> Set<String> {
    let children: [String: [String]] = Dictionary(grouping: folders) { TreePath.parent($0) }
    // `# - ../base/mysql` in an overlay.
    let commented = tree.commentedOut(in: Set(overlays))
    let candidates = overlays.filter {
      isTakenOut($0, children)
        || commented.contains($0)
          && ["base", "bases"].contains(TreePath.lastPart(TreePath.parent($0)))
    }
    if candidates.isEmpty { return [] }
    let tools = found.files.filter {
      GitOpsObject.mayStand(in: $0) || $0.bytes.holds("skaffold/v")
    }
    // A pipeline can put the path together in any way, so the name of the folder is enough.
    let pipelines = found.files.filter {
      $0.bytes.holds("kustomize build") || $0.bytes.holds("kubectl kustomize")
        || $0.bytes.holds(" -k ") || $0.bytes.holds("--kustomize")
    }
    return Set(
      candidates.filter { folder in
        guard let file = tree.kustomization(in: folder), !applied.contains(folder) else {
          return false
        }
        // `apps/shop`, or `apps/*` of an ApplicationSet, or `apps/$name` in a loop.
        let parts = tree.folders(of: file).suffix(2).map { String($0) }
        let patterns: [String] = parts.dropLast().flatMap { [$0 + "/*", $0 + "/$"] }
        let name = Array(TreePath.lastPart(folder).utf8)
        let users = pipelines.filter { $0.bytes.firstRange(of: name) != nil }
        if users.contains(where: { !$0.path.hasSuffix(".md") })
          || !users.isEmpty && instructions.deploy(TreePath.lastPart(folder))
        {
          return false
        }
        return !([parts.joined(separator: "/")] + patterns).contains { path in
          instructions.deploy(path)
            || (tools + pipelines.filter { !$0.path.hasSuffix(".md") }).contains {
              $0.bytes.firstRange(of: Array(path.utf8)) != nil
            }
        }
      })
  }

  private func isTakenOut(_ folder: String, _ children: [String: [String]]) -> Bool {
    let (parent, name) = (TreePath.parent(folder), TreePath.lastPart(folder))
    let nearest = TreePath.folders(above: folder).prefix(3).first {
      tree.kustomization(in: $0) != nil
    }
    guard let above = nearest, above != folder, let list = tree.kustomization(in: above),
      let listed = outline(of: above), !listed.isComponent, !listed.folders.contains(folder)
    else { return false }
    let beside = listed.folders.filter { TreePath.parent($0) == parent }
    // Environments are applied one by one, and so is what builds on the folders around it.
    guard (beside + [folder]).allSatisfy({ EnvironmentRank(TreePath.lastPart($0)) == .unknown }),
      reached(from: [folder]).isDisjoint(with: beside + [above])
    else { return false }
    let text = String(decoding: list.bytes, as: UTF8.self)
    if !text.pieces(atAnyOf: " \t\r\n#\"'/[],").contains(where: { $0 == name[...] }) {
      let all: Int = children[parent]?.count ?? 0
      return above == parent && beside.count > max(1, all / 2)
    }
    for line in text.pieces("\n") where line.drop(while: \.isWhitespace).hasPrefix("#") {
      let words = line.pieces(atAnyOf: " \t\r#\"'")
      guard words.count > 1, words[0] == "-" else { continue }
      if TreePath.join(above, String(words[1])) == folder { return true }
    }
    return false
  }

  /// Removes the files of these kustomizations, and of those that only they build on.
  func leaveOut(
    _ unused: Set<String>, from files: inout [(path: String, file: SourceFile)],
    besides overlays: [String]
  ) {
    if unused.isEmpty { return }
    let used = reached(from: overlays.filter { !unused.contains($0) })
    let left = reached(from: Array(unused)).subtracting(used)
    files.removeAll { each in
      // A kustomization may keep its files in folders of its own.
      let owner = TreePath.folders(above: each.path).first {
        unused.contains($0) || used.contains($0)
      }
      return left.contains(TreePath.parent(each.path)) || unused.contains(owner ?? "")
    }
    notes.forgotten += unused.sorted().compactMap {
      tree.kustomization(in: $0).map { TreePath.parent($0.path) }
    }
  }

  /// The kustomizations of the kind Component that the overlays do not lead to.
  func components(among folders: [String], unusedBy overlays: [String]) -> Set<String> {
    Set(folders.filter { outline(of: $0)?.isComponent == true }).subtracting(
      reached(from: overlays))
  }

  /// Whether instructions apply a workload of a kustomization with `-f`, and apply no kustomization that
  /// has it.
  func isAppliedFileByFile(_ folder: String) -> Bool {
    if let known = appliedFileByFile[folder] { return known }
    let paths = Set(
      tree.kustomization(in: folder).map { listed("resources", in: $0, from: folder) } ?? [])
    let answer =
      tree.files(below: folder).contains { path, file in
        paths.contains(path) && Manifests.mayRun(file)
          && instructions.apply(path.pieces("/").suffix(2).joined(separator: "/"))
      } && !reached(from: Array(applied)).contains(folder)
    appliedFileByFile[folder] = answer
    return answer
  }

  /// Whether most kustomizations list one workload and not the Service beside it: a pipeline uses them to
  /// set images, and people apply the other files.
  func listOnlyWorkloads() -> Bool {
    let lists = found.files.filter(Self.isKustomization)
    guard (3...200).contains(lists.count) else { return false }
    let partial = lists.count { list in
      let folder = TreePath.parent(tree.path(of: list))
      let resources = listed("resources", in: list, from: folder)
      guard resources.count == 1, case .file(let only)? = tree.item(at: resources[0]),
        Manifests.mayRun(only), !only.names(kind: "Service")
      else { return false }
      return tree.files(below: folder).contains {
        TreePath.parent($0.path) == folder && $0.file.names(kind: "Service")
          && !tree.used.contains($0.path)
      }
    }
    return partial > 2 && partial * 2 > lists.count
  }

  /// These kustomizations and all that they build on.
  private func reached(from starts: [String]) -> Set<String> {
    var (reached, pending) = (Set<String>(), starts)
    while let next = pending.popLast() {
      if reached.insert(next).inserted { pending += outline(of: next)?.folders ?? [] }
    }
    return reached
  }
}
