import Inventory
import Kubernetes
import Text

extension HA {
  static let evictionsContinue = Rule(
    "ha/evictions-continue",
    title: "Pods of a failed rack or host are replaced",
    problem: "Failure of a rack or host stops evictions",
    severity: .medium,
    why: """
      If at least 3 nodes and 55% of a zone (but not the whole zone) fail at once, the node \
      controller assumes a network fault. In a zone with up to 50 nodes, it then replaces no pods \
      at all. Nodes without zone labels count as one zone.
      """,
    fix: """
      Label the nodes with topology.kubernetes.io/zone so that each rack or host is its own zone: \
      pods are replaced when a whole zone fails. Volumes and spread constraints use the same \
      label, so do this only if the nodes have no zone labels yet.
      """,
    needs: [.nodes],
    examples: """
      # fails
      -- Node w-{1..5} --
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - {kind: rack, name: ↓r1, members: [w-1, w-2, w-3]}
      # passes: two nodes are too few
      -- Node w-{1..5} --
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - {kind: rack, name: r1, members: [w-1, w-2]}
      """,
    further: """
      # passes: the rack is a whole zone
      -- Node w-{1..3} --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-{4..5} --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- topology.yaml --
      apiVersion: kready/v1
      kind: Topology
      domains:
      - {kind: rack, name: r1, members: [w-1, w-2, w-3]}
      # not applicable: nothing says which nodes fail together
      -- Node w-{1..5} --
      """,
    judging: \.sharedParts
  ) { part, cluster in
    let nodes = cluster.nodes.filter { part.domain.members.contains($0.name) }
    if cluster.placement.keepsEvicting(without: nodes) { return .passes }
    return .fails(
      "has \(nodes.count) of \(cluster.nodes.count) nodes: if it fails, their pods are not replaced"
    )
  }
}

/// Nodes that fail together.
private struct SharedPart: Subject {
  let domain: FailureDomain

  var title: String { "\(domain.kind) \(domain.name)" }
  var location: Location { domain.location }
}

extension Cluster {
  fileprivate var sharedParts: [SharedPart] {
    nodes.isEmpty ? [] : placement.failureDomains.map { SharedPart(domain: $0) }
  }
}
