import Kubernetes
import Kustomize
import Text
import YAML

// The object with which Flux begins may be made by Terraform, or stand in another repository.
extension GitOps {
  /// The paths of the plain manifests that such an object applies together with the objects of Flux:
  /// those in `clusters/NAME`, or in the top folder if even the source is defined elsewhere.
  func pathsOfUnseenSyncs(among files: [(path: String, file: SourceFile)]) -> Set<String> {
    let syncs: [String] = files.filter { GitOpsObject.holdsSync($0.file) }.map { $0.path }
    let sources = syncs.isEmpty ? Self.repositories(in: files.map(\.file)) : []
    var homes: Set<String> = []
    for (path, file) in files {
      guard let step = steps[path], !step.next.isEmpty, GitOpsObject.areOfFlux(in: file) else {
        continue
      }
      let folder = TreePath.parent(path)
      if TreePath.parent(folder).hasSuffix("/clusters") {
        if !syncs.contains(where: { $0.hasPrefix(folder + "/") }) { homes.insert(folder) }
      } else if syncs.isEmpty, Self.hasSource(file, besides: sources),
        let top = base(of: file, in: folder),
        let name = folder.dropFirst(top.count).pieces("/").first,
        // A folder that holds the target too would apply it twice.
        !step.next.contains(where: { $0.hasPrefix("\(top)/\(name)/") })
      {
        homes.insert("\(top)/\(name)")
      }
    }
    if homes.isEmpty { return [] }
    var paths: Set<String> = []
    for (path, file) in files where path.isYAMLFile {
      let above = TreePath.folders(above: path)
      // A kustomization says itself which files it takes.
      guard !homes.isDisjoint(with: above), above.allSatisfy({ tree.kustomization(in: $0) == nil }),
        !ignores.leavesOut(path), !file.bytes.holds(" uid: ")
      else { continue }
      paths.insert(path)
    }
    return paths
  }

  /// Whether a few applications have an object in their own folder, while nothing leads to nearly all
  /// kustomizations. Then the objects for these are in another repository.
  func deployOnlyAFew(
    _ starts: [String], reaching deployed: Set<String>, besides forgotten: [String]
  )
    -> Bool
  {
    forgotten.count >= 20 * max(1, deployed.count)
      && starts.allSatisfy { key in
        guard let step = steps[key], !step.next.isEmpty else { return true }
        let folder = key.hasSuffix("|") ? String(key.dropLast()) : TreePath.parent(key)
        return !key.holds("/clusters/") && !tops.contains(folder)
          && !step.files.contains(where: GitOpsObject.holdsSync)
          && step.next.allSatisfy { $0.hasPrefix(folder + "/") || $0.hasPrefix(folder + "|") }
      }
  }

  /// The files with objects of Flux in folders that stand for a cluster each: such a folder has a file for
  /// each of eight or more applications, no two of them with one base, and another folder deploys at
  /// least three of the same.
  func listsOfClusters(among starts: [String]) -> Set<String> {
    var targets: [String: Substring] = [:]
    var counts: [Substring: Int] = [:]
    // Those with a file for each cluster.
    var others: Set<String> = []
    var deployed: [String: Set<String>] = [:]
    var sizes: [String: Int] = [:]
    for path in starts where !path.hasSuffix("|") && !path.holds("/clusters/") {
      guard let step = steps[path], let file = step.files.first, GitOpsObject.areOfFlux(in: file),
        let target = step.next.first?.prefix(while: { $0 != "|" })
      else { continue }
      let folder = TreePath.parent(path)
      let built: Set<String> = steps[step.next.first ?? ""]?.folders ?? []
      let own = built.union([String(target)])
      if file.bytes.holds("kubeConfig:") || !own.isDisjoint(with: deployed[folder, default: []]) {
        others.insert(folder)
      }
      deployed[folder, default: []].formUnion(own)
      sizes[folder, default: 0] += 1
      targets[path] = target
      counts[target, default: 0] += 1
    }
    var shared: [String: Int] = [:]
    for (path, target) in targets where counts[target] != 1 {
      shared[TreePath.parent(path), default: 0] += 1
    }
    let lists = Set(shared.filter { $0.value >= 3 && sizes[$0.key, default: 0] >= 8 }.keys)
      .subtracting(others)
    let listed = lists.count < 2 ? [] : targets.keys.filter { lists.contains(TreePath.parent($0)) }
    return Set(listed + inFoldersOfFlux(among: starts))
  }

  /// The files in `clusters/NAME/flux`, if there are several and none is the sync of Flux itself: one
  /// that is not in the input applies the whole folder.
  private func inFoldersOfFlux(among starts: [String]) -> [String] {
    let files = starts.filter {
      let parts = $0.pieces("/").suffix(4)
      return !$0.hasSuffix("|") && parts.first == "clusters" && parts.dropFirst(2).first == "flux"
    }
    return Dictionary(grouping: files, by: TreePath.parent).values.filter { paths in
      paths.count > 3
        && !paths.flatMap { steps[$0]?.files ?? [] }.contains(where: GitOpsObject.holdsSync)
    }.flatMap(\.self)
  }

  /// The folder above a file from which the paths of its objects start. Without `.git`, the first of
  /// the tops is only the working directory.
  private func base(of file: SourceFile, in folder: String) -> String? {
    let above = tops.filter { folder.hasPrefix($0 + "/") }
    let paths = GitOpsObject.read(file).flatMap(\.paths)
    let start = above.first { top in paths.contains { !folders($0, below: [top]).isEmpty } }
    return start ?? above.first
  }

  /// The names of the GitRepository objects.
  static func repositories(in files: [SourceFile]) -> Set<String> {
    let documents = files.filter { $0.names(kind: "GitRepository") }
      .flatMap { Stream(reading: $0).documents }
    return Set(
      documents.filter { $0["kind"]?.text == "GitRepository" }
        .compactMap { $0["metadata"]["name"]?.text })
  }

  /// Whether an object takes its folder from a repository that is defined elsewhere, and not by
  /// `flux bootstrap`.
  static func hasSource(_ file: SourceFile, besides defined: Set<String>) -> Bool {
    GitOpsObject.read(file).contains { found in
      let source = found.object.spec["sourceRef"]
      guard let name = source["name"]?.string else { return false }
      return name != "flux-system" && !defined.contains(name) && !found.isElsewhere
    }
  }
}
