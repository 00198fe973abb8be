import Kubernetes
import Kustomize
import Text
import YAML

// Which kustomizations are judged.
extension Deployment {
  static func isKustomization(_ file: SourceFile) -> Bool {
    // Flux has a kind of the same name, and people keep it in files of this name.
    // An annotation of Flux may stand in both, and so may a patch for that kind.
    guard ManifestSigns.isKustomization(file.path) else { return false }
    return !file.bytes.holds("kustomize.toolkit.fluxcd.io/")
      || !Stream(reading: file).documents.contains {
        $0["apiVersion"]?.text?.hasPrefix("kustomize.toolkit.fluxcd.io/") == true
      }
  }

  /// What a kustomization leads to. Looking at it uses no files.
  func outline(of folder: String) -> Outline? {
    tree.isLooking = true
    defer { tree.isLooking = false }
    return try? builder.outline(of: folder)
  }

  /// The kustomizations that no other one names, those that run all the same, and one of each circle.
  func overlays(_ folders: [String]) -> [String] {
    var outlines: [String: Outline] = [:]
    for folder in folders { outlines[folder] = outline(of: folder) }
    // What another kustomization includes is deployed as a whole.
    let lists = Set(outlines.filter { listsEnvironments($0.value, in: $0.key) }.keys)
      .subtracting(outlines.values.filter { $0.folders.count > 1 }.flatMap(\.folders))
    for folder in lists { outlines[folder] = nil }
    let folders = folders.filter { !lists.contains($0) }
    var users: [String: [String]] = [:]
    for (folder, outline) in outlines {
      for base in outline.folders { users[base, default: []].append(folder) }
    }
    var reached: Set<String> = []
    func reach(_ folder: String) {
      var pending = [folder]
      while let next = pending.popLast() {
        if reached.insert(next).inserted { pending += outlines[next]?.folders ?? [] }
      }
    }
    let whole = folders.sorted().filter { outlines[$0]?.isComponent != true }
    var overlays = whole.filter { runsItself($0, below: users[$0] ?? [], outlines) }
    for folder in overlays { reach(folder) }
    for component in folders where outlines[component]?.isComponent == true {
      // Unlike `outline(of:)`, this marks its files as used: they are options, not manifests.
      _ = try? builder.outline(of: component)
      reach(component)
    }
    for folder in whole where !reached.contains(folder) {
      overlays.append(folder)
      reach(folder)
    }
    return overlays
  }

  /// Whether a kustomization that others build on also runs as it is: `overlays/prod`, or one that people
  /// apply, below such as `overlays/staging`. Below `overlays/prod-eu`, it may be unfinished, unless
  /// people apply it.
  private func runsItself(
    _ folder: String, below others: [String], _ outlines: [String: Outline]
  )
    -> Bool
  {
    others.allSatisfy { other in
      let (own, above) = (folder.pieces("/"), other.pieces("/"))
      let common = zip(own, above).prefix { $0 == $1 }.count
      let name = own.dropFirst(common).joined(separator: "/").lowercased()
      let copy = above.dropFirst(common).joined(separator: "/")
      guard EnvironmentRank(copy) >= .staging || copy == "dr" || copy.hasSuffix("-canary") else {
        return name.isCalledProduction && !copy.holds("/") && applied.contains(folder)
      }
      if name.isCalledProduction, !copy.holds("/") { return true }
      // A cluster for staging also lists `issuers/production` and `live-chat`.
      let bases = outlines[other]?.folders.count { outlines[$0]?.isComponent != true }
      // `overlays/local` imitates `overlays/berlin`, if no other can be production.
      let isImitated =
        EnvironmentRank.suggestsLaptop(copy) && EnvironmentRank(name) == .unknown
        && own.prefix(common).last == "overlays" && !name.holds("/") && !copy.holds("/")
        && tree.folders(in: TreePath.parent(folder)).allSatisfy {
          $0 == folder || EnvironmentRank(TreePath.lastPart($0)) >= .staging
        } && !name.pieces("-").contains(where: ["base", "common", "shared", "default"].contains)
      return bases == 1
        && (applied.contains(folder) || isImitated
          || EnvironmentRank(name) == .production && !Self.isBase(folder))
    }
  }

