import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let redundantCeph = Rule(
    "storage/redundant-ceph",
    title: "Ceph has three monitors, and its pools have more than one copy",
    problem: "Ceph cannot tolerate a node failure",
    severity: .high,
    why: """
      Ceph serves requests only while a majority of its monitors is up. With only one or two \
      monitors, losing one makes every volume unavailable. A pool with one copy loses data if any \
      of its disks fails.
      """,
    fix: """
      Each monitor needs a node of its own, so make sure that there are three. Then set mon.count to 3.
      """,
    traits: [.availability],
    examples: """
      # passes
      {apiVersion: ceph.rook.io/v1, kind: CephCluster, metadata: {name: a}, spec: {mon: {count: 3}}}
      # fails
      {apiVersion: ceph.rook.io/v1, kind: CephCluster, metadata: {name: a}, spec: {mon: {count: ↓2}}}
      # fails, mitigated: the settings say that it is meant
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: {name: a}
      spec: {replicated: {size: ↓1, requireSafeReplicaSize: false}}
      # fails, mitigated
      apiVersion: ceph.rook.io/v1
      kind: CephBlockPool
      metadata: {name: pool}
      spec: {failureDomain: ↓osd, replicated: {size: 3}}
      """,
    further: """
      # not applicable: the monitors run elsewhere
      apiVersion: ceph.rook.io/v1
      kind: CephCluster
      metadata: {name: a}
      spec: {external: {enable: true}, mon: {count: 1}}
      # passes
      {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: a}, spec: {replicated: {size: 3}}}
      # fails
      {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: a}, spec: {replicated: {size: ↓1}}}
      # fails
      apiVersion: ceph.rook.io/v1
      kind: CephFilesystem
      metadata: {name: a}
      spec: {metadataPool: {replicated: {size: 3}}, dataPools: [{replicated: {size: ↓1}}]}
      # fails
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ceph}
      spec:
        chart: {spec: {chart: rook-ceph-cluster}}
        values: {cephClusterSpec: {mon: {count: ↓1}}}
      """,
    judging: cephObjects
  ) { part, cluster in
    let spec = part.spec
    if part.isCluster {
      // Rook takes 0 for its default, which is 3.
      guard spec["external"]["enable"]?.bool != true, let count = spec["mon"]["count"],
        let monitors = count.int, monitors > 0
      else { return .notApplicable }
      if monitors > 2 { return .passes }
      let isForOneNode = monitors == 1 && spec["mon"]["allowMultiplePerNode"]?.bool == true
      return .fails("has only \(counted(monitors, "monitor"))", at: count.location)
        .mitigated(
          by: cluster.limitOfOneNode ?? (isForOneNode ? "it is configured for a single node" : nil)
        )
    }
    let pools: [Node?] = [spec, spec["metadataPool"], spec["dataPool"]] + spec["dataPools"].items
    let sizes = pools.compactMap { $0["replicated"]["size"] }
    guard let single = sizes.first(where: { $0.int == 1 }) else {
      guard
        let domain = pools.compactMap({ $0["failureDomain"] }).first(where: { $0.text == "osd" })
      else { return sizes.isEmpty ? .notApplicable : .passes }
      if cluster.limitOfOneNode != nil { return .notApplicable }
      return .fails(
        "may keep all copies or chunks of its data on one host (failureDomain: osd)",
        at: domain.location,
        fix: """
          If you have at least as many hosts as copies, set failureDomain: host. Also set \
          enableCrushUpdates: true, or Rook keeps the old rule. Ceph then moves the data. Check \
          with ceph osd pool get POOL crush_rule. An erasure-coded pool needs a host for each \
          chunk, and has to be replaced.
          """
      ).mitigated(by: "it survives the loss of a disk")
    }
    let isChosen = pools.map { $0["replicated"] }.allSatisfy {
      $0["size"]?.int != 1 || $0["requireSafeReplicaSize"]?.bool == false
    }
    return .fails("keeps only one copy of its data", at: single.location, fix: fixForPools)
      .mitigated(
        by: isChosen ? "requireSafeReplicaSize: false accepts the risk" : cluster.limitOfOneNode)
  }

  private static let fixForPools: Fix = """
    Set replicated.size to 3. First check that there are three failure domains with OSDs, and room for \
    three times the data. If the data is temporary, or its applications replicate it, waive the finding.
    """

  /// A resource of Rook, or the values of the chart rook-ceph-cluster that make one.
  struct CephPart: ObjectSubject {
    let object: Object
    let spec: Node?
    let isCluster: Bool
  }

  static func cephObjects(_ cluster: Cluster) -> [CephPart] {
    let objects = ["CephCluster", "CephBlockPool", "CephFilesystem", "CephObjectStore"].flatMap {
      cluster.objects($0, group: "ceph.rook.io")
    }
    var parts = objects.map {
      CephPart(object: $0, spec: $0.spec, isCluster: $0.kind == "CephCluster")
    }
    // With several documents, a later one may change any part.
    for release in cluster.releases(ofChart: "rook-ceph-cluster")
    where release.showsAllValues && release.documents.count == 1 && !release.object.isFromCluster {
      let values = release.values
      parts.append(
        CephPart(object: release.object, spec: values["cephClusterSpec"].node, isCluster: true))
      parts += ["cephBlockPools", "cephFileSystems", "cephObjectStores"].flatMap {
        values[$0].items
      }.map {
        CephPart(object: release.object, spec: $0["spec"].node, isCluster: false)
      }
    }
    return parts
  }
}
