import Flags
import Inventory

extension Etcd {
  static let compactedHistory = Rule(
    "etcd/compacted-history",
    title: "The etcd history is compacted",
    problem: "etcd history is never compacted",
    severity: .high,
    why: """
      etcd keeps every revision until it is compacted; without compaction the database grows until \
      etcd rejects all writes. By default the API servers compact it every five minutes.
      """,
    fix: Fix(
      """
      Remove --etcd-compaction-interval=0 from the API servers, or set \
      --auto-compaction-retention=8h on every etcd member.
      """,
      .set("auto-compaction-retention", to: "8h")),
    needs: [.etcd, .apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379
      etcd-1$ etcd --name=etcd-1
      # fails
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379 ↓--etcd-compaction-interval=0
      etcd-1$ etcd --name=etcd-1
      """,
    further: """
      # not assessed: a patch is missing
      -- talconfig.yaml --
      clusterName: a
      endpoint: https://10.0.0.10:6443
      nodes: [{hostname: cp-1, ipAddress: 10.0.0.11, controlPlane: true}]
      patches: ["@./private.yaml"]
      # passes
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379 --etcd-compaction-interval=0
      etcd-1$ etcd --name=etcd-1 --auto-compaction-retention=8
      # fails
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379 ↓--etcd-compaction-interval=0s
      etcd-1$ etcd --name=etcd-1 --auto-compaction-retention=0h
      """,
    judging: \.mainEtcd
  ) { etcd, cluster in
    let intervals = cluster.apiServers.map { $0["etcd-compaction-interval"] }
    // What is not in the input may set it.
    if !intervals.isEmpty, cluster.apiServers.allSatisfy(\.lacksConfigFile),
      !intervals.contains(where: \.isSet)
    {
      return .notAssessed(missing: .other("all flags of kube-apiserver"))
    }
    if intervals.contains(where: { $0.isSet && $0.isUnknown }) {
      return .notAssessed(missing: .finalValues)
    }
    guard let first = intervals.first, intervals.allSatisfy({ $0.isSet && $0.seconds == 0 })
    else { return .passes }
    let processes = etcd.members.compactMap(\.component).filter {
      !$0.isHiddenByManager && !$0.lacksConfigFile
    }
    if processes.isEmpty { return unseen }
    let compacts = processes.contains { process in
      let text = process["auto-compaction-retention"].value ?? "0"
      // A plain number means hours, or revisions in the mode "revision".
      return GoValue.int(text).map { $0 > 0 } ?? (GoValue.seconds(text).map { $0 > 0 } ?? false)
    }
    if compacts { return .passes }
    return .fails(
      "is never compacted: the API servers do not request it, and auto-compaction is off",
      at: first.location)
  }
}

extension Cluster {
  /// The etcd cluster that stores everything except events, as a list of one or none.
  fileprivate var mainEtcd: [EtcdCluster] { etcdClusters.filter { $0.name == "main" } }
}