  /// Whether a kustomization only puts environments together, such as `dev`, `staging` and `prod`: each
  /// of them is judged alone. So is `overlays/staging` below one that is only a short way to name it.
  private func listsEnvironments(_ outline: Outline, in folder: String) -> Bool {
    let ranks = outline.folders.map { EnvironmentRank(TreePath.lastPart($0)) }
    if ranks.count == 1, ranks[0] >= .staging, outline.onlyLists {
      return outline.folders.allSatisfy { TreePath.parent($0) == folder + "/overlays" }
        && tree.folders(in: folder + "/overlays").contains {
          EnvironmentRank(TreePath.lastPart($0)) == .production
        }
    }
    return outline.onlyLists && !ranks.contains(.unknown) && Set(ranks).count > 1
  }

  /// The kustomizations that no GitOps object leads to, because instructions tell people to apply them,
  /// or because their Applications are kept elsewhere.
  func appliedByHand(among overlays: [String]) -> [BuiltRoot] {
    if notes.forgotten.isEmpty { return [] }
    return Set(applied.map(overlay(meantBy:)) + released(among: overlays)).sorted().compactMap {
      folder in
      guard let title = tree.kustomization(in: folder).map({ TreePath.parent($0.path) }),
        notes.forgotten.contains(title),
        EnvironmentRank(TreePath.lastPart(folder)) <= .unknown,
        !isForOtherCluster(folder), !isSandbox(folder), var built = build(folder)
      else { return nil }
      notes.forgotten.removeAll { $0 == title }
      built.root.cluster = ""
      return built
    }
  }

  /// The overlays for production into which a workflow writes each release. Where a variable names the
  /// application, a project without Applications must show that the input lacks some.
  private func released(among overlays: [String]) -> [String] {
    let own = overlays.filter { TreePath.lastPart($0).isCalledProduction }
    guard !own.isEmpty, instructions.mention("edit set image") else { return [] }
    let applications = found.files.filter { $0.names(kind: "Application") }
    let projects = found.files.filter { $0.names(kind: "AppProject") }
      .flatMap { Stream(reading: $0).documents }.filter { $0["kind"]?.text == "AppProject" }
    let hasUnused =
      !applications.contains { $0.names("{{", after: "project:") }
      && projects.prefix(50).compactMap { $0["metadata"]["name"]?.text }.contains { name in
        let forms: [[UInt8]] = ["", "\"", "'"].map { Array("project: \($0)\(name)".utf8) }
        return !applications.contains { file in
          forms.contains { file.bytes.firstRange(of: $0) != nil }
        }
      }
    return own.filter { folder in
      tree.kustomization(in: folder).map {
        notes.forgotten.contains(TreePath.parent($0.path)) && $0.bytes.holds("images:")
      } == true && instructions.release(to: folder, orAny: hasUnused)
    }
  }

  /// Whether a kustomization only lists some of these folders, as one for the network plugin of a new
  /// cluster does.
  func onlyLists(_ folders: Set<String>, _ built: BuiltRoot) -> Bool {
    guard
      let folder = built.folders.first(where: {
        tree.kustomization(in: $0).map { TreePath.parent($0.path) } == built.root.title
      }),
      let list = tree.kustomization(in: folder), let node = Stream(reading: list).documents.first,
      let listed = outline(of: folder)?.folders, listed.allSatisfy(folders.contains)
    else { return false }
    return node.entries.allSatisfy { ["apiVersion", "kind", "resources"].contains($0.key) }
      && node["resources"].items.count == listed.count
  }

