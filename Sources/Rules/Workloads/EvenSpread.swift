import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let evenSpread = Rule(
    "workloads/even-spread",
    title: "Topology spread constraints apply to the workload's own pods",
    problem: "Topology spread constraint does not work",
    severity: .medium,
    why: """
      A spread constraint does nothing if its labelSelector does not match the workload's pods. \
      With DoNotSchedule, pods cannot start if no node has the topologyKey label.
      """,
    fix: """
      Set topologyKey to kubernetes.io/hostname or topology.kubernetes.io/zone, and labelSelector \
      to the pod template's labels. The constraint then takes effect: with DoNotSchedule, pods can \
      stay Pending, so prefer ScheduleAnyway.
      """,
    aliases: ["pod-topology-spread-constraints"],
    needs: [.manifests],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # fails
      -- Deployment --
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          ↓matchLabels:
            app: shop
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.topologySpreadConstraints:
      - ↓topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
      # fails: the label of nodes is kubernetes.io/hostname
      -- Deployment --
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓topology.kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # fails: anti-affinity with a label that no node has keeps no pods apart
      -- Deployment --
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: ↓kubernetes.io/zone
        labelSelector: {matchLabels: {app: web}}
      # passes: people may label their nodes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/rack
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # not applicable: one replica cannot be spread
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.topologySpreadConstraints:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
      # not applicable
      -- Deployment --
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    for term in workload.template.spreadTerms {
      if let failure = unknownKey(of: term, in: cluster) { return failure }
    }
    for constraint in workload.template.spec["topologySpreadConstraints"].items {
      // The template's labels count too, because Flagger rewrites the selector.
      if fault(of: constraint, for: workload.podLabels) == nil { continue }
      if let failure = fault(of: constraint, for: workload.template.labels) { return failure }
    }
    if !cluster.keepsSeveral(workload) { return .notApplicable }
    return unusedPreferences(of: workload, in: cluster) ?? .passes
  }

  /// The scheduler scores only the nodes that have the keys of all ScheduleAnyway constraints
  /// (`requireAllTopologies` in `podtopologyspread/scoring.go`).
  private static func unusedPreferences(of workload: Workload, in cluster: Cluster) -> Verdict? {
    let terms = workload.template.spreadTerms
    guard terms.count > 1, terms.allSatisfy({ $0["whenUnsatisfiable"]?.text == "ScheduleAnyway" }),
      cluster.nodes.count > 1, cluster.unknownNodes == nil,
      let key = terms.compactMap({ $0["topologyKey"] }).first(where: { key in
        !key.isUnknown && cluster.nodes.allSatisfy { $0.labels[key.text ?? ""] == nil }
      })
    else { return nil }
    return .fails(
      "has topologyKey \(key.text ?? ""), which no node has, so the scheduler ignores all its constraints",
      at: key.location, fix: "Remove this constraint, or give every node the label.")
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    !workload.template.spreadTerms.isEmpty
  }

  /// The failure of a term whose topologyKey is a misspelt label of nodes.
  private static func unknownKey(of term: Node, in cluster: Cluster) -> Verdict? {
    guard let key = term["topologyKey"], let name = key.text,
      let meant = NodeLabels.meant(by: name),
      !cluster.nodes.contains(where: { $0.object.labels[name] != nil })
    else { return nil }
    let effect =
      term["whenUnsatisfiable"]?.text == "DoNotSchedule"
      ? "so its pods stay Pending" : "so its pods are not spread"
    return .fails(
      "has topologyKey \(name), which is not a label on any node, \(effect)", at: key.location,
      fix: "Set topologyKey to \(meant).")
  }

  private static func fault(of constraint: Node, for labels: Labels) -> Verdict? {
    guard let selector = LabelSelector(constraint["labelSelector"]) else {
      return .fails(
        "has a spread constraint without a labelSelector, so it selects no pods",
        at: constraint.location)
    }
    if selector.matches(labels) { return nil }
    return .fails(
      "has a spread constraint whose labelSelector does not match its own pods",
      at: selector.node.location
    ).relying(on: selector.values(comparedWith: labels))
  }
}
