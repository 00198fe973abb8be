import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let matchingPeers = Rule(
    "network/matching-peers",
    title: "NetworkPolicy peers match existing namespaces and pods",
    problem: "NetworkPolicy peer matches nothing",
    severity: .low,
    why: """
      A peer that matches no pod or namespace allows no traffic, so the intended clients are \
      blocked. Often the namespace does not have the label, or podSelector and namespaceSelector \
      are two list items instead of one.
      """,
    fix: """
      Copy the labels from the peer's pod template. Select namespaces by the label \
      kubernetes.io/metadata.name, which every namespace has. To select pods in other namespaces, \
      put podSelector and namespaceSelector into the same list item.
      """,
    aliases: [
      "dangling-networkpolicypeer-podselector", "POP-1201", "POP-1202", "POP-1208", "NET023",
    ],
    needs: [.manifests],
    examples: """
      -- Deployment --
      -- Namespace --
      # passes, complete
      -- Namespace --
      metadata.labels.team: shop
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - namespaceSelector: {matchLabels: {team: shop}}
      # fails, complete
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - namespaceSelector: ↓{matchLabels: {name: shop}}
      """,
    further: """
      # passes, complete
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
          podSelector: {matchLabels: {app: web}}
      # passes, complete
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - podSelector: {matchExpressions: [{key: app, operator: Exists}]}
      # fails, complete
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - podSelector: ↓{matchLabels: {app: wbe}}
      # fails: the controller is in another namespace
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: edge}
      spec: {chart: {spec: {chart: traefik, sourceRef: {kind: HelmRepository, name: charts}}}}
      -- NetworkPolicy --
      spec.ingress:
      - from:
        - podSelector: ↓{matchLabels: {app.kubernetes.io/name: traefik}}
      # not assessed: the values move the controller
      -- traefik.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: traefik, namespace: edge}
      spec: {chart: {spec: {chart: traefik}}, values: {namespaceOverride: shop}}
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {matchLabels: {app.kubernetes.io/name: traefik}}}]}]
      # fails, complete: two list items instead of one
      -- Namespace --
      metadata.labels.team: shop
      -- NetworkPolicy bank/db --
      spec.ingress:
      - from:
        - namespaceSelector: {matchLabels: {team: shop}}
        - podSelector: ↓{matchLabels: {app: web}}
      """,
    judging: \.traffic.networkPolicies
  ) { policy, cluster in
    for (field, list) in [("ingress", "from"), ("egress", "to")] {
      for rule in policy.spec[field].items {
        let peers = rule[list].items
        for peer in peers {
          let failure: Verdict? =
            cluster.isWhole
            ? dangling(peer, beside: peers, of: policy, in: cluster)
            : misspeltPeer(peer, of: policy, in: cluster)
              ?? distantController(peer, of: policy, in: cluster)
          if let failure { return failure }
        }
      }
    }
    return cluster.isWhole ? .passes : .notAssessed(missing: .wholeCluster)
  }

  /// The pods may be outside the input, unless those beside the policy match but for one letter.
  private static func misspeltPeer(_ peer: Node, of policy: Object, in cluster: Cluster) -> Verdict?
  {
    guard peer["namespaceSelector"].given == nil, let pods = LabelSelector(peer["podSelector"])
    else { return nil }
    let labels = Labels(pods.node["matchLabels"])
    guard !labels.isEmpty, cluster.workloads(selectedBy: labels, of: policy).isEmpty,
      !cluster.mayMakePods(labelled: labels.pairs), let meant = cluster.misspelt(labels, of: policy)
    else { return nil }
    let wrong = labels.pairs.filter { meant.template.labels[$0.key] != $0.value }
    guard wrong.count == 1, let pair = wrong.first, let own = meant.template.labels[pair.key],
      Likeness.isSlip(own, pair.value)
    else { return nil }
    return .fails(
      "has a peer with \(pair.key)=\(pair.value), which matches no pods; did you mean \(own)?",
      at: pods.node.location, related: [Related("the similar pods", at: meant.location)]
    ).missing(labels: pods.node)
  }

  /// Without a namespaceSelector, a peer selects only pods in the namespace of the policy. These charts
  /// label their pods with their own name.
  private static func distantController(_ peer: Node, of policy: Object, in cluster: Cluster)
    -> Verdict?
  {
    guard peer["namespaceSelector"].given == nil, let pods = LabelSelector(peer["podSelector"]),
      let chart = pods.requiredLabel("app.kubernetes.io/name"),
      ["traefik", "ingress-nginx"].contains(chart),
      let home = cluster.releases(ofChart: chart).first?.targetNamespace,
      let own = policy.namespace, own != "kube-system", !hasPlaceholder(own + home),
      cluster.releases(into: own).isEmpty, cluster.workloads(selectedBy: pods, of: policy).isEmpty,
      cluster.releases(ofChart: chart).allSatisfy({
        $0.values["namespaceOverride"].text ?? "" == ""
      }),
      !cluster.mayBeKustomizedLater(policy)
    else { return nil }
    return .fails(
      "has a peer that selects \(chart) in \(own), but it runs in \(home)", at: pods.node.location)
  }

  private static func dangling(
    _ peer: Node, beside peers: [Node], of policy: Object, in cluster: Cluster
  ) -> Verdict? {
    let pods = LabelSelector(peer["podSelector"])
    if let spaces = LabelSelector(peer["namespaceSelector"]) {
      let known = cluster.traffic.namespaceNames(spaces)
      if known.isEmpty {
        return .fails("has a peer that matches no namespace", at: spaces.node.location).missing(
          labels: spaces.node)
      }
      guard let pods, !pods.isEmpty else { return nil }
      let exists = cluster.traffic.workloads(matching: pods).contains {
        $0.namespace.map(known.contains) ?? true
      }
      return exists
        ? nil
        : .fails("has a peer that matches no pods in its namespaces", at: pods.node.location)
          .missing(labels: pods.node)
    }
    guard let pods, !pods.isEmpty,
      cluster.workloads(selectedBy: pods, of: policy).isEmpty
    else { return nil }
    // The pods may exist in the namespaces that the next list item selects.
    let spaces = peers.compactMap { other in
      other["podSelector"].given == nil ? LabelSelector(other["namespaceSelector"]) : nil
    }
    let beside = Set(spaces.flatMap { cluster.traffic.namespaceNames($0) })
    let isSplit = cluster.traffic.workloads(matching: pods).contains {
      $0.namespace.map(beside.contains) ?? false
    }
    let found = "has a peer that matches no pods in \(policy.namespace ?? "its namespace")"
    return .fails(
      isSplit ? "\(found): podSelector and namespaceSelector are separate list items" : found,
      at: pods.node.location
    ).missing(labels: pods.node)
  }
}