  /// The overlay that `dns` or `dns/$CLUSTER` stands for, where `dns` only holds a base and overlays. Of
  /// several, `dns/eu` is meant if people also apply `ingress/eu`.
  private func overlay(meantBy path: String) -> String {
    let folder = TreePath.lastPart(path).holds("$") ? TreePath.parent(path) : path
    guard tree.kustomization(in: folder) == nil, tree.hasFolder(folder + "/base") else {
      return path
    }
    let children = tree.folders(in: folder)
    let named = Set(children.flatMap { outline(of: $0)?.folders ?? [] })
    var overlays = children.filter {
      !named.contains($0) && outline(of: $0)?.folders.isEmpty == false
    }
    if overlays.count > 1 {
      let names = Set(applied.map(TreePath.lastPart))
      overlays.removeAll { !names.contains(TreePath.lastPart($0)) }
    }
    return overlays.count == 1 ? overlays[0] : path
  }

  /// Whether a folder such as `devbox` has no bases, and each of its files with workloads begins with a
  /// comment that it is for development. The name alone proves nothing: `devops`, `device-plugin`.
  private func isSandbox(_ folder: String) -> Bool {
    guard TreePath.lastPart(folder).hasPrefix("dev"), outline(of: folder)?.folders.isEmpty == true
    else { return false }
    let start = folder + "/"
    let own = found.files.filter { tree.path(of: $0).hasPrefix(start) && Manifests.mayRun($0) }
    return !own.isEmpty
      && own.allSatisfy { file in
        let head = String(decoding: file.bytes.prefix(1_500), as: UTF8.self).lowercased()
        return head.pieces("\n").prefix { $0.hasPrefix("#") }.contains {
          $0.holds("development sandbox") || $0.holds("development only")
        }
      }
  }

  /// `apps/local/shop`, where `clusters/local` is one of several clusters.
  private func isForOtherCluster(_ folder: String) -> Bool {
    let parent = TreePath.parent(folder)
    let name = TreePath.lastPart(parent)
    let clusters = TreePath.parent(TreePath.parent(parent)) + "/clusters"
    return EnvironmentRank(name) > .unknown && tree.hasFolder("\(clusters)/\(name)")
      && tree.folders(in: clusters).contains { EnvironmentRank(TreePath.lastPart($0)) <= .unknown }
  }

  /// Leaves out the kustomizations for a namespace such as `shop-e2e`, if there are others.
  func withoutTests(_ roots: [BuiltRoot]) -> [BuiltRoot] {
    func isForTests(_ built: BuiltRoot) -> Bool {
      let namespaces = built.root.objects.map(\.namespace).filter { !$0.isEmpty }
      return !namespaces.isEmpty && namespaces.allSatisfy { $0.lastPiece("-") == "e2e" }
    }
    if roots.allSatisfy(isForTests) { return roots }
    for _ in roots.filter(isForTests) { notes.setAside["e2e", default: 0] += 1 }
    return roots.filter { !isForTests($0) }
  }

  /// `operator-sdk generate bundle` reads kustomizations with a ClusterServiceVersion; what users
  /// install is what stands beside it, such as `config/default`.
  func withoutBundles(_ roots: [BuiltRoot]) -> [BuiltRoot] {
    func isBundle(_ root: BuiltRoot) -> Bool {
      root.root.objects.contains { $0.kind == "ClusterServiceVersion" }
        // The SDK writes that object only with the first bundle.
        || root.root.title.hasSuffix("config/manifests")
          && root.folders.contains { $0.hasSuffix("/config/samples") }
    }
    let kept = roots.filter { !isBundle($0) }
    if kept.count == roots.count { return roots }
    // Where nothing else has workloads, the bundle is made of what users install.
    let hasWorkloads = kept.contains { root in
      root.root.objects.contains { ["Deployment", "StatefulSet", "DaemonSet"].contains($0.kind) }
    }
    if hasWorkloads {
      let known = Set(kept.flatMap { $0.root.objects.map { "\($0.kind)/\($0.name)" } })
      // A bundle with a Deployment of its own is not a copy of the others.
      let own = roots.filter { built in
        built.root.objects.contains {
          $0.kind == "Deployment" && !known.contains("Deployment/\($0.name)")
        }
      }
      if judgesAll { return kept + own }
      notes.forgotten += own.map(\.root.title)
      return kept
    }
    let folders = Set(roots.filter(isBundle).flatMap(\.folders))
    let defaults = folders.filter { $0.hasSuffix("/config/default") }.sorted().compactMap {
      build($0)
    }
    return defaults.isEmpty ? roots : kept + defaults
  }

