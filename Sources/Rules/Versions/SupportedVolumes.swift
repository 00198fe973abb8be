import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let supportedVolumes = Rule(
    "versions/supported-volumes",
    title: "Volumes use plugins that Kubernetes still supports",
    problem: "Volume plugin was removed",
    severity: .high, urgency: .broken,
    why: """
      Pods that use a removed volume type are stuck in ContainerCreating. Kubernetes has removed \
      many in-tree volume plugins, and not all of them have a CSI driver that replaces them.
      """,
    fix: """
      Install the CSI driver for the storage, and create a new StorageClass for it. New pods \
      cannot mount the old volumes, so define CSI volumes for the same storage, or copy the data \
      outside Kubernetes. The fields of a StorageClass or PersistentVolume cannot be changed.
      """,
    examples: """
      # passes
      -- Pod --
      spec.volumes: [{name: a, emptyDir: {}}]
      # fails
      -- Pod --
      spec.volumes: [{name: a, ↓glusterfs: {endpoints: a, path: b}}]
      """,
    further: """
      # fails
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: \
      ↓kubernetes.io/rbd}
      # fails
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {↓cephfs: {monitors: \
      [a]}}}
      # passes: CSI migration redirects it to a driver
      -- PersistentVolume a --
      spec.awsElasticBlockStore.volumeID: a
      # passes
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.30.14}}
      -- Pod --
      spec.volumes: [{name: a, cephfs: {monitors: [a]}}]
      # not applicable
      -- ConfigMap a --
      """,
    judging: \.volumeHolders
  ) { object, cluster in
    let minor = cluster.servedMinor
    if object.kind == "StorageClass" {
      let provisioner = object.node["provisioner"]
      guard let text = provisioner?.text, text.hasPrefix("kubernetes.io/"),
        let end = Cluster.volumeEnds[String(text.dropFirst(14))], end <= minor
      else { return .passes }
      return .fails(
        "uses the provisioner \(text), which was removed in Kubernetes 1.\(end)",
        at: provisioner?.location)
    }
    let sources: [Node]
    if object.kind == "PersistentVolume" {
      sources = object.spec.map { [$0] } ?? []
    } else {
      sources = object.template?.volumes ?? []
    }
    var faults = Faults()
    for source in sources {
      for entry in source.entries where !entry.value.isNull {
        guard let end = Cluster.volumeEnds[entry.key], end <= minor else { continue }
        faults.add(
          Verdict.fails(
            "uses a volume of type \(entry.key), which was removed in Kubernetes 1.\(end)",
            at: entry.keyLocation,
            fix: entry.key == "gitRepo"
              ? Fix("Clone the repository into an emptyDir volume with an init container.") : nil),
          as: entry.key)
      }
    }
    return faults.verdict ?? .passes
  }
}

extension Cluster {
  fileprivate var volumeHolders: [Object] {
    objects("StorageClass", group: "storage.k8s.io") + objects("PersistentVolume", group: "")
      + workloads.map(\.object)
  }
}
