import Kubernetes
import Kustomize
import Text
import YAML

// What the place of a start says about it.
extension GitOps {
  /// Whether a start deploys nothing but what is beside it, deep in the repository, as the object of Flux
  /// for one application does. Another cluster begins higher up.
  func isOfApplication(_ key: String, _ step: Step) -> Bool {
    let top = tops.first { key.hasPrefix($0 + "/") } ?? ""
    let folder = TreePath.parent(key).dropFirst(top.count).pieces("/")
    guard folder.count > 2, step.files.allSatisfy(GitOpsObject.areOfFlux) else { return false }
    let below = "/" + folder.joined(separator: "/")
    return step.next.allSatisfy { $0.contains(below + "/") || $0.contains(below + "|") }
  }

  /// Whether a start lies in the folder that it deploys, and no kustomization above could have listed it:
  /// only people can apply it.
  func isInOwnPath(_ key: String, _ step: Step) -> Bool {
    let folder = key.hasSuffix("|") ? String(key.dropLast()) : TreePath.parent(key)
    return step.next.contains { $0.hasPrefix(folder + "|") }
      && kustomizedFolder(above: folder) == nil
  }

  /// Whether a kustomization in `parked/shop` has mistakes, and most of its objects still name a path such
  /// as `apps/shop/web` although `web` lies beside it.
  func hasMovedAway(_ key: String) -> Bool {
    guard let step = steps[key], !key.holds("/clusters/"),
      step.files.allSatisfy(GitOpsObject.areOfFlux)
    else { return false }
    let folder = String(key.dropLast())
    let paths = step.files.flatMap(GitOpsObject.read).compactMap { $0.object.spec["path"]?.text }
    let moved = paths.count { path in
      let parts = path.pieces(around: "/\(folder.lastPiece("/"))/")
      return parts.count == 2 && TreePath.join(folder, String(parts[1])).map(tree.hasFolder) == true
    }
    return moved * 2 > paths.count && !step.mistakes.isEmpty
      && !step.next.contains { $0.hasPrefix(folder + "/") }
  }

  /// Whether it has the object with which Flux begins. People may rename that of `flux bootstrap`.
  func beginsFlux(_ step: Step) -> Bool {
    step.files.contains(where: GitOpsObject.holdsSync)
      || step.taken.contains { $0.hasSuffix("/gotk-sync.yaml") }
      || step.objects.contains {
        $0.kind == "Kustomization" && $0.place.path.hasSuffix("/gotk-sync.yaml")
      }
  }

  /// Whether the GitOps objects in a file may deploy something else than their folders build.
  static func changesBuilds(_ file: SourceFile) -> Bool {
    let keys: [StaticString] = [
      "kustomize:", "helm:", "patches", "images:", "components:", "postBuild:",
    ]
    return keys.contains(where: file.bytes.holds)
  }

  /// Whether its objects cannot be applied as they are: their names have to be filled in, or they are
  /// patches.
  func isForm(_ step: Step) -> Bool {
    step.files.flatMap(GitOpsObject.read).contains {
      hasPlaceholder($0.object.name) || isPatch($0.object)
    }
  }

  /// Whether it is a Kustomization of Flux without a source, and a build has another of its name.
  private func isPatch(_ object: Object) -> Bool {
    guard object.kind == "Kustomization", object.spec["sourceRef"] == nil else { return false }
    for step in steps.values {
      for other in step.objects where other.kind == object.kind && other.name == object.name {
        if other.place.path != object.file.path { return true }
      }
    }
    return false
  }

  /// The nearest folder above a file with a kustomization, which could have listed it.
  func kustomizedFolder(above path: String) -> String? {
    if path.hasSuffix("|") { return nil }
    var folder = TreePath.parent(path)
    while tree.kustomization(in: folder) == nil {
      if folder == "/" { return nil }
      folder = TreePath.parent(folder)
    }
    return folder
  }