  /// Leaves out the bases that only files left out build on, as `base` beside `overlays/test`: alone they
  /// lack what these add.
  func withoutBases(
    _ kept: [(path: String, file: SourceFile)], of aside: [(path: String, folder: String)]
  ) -> (kept: [(path: String, file: SourceFile)], bases: [(path: String, folder: String)]) {
    var pending = aside.filter { ManifestSigns.isKustomization($0.path) }.map {
      (folder: TreePath.parent($0.path), reason: $0.folder)
    }
    if pending.isEmpty { return (kept, []) }
    var reasons: [String: String] = [:]
    while let (folder, reason) = pending.popLast() {
      for next in outline(of: folder)?.folders ?? [] where reasons[next] == nil {
        reasons[next] = reason
        pending.append((next, reason))
      }
    }
    let folders = kept.filter { Self.isKustomization($0.file) }.map { TreePath.parent($0.path) }
    let named = Set(folders.flatMap { outline(of: $0)?.folders ?? [] })
    let bases = Set(
      folders.filter { folder in
        reasons[folder] != nil && !named.contains(folder) && Self.isBase(folder)
      })
    if bases.isEmpty { return (kept, []) }
    func base(of path: String) -> String? {
      var folder = TreePath.parent(path)
      while folder != "/", !bases.contains(folder) { folder = TreePath.parent(folder) }
      return folder == "/" ? nil : folder
    }
    let rest = kept.filter { base(of: $0.path) == nil }
    // The patches of components run nothing without a base.
    let runsOthers = rest.contains {
      Manifests.mayRun($0.file) && outline(of: TreePath.parent($0.path))?.isComponent != true
    }
    guard runsOthers else { return (kept, []) }
    let left = kept.compactMap { path, file in
      base(of: path).flatMap { reasons[$0] }.map { (path: path, folder: $0) }
    }
    return (rest, left)
  }

  /// Whether the kustomization above its folder names a file that no build has read: in a list item that
  /// is commented out, or anywhere if the folder is one of patches.
  func isCommentedOutAbove(_ path: String) -> Bool {
    let folder = TreePath.parent(path)
    let name = "\(TreePath.lastPart(folder))/\(TreePath.lastPart(path))"
    guard !tree.used.contains(path), let file = tree.kustomization(in: TreePath.parent(folder)),
      file.bytes.firstRange(of: Array(name.utf8)) != nil
    else { return false }
    return folder.hasSuffix("/patches")
      || ["# - ", "#- ", "# - ./", "#- ./", "#  - ", "#   - ", "# - path: ", "#- path: "].contains {
        file.bytes.firstRange(of: Array("\($0)\(name)".utf8)) != nil
      } && !instructions.apply(name)
  }

  /// `prod/eu` of `overlays/prod/eu`, else the last part of the path.
  static func nameOfOverlay(_ folder: String) -> String {
    folder.holds("/overlays/")
      ? String(folder.pieces(around: "/overlays/").last ?? "") : TreePath.lastPart(folder)
  }

  /// Whether a folder is there to be built on, by its name or that of the folder above.
  private static func isBase(_ folder: String) -> Bool {
    let names = [TreePath.lastPart(folder), TreePath.lastPart(TreePath.parent(folder))]
    return names.contains { ["base", "bases", "common"].contains($0) }
  }
}
