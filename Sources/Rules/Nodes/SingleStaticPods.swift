import Inventory
import Kubernetes
import Text

extension Nodes {
  static let singleStaticPods = Rule(
    "nodes/single-static-pods",
    title: "Each static pod has one manifest",
    problem: "Second manifest for a static pod",
    severity: .high, urgency: .broken,
    why: """
      The kubelet reads every file in its manifests directory except dotfiles, regardless of \
      extension. A backup that defines the same pod can take precedence, so changes and upgrades \
      have no effect.
      """,
    fix: """
      Compare the two files, and move the backup out of the directory. The pod may restart with \
      the settings of the other file, so do this on one host at a time.
      """,
    examples: """
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - command: [etcd, --name=a]
      # passes
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml.bak --
      apiVersion: v1
      kind: Pod
      metadata: {name: ↓etcd}
      spec:
        containers:
        - command: [etcd, --name=a]
      """,
    judging: \.staticManifests
  ) { manifest, _ in
    guard let copy = manifest.copy else { return .passes }
    return .fails(
      "is defined in \(manifest.object.file.path.lastPiece("/")) and in \(copy.file.path.lastPiece("/"))",
      at: copy.location, related: [Related("the other manifest", at: manifest.location)])
  }
}

/// A static pod, and another file beside it with a pod of the same name.
private struct StaticManifest: ObjectSubject {
  let object: Object
  let copy: Object?
}

extension Cluster {
  fileprivate var staticManifests: [StaticManifest] {
    let pods = objects("Pod", group: "").filter {
      $0.folder.hasSuffix("etc/kubernetes/manifests") && !$0.file.path.lastPiece("/").hasPrefix(".")
    }
    let groups = Dictionary(grouping: pods) { "\($0.folder) \($0.title)" }
    return groups.keys.sorted().compactMap { key in
      let same = groups[key] ?? []
      return same.min { $0.file.path.utf8.count < $1.file.path.utf8.count }.map { first in
        StaticManifest(object: first, copy: same.first { $0.file !== first.file })
      }
    }
  }
}
