import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let uniquePodRanges = Rule(
    "nodes/unique-pod-ranges",
    title: "Every node has its own pod CIDR",
    problem: "Nodes share a pod CIDR",
    severity: .high, urgency: .broken,
    why: """
      Network plugins that use podCIDR give the same addresses to pods on both nodes, and route \
      the range to only one of them.
      """,
    fix: """
      Drain one of the nodes, and delete its Node object. Prefer a worker: k3s and RKE2 remove the \
      etcd member of a deleted server. Restart the active controller manager, or it may reassign \
      the shared range. Then reboot the node, and restore its labels and taints. podCIDR cannot be \
      changed in place.
      """,
    needs: [.nodes],
    examples: """
      -- Node w-0 --
      spec.podCIDR: 10.244.1.0/24
      # fails
      -- Node --
      spec.podCIDR: ↓10.244.1.0/24
      # passes
      -- Node --
      spec.podCIDR: 10.244.2.0/24
      """,
    judging: rangedNodes
  ) { subject, _ in
    guard let twin = subject.twin else { return .passes }
    return .fails(
      "has the same podCIDR as \(twin.name): \(subject.object.spec["podCIDR"]?.text ?? "")",
      at: subject.object.spec["podCIDR"]?.location,
      related: [Related("the other node", at: twin.location)])
  }

  private static func rangedNodes(_ cluster: Cluster) -> [RangedNode] {
    // Nodes in different files may be of different clusters.
    var first: [String: Object] = [:]
    return cluster.nodes.map(\.object).compactMap { node in
      guard let range = node.spec["podCIDR"]?.text.flatMap({ CIDR($0) }) else { return nil }
      let key = "\(range) \(cluster.isWhole ? "" : node.file.path)"
      let other = first[key] ?? node
      first[key] = other
      return RangedNode(object: node, twin: other.name == node.name ? nil : other)
    }
  }
}

/// A node with a range of pod addresses, and the node before it that has the same one.
private struct RangedNode: ObjectSubject {
  let object: Object
  let twin: Object?
}
