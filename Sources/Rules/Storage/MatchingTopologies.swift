import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let matchingTopologies = Rule(
    "storage/matching-topologies",
    title: "StorageClasses allow the zones in which their pods must run",
    problem: "StorageClass does not allow the pods' zones",
    severity: .high, urgency: .broken,
    why: """
      A pod can run only in its volume's zone. If allowedTopologies omits the zones that the pod's \
      nodes or spread constraints require, a pod with a new volume stays Pending.
      """,
    fix: """
      Add the missing zones to the StorageClass's allowedTopologies, if the storage system serves \
      them. Otherwise, change the pods' node selection or spread constraints. Existing \
      volumes stay in their zones.
      """,
    needs: [.manifests],
    examples: """
      -- Node w-1 --
      metadata.labels: {topology.kubernetes.io/zone: a}
      -- Node w-2 --
      metadata.labels: {topology.kubernetes.io/zone: b}
      -- StatefulSet --
      spec.replicas: 2
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]
      spec.template.spec.topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # passes, complete
      -- StorageClass fast --
      allowedTopologies:
      - matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [a, b]}]
      # fails, complete
      -- StorageClass fast --
      allowedTopologies:
      - matchLabelExpressions: [{key: ↓topology.kubernetes.io/zone, values: [a]}]
      """,
    further: """
      # fails, complete: no node is in this zone
      -- StorageClass fast --
      allowedTopologies:
      - matchLabelExpressions: [{key: ↓topology.kubernetes.io/zone, values: [c]}]
      # not assessed: there may be more nodes
      -- StorageClass fast --
      allowedTopologies:
      - matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [c]}]
      """,
    judging: \.placement.podGroups
  ) { group, cluster in
    guard let least = group.least, least > 0,
      let (item, key, allowed) = topology(of: group.workload, in: cluster), let label = key.text
    else { return .notApplicable }
    guard cluster.placement.knowsItsNodes else { return .notAssessed(missing: .nodes) }
    let placement = cluster.placement.current
    let values = placement.nodes(for: group).map { placement.nodes[$0].labels[label] }
    // A driver sets its own labels, which files with nodes may lack.
    if values.isEmpty || values.contains(nil) { return .notApplicable }
    let zones = Set(values.compactMap(\.self))
    let usable = zones.intersection(allowed)
    let start =
      "uses StorageClass \(item.name), which allows only \(allowed.sorted().firstNames)"
    if usable.isEmpty {
      return .fails("\(start), where the workload has no eligible nodes", at: key.location)
    }
    if usable == zones { return .passes }
    for limit in group.spreadLimits(placement) where limit.topologyKey == label {
      let each = if case .spreadConstraint(let skew) = limit.kind { min(skew, least) } else { 1 }
      let (most, overflow) = each.multipliedReportingOverflow(by: usable.count)
      if overflow || least <= most { continue }
      return .fails(
        "\(start): with its required spread, only \(most) of \(least) replicas can start",
        at: key.location,
        related: [Related("the spread constraint", at: limit.location)])
    }
    return .passes
  }

  /// The class of a StatefulSet's new volumes, the one label that limits them, and its allowed values.
  private static func topology(of workload: Workload, in cluster: Cluster) -> (
    Object, key: Node, Set<String>
  )? {
    for template in workload.spec["volumeClaimTemplates"].items {
      guard let name = template["spec"]["storageClassName"]?.text,
        let item = cluster.objects("StorageClass", named: name).first
      else { continue }
      let terms = item.node["allowedTopologies"].items.map { $0["matchLabelExpressions"].items }
      guard let key = terms.first?.first?["key"],
        terms.allSatisfy({ $0.count == 1 && $0[0]["key"]?.text == key.text && !$0[0].holdsUnknown })
      else { continue }
      // Volumes that exist may be older than the limit.
      let first = "\(template["metadata"]["name"]?.text ?? "")-\(workload.name)-0"
      if cluster.referenced("PersistentVolumeClaim", first, from: workload.object) != nil {
        continue
      }
      return (item, key, Set(terms.flatMap { $0[0]["values"].items.compactMap(\.text) }))
    }
    return nil
  }
}
