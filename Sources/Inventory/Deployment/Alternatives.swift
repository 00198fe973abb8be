import Flags
import Kubernetes
import Kustomize
import Text
import YAML

/// Files of one folder that define the same workloads in different ways, such as `zookeeper-1-node.yaml`
/// and `zookeeper-3-nodes.yaml`: people apply one of them.
enum Alternatives {
  /// Removes the variants, and notes which they are.
  static func remove(from draft: inout Draft) {
    let variants = remove(from: &draft.objects)
    if variants.isEmpty { return }
    for (path, judged) in variants {
      draft.inputs.deployment.variants.append(path)
      draft.inputs.deployment.judgedInstead[path] = judged
    }
    draft.inputs.deployment.partlyJudged = Set(variants.map(\.path)).intersection(
      draft.objects.map(\.file.path))
  }

  /// Removes the objects of all but the one that is nearest to production, and returns the paths of the
  /// others, each with that of the one that counts.
  static func remove(from objects: inout [Object]) -> [(path: String, judged: String)] {
    struct Key: Hashable {
      let folder: Substring
      let workloads: Set<String>
    }
    let kinds = ["Deployment", "StatefulSet", "DaemonSet", "DeploymentConfig"]
    var workloads: [ObjectIdentifier: [Object]] = [:]
    var files: [SourceFile] = []
    for object in objects where object.file.origins == nil && kinds.contains(object.kind) {
      if object.metadata["uid"] != nil { continue }
      if workloads[ObjectIdentifier(object.file)] == nil { files.append(object.file) }
      workloads[ObjectIdentifier(object.file), default: []].append(object)
    }
    let groups = Dictionary(grouping: files) { file in
      let own = workloads[ObjectIdentifier(file)] ?? []
      // Somewhere in a row of releases, people begin to name the namespace.
      let usual = release(of: file) == nil ? "" : "default"
      return Key(
        folder: isSuperseded(file) ? file.path.folder.folder : file.path.folder,
        workloads: Set(own.map { "\($0.kind)/\($0.namespace ?? usual)/\($0.name)" }))
    }
    // `longhorn.yaml` comes before `longhorn-okd.yaml`.
    func rank(_ file: SourceFile) -> (Int, EnvironmentRank, Int, Int, String) {
      let replicas = (workloads[ObjectIdentifier(file)] ?? []).map {
        max(0, min($0.spec["replicas"]?.int ?? 1, 1_000))
      }.reduce(0, +)
      return (
        isSuperseded(file) ? 1 : 0, EnvironmentRank(TreePath.lastPart(file.path)), -replicas,
        file.path.utf8.count, file.path
      )
    }
    // By the file that is left out, the one that counts instead.
    var chosen: [ObjectIdentifier: ObjectIdentifier] = [:]
    var earlier: Set<ObjectIdentifier> = []
    var others: [(path: String, judged: String)] = []
    for files in groups.values where files.count > 1 {
      var sorted = files.sorted { rank($0) < rank($1) }
      let releases = sorted.compactMap(release)
      if releases.count == sorted.count, let newest = releases.max().flatMap(releases.firstIndex) {
        sorted.swapAt(0, newest)
        earlier.formUnion(sorted.dropFirst().map(ObjectIdentifier.init))
      }
      for file in sorted.dropFirst() {
        chosen[ObjectIdentifier(file)] = ObjectIdentifier(sorted[0])
        others.append((file.path, sorted[0].path))
      }
    }
    if others.isEmpty { return [] }
    func name(_ object: Object) -> String {
      "\(object.group)/\(object.kind)/\(object.namespace ?? "")/\(object.name)"
    }
    let wanted = Set(chosen.values)
    var names: [ObjectIdentifier: Set<String>] = [:]
    for object in objects where wanted.contains(ObjectIdentifier(object.file)) {
      names[ObjectIdentifier(object.file), default: []].insert(name(object))
    }
    // What only the other file has may run beside it, unless that is for older clusters, or an earlier release.
    objects.removeAll { object in
      guard let other = chosen[ObjectIdentifier(object.file)] else { return false }
      return isSuperseded(object.file) || earlier.contains(ObjectIdentifier(object.file))
        || names[other]?.contains(name(object)) == true
    }
    return others.sorted { $0.path < $1.path }
  }

  /// The version after which a file is called: `2.3.9.yaml`.
  private static func release(of file: SourceFile) -> Version? {
    let name = TreePath.lastPart(file.path).pieces(".").dropLast().joined(separator: ".")
    return Version(name).flatMap { $0.patch == nil ? nil : $0 }
  }

  /// Whether its folder, such as `pre-k8s-1.16`, holds copies of the files above it for older clusters.
  private static func isSuperseded(_ file: SourceFile) -> Bool {
    let name = file.path.folder.lastPiece("/")
    return ["pre-", "pre_", "before-"].contains(where: name.hasPrefix) && name.holds("1.")
  }
}
