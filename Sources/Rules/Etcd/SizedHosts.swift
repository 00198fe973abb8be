import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let sizedHosts = Rule(
    "etcd/sized-hosts",
    title: "etcd hosts have enough memory and disk space",
    problem: "etcd host is too small",
    severity: .medium,
    why: """
      On a host with less than 2 GB of memory, the kernel can kill etcd under load. A disk smaller \
      than 8 GB fills up after a few snapshots.
      """,
    fix: """
      Use hosts with 8 GB of memory and 20 GB of fast disk space (see the hardware recommendations \
      at https://etcd.io/docs). Replace one host at a time.
      """,
    needs: [.etcd, .nodes],
    examples: """
      etcd-1$ etcd --name=etcd-1 --initial-cluster=etcd-1=https://etcd-1:2380
      # passes
      -- Node etcd-1 --
      status.capacity: {memory: 7825924Ki, ephemeral-storage: 20145724Ki}
      # fails
      -- Node etcd-1 --
      status.capacity: {memory: ↓1014756Ki, ephemeral-storage: 20145724Ki}
      """,
    further: """
      # fails
      -- Node etcd-1 --
      status.capacity: {memory: 8Gi, ephemeral-storage: ↓5242880Ki}
      # passes: a machine with 2 GB shows a little less
      -- Node etcd-1 --
      status.capacity: {memory: 2014756Ki, ephemeral-storage: 9Gi}
      # not assessed: the capacity is not known
      -- Node etcd-1 --
      # not assessed: the Node is missing
      -- Node --
      """,
    judging: \.etcdHosts
  ) { host, _ in
    guard let node = host.node, let memory = node.capacity("memory") else {
      return .notAssessed(missing: .nodes)
    }
    let capacity = node.object.node["status"]["capacity"]
    if memory < minimumMemory {
      let text = capacity["memory"]?.text ?? ""
      return .fails(
        "has \(text) of memory, but etcd needs at least 2 GB", at: capacity["memory"]?.location)
    }
    guard let disk = node.capacity("ephemeral-storage") else { return .passes }
    if disk >= minimumDisk { return .passes }
    return .fails(
      "has \(capacity["ephemeral-storage"]?.text ?? "") of disk, but etcd needs at least 8 GB",
      at: capacity["ephemeral-storage"]?.location)
  }

  /// 2 GB and 8 GB, less what the kernel and the file system use themselves.
  private static let minimumMemory = Quantity("1800M") ?? .zero
  private static let minimumDisk = Quantity("7500M") ?? .zero
}

/// A host that runs an etcd member.
struct EtcdHost: Subject {
  let title: String
  let node: ClusterNode?
  let location: Location

  var hostName: String? { title }
}

extension Cluster {
  /// The hosts of all members, each once.
  fileprivate var etcdHosts: [EtcdHost] {
    var seen: Set<String> = []
    return etcdClusters.flatMap(\.members).compactMap { member in
      guard let host = member.host, seen.insert(host).inserted else { return nil }
      return EtcdHost(title: host, node: placement.node(ofHost: host), location: member.location)
    }
  }
}