  /// The single Applications whose folder or file a list of several has commented out. What
  /// development leaves out may run in production, and what makes further Applications is how a cluster
  /// begins.
  func switchedOff(among keys: [String]) -> Set<String> {
    let folders = keys.filter { $0.hasSuffix("|") }
    let lists = folders.filter { steps[$0]?.next.count ?? 0 > 2 && rank(of: $0) <= .unknown }
    if lists.isEmpty { return [] }
    let commented = tree.commentedOut(in: Set(lists.map { String($0.dropLast()) }))
    if commented.isEmpty { return [] }
    let byHand = applied()
    return Set(
      keys.filter { key in
        let isFolder = key.hasSuffix("|")
        let path = isFolder ? String(key.dropLast()) : key
        return commented.contains(path) && !byHand.contains(isFolder ? path : TreePath.parent(key))
          && rank(of: key) != .production
          && steps[key]?.folders.count == (isFolder ? 1 : 0) && !makesOthers(key)
      })
  }

  /// `clusters/prod` for the files of Flux in it.
  func title(of step: Step, _ title: String, hasEnvironmentsAsClusters: Bool) -> String {
    let folders = step.next.compactMap { $0.pieces("|").first }
    guard let first = folders.first, title.isYAMLFile else { return title }
    // One ApplicationSet may deploy `overlays/dev` and then `overlays/prod`.
    let production = folders.first {
      $0.lastPiece("/").isCalledProduction
        && TreePath.parent(String($0)) == TreePath.parent(String(first))
    }
    // `envs/eu/sync.yaml` may deploy some operators first, and then its own folder.
    let own = folders.first { folder in
      tops.contains { folder == "\($0)/\(TreePath.parent(title))" }
    }
    let folder = production ?? own ?? first
    // Two clusters may deploy the same folder.
    if title.holds("clusters/"), !folder.holds("/clusters/") || folder.hasSuffix("/clusters/base"),
      step.files.allSatisfy(GitOpsObject.areOfFlux)
        || hasEnvironmentsAsClusters
    {
      return TreePath.parent(title)
    }
    return tops.first { folder.hasPrefix($0 + "/") }.map { String(folder.dropFirst($0.count + 1)) }
      ?? title
  }

  /// The name of the repository says nothing about a start.
  func rank(of key: String) -> EnvironmentRank {
    let top = tops.first { key.hasPrefix($0 + "/") } ?? ""
    return EnvironmentRank(String(key.dropFirst(top.count)))
  }

  /// Objects that lead to tests alone, beside production, are not how the repository is deployed.
  /// `leaves` are the overlays that they lead to, and `forgotten` the others.
  func deployOnlyTests(_ leaves: [String], besides forgotten: [String]) -> Bool {
    func ownRank(_ folder: String) -> EnvironmentRank { EnvironmentRank(TreePath.lastPart(folder)) }
    if forgotten.contains(where: { ownRank($0) == .production }) {
      return leaves.allSatisfy { ownRank($0) > .unknown }
    }
    // `environments/kind/data` beside `environments/prod/data`.
    let running = steps.filter {
      !$1.isByHand && $1.files.contains { $0.bytes.holds("containers:") }
    }
    .map { String($0.key.prefix { $0 != "|" }) }.filter { !tree.hasFile($0 + "/Chart.yaml") }
    return !(leaves + running).isEmpty && forgotten.contains { rank(of: $0) == .production }
      && (leaves + running).allSatisfy { rank(of: $0) == .development }
  }

  private func objects(of key: String) -> [Object] {
    (steps[key]?.files ?? []).flatMap(GitOpsObject.read).map(\.object)
  }

  /// Whether what a step deploys has further GitOps objects.
  private func makesOthers(_ key: String) -> Bool {
    (steps[key]?.next ?? []).compactMap { steps[$0] }.contains { step in
      !step.next.isEmpty || step.files.contains { $0.names(kind: "Application") }
    }
  }

  /// By the key of each start, the name of its cluster, or "" if it is for all. Empty unless most
  /// folders of a row have an Application that makes others, and two of these have the same name: an
  /// Argo CD has only one of a name, so each folder is for another.
  func homes(of keys: [String]) -> [String: String] {
    guard staysInOwnCluster else { return [:] }
    for (row, title) in repeatedRoots(among: keys).prefix(Environments.mostClusters) {
      let names = keys.map { folder(of: $0, in: row) }
      func folders(where isMeant: (String) -> Bool) -> Set<String> {
        Set(zip(keys, names).filter { !$1.isEmpty && isMeant($0) }.map(\.1))
      }
      let (all, whole) = (folders { _ in true }, folders(where: makesOthers))
      // Beside production, a cluster with another name would no longer decide the verdict.
      let ranks = all.map { EnvironmentRank($0) }
      guard whole.count * 2 > all.count, all.count <= Environments.mostClusters,
        !ranks.contains(.production), ranks.count(where: { $0 == .unknown }) > 1
      else { continue }
      // With a root of another name, `ci` may be a cluster or an add-on. A plain `common` is for all.
      let withRoot = folders { objects(of: $0).contains { $0.title == title } }
      if whole.subtracting(withRoot).contains(where: { EnvironmentRank($0) != .unknown }) {
        continue
      }
      let own = whole.union(withRoot)
      return Dictionary(zip(keys, names.map { own.contains($0) ? $0 : "" })) { first, _ in first }
    }
    return [:]
  }

  /// The titles of Applications that make others and stand alone in a file in several folders of a row,
  /// each with the folder above these.
  private func repeatedRoots(among keys: [String]) -> [(row: String, title: String)] {
    var folders: [[String]: Set<String>] = [:]
    for key in keys where !key.hasSuffix("|") && !key.holds("/clusters/") && makesOthers(key) {
      let all = objects(of: key)
      guard let first = all.first, first.kind == "Application", !hasPlaceholder(first.name),
        all.allSatisfy({ $0.title == first.title })
      else { continue }
      let folder = TreePath.parent(key)
      folders[[TreePath.parent(folder), first.title], default: []].insert(folder)
    }
    return folders.filter { $1.count > 1 }.map { (row: $0.key[0], title: $0.key[1]) }.sorted {
      $0 < $1
    }
  }

  /// The name of the folder of the row in which people apply a start; empty if there is none.
  private func folder(of key: String, in row: String) -> String {
    guard key.isInside(row), steps[key]?.isByHand == true else { return "" }
    let parts = key.dropFirst(row.count).pieces(atAnyOf: "/|")
    return parts.count > 1 || key.hasSuffix("|") ? String(parts.first ?? "") : ""
  }

  var staysInOwnCluster: Bool {
    steps.values.allSatisfy { [nil, GitOpsObject.ownCluster].contains($0.destination) }
  }

  /// The folders that are deployed as they are, if there is only one cluster that they can go to.
  var unchangedFolders: Set<String> {
    guard staysInOwnCluster, steps.allSatisfy({ !$1.isByHand || rank(of: $0) == .unknown })
    else { return [] }
    let deployed = steps.filter { !$1.isByHand }.compactMap { key, step -> String? in
      let folder = String(key.prefix { $0 != "|" })
      return step.files.contains { $0 === builds[folder]?.text } ? folder : nil
    }
    return Set(deployed)
  }
}

extension InputTree {
  /// The paths in the lines that the kustomizations of these folders have commented out:
  /// `# - ../shop/ks.yaml`.
  func commentedOut(in folders: Set<String>) -> Set<String> {
    var paths: Set<String> = []
    for folder in folders {
      guard let list = kustomization(in: folder), list.bytes.holds("#") else { continue }
      for line in String(decoding: list.bytes, as: UTF8.self).pieces("\n") {
        let words = line.pieces(atAnyOf: " #\r")
        let name = words.first == "-" ? words.dropFirst().first : words.count == 1 ? words[0] : nil
        guard line.drop(while: { $0 == " " }).hasPrefix("#"), let name,
          words.count > 1 || name.isYAMLFile, let path = TreePath.join(folder, String(name))
        else { continue }
        paths.insert(path)
      }
    }
    return paths
  }
}
