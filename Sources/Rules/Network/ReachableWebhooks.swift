import Inventory
import Kubernetes
import YAML

extension Network {
  static let reachableWebhooks = Rule(
    "network/reachable-webhooks",
    title: "NetworkPolicies allow the API server to call webhooks",
    problem: "NetworkPolicy blocks a webhook",
    severity: .high, urgency: .broken,
    why: """
      If the API server cannot reach a webhook, the call times out and the request is rejected or \
      admitted unchecked. The API server connects from a host address, which podSelector and \
      namespaceSelector do not match.
      """,
    fix: """
      Add an ingress rule for the webhook's port, and omit the from field to allow all sources. An \
      ipBlock for the control-plane hosts does not work with Cilium, an overlay network or \
      Konnectivity.
      """,
    examples: """
      -- Service --
      spec.ports: [{port: 443}]
      -- ValidatingWebhookConfiguration --
      webhooks:
      - name: ↓web.shop.example
        clientConfig: {service: {name: web, namespace: shop}}
      -- Deployment --
      # fails, complete
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}], ports: [{port: 443}]}]
      # fails, mitigated: the webhook fails open, the control plane is managed, or the input is not the whole cluster
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}], ports: [{port: 443}]}]
      # passes
      -- NetworkPolicy --
      spec.ingress: [{from: [{ipBlock: {cidr: 0.0.0.0/0}}], ports: [{port: 443}]}]
      # fails, mitigated
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}], ports: [{port: 443}]}]
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: db, namespace: shop}
      spec: {endpointSelector: {matchLabels: {app: db}}, ingress: [{fromEntities: [cluster]}]}
      """,
    further: """
      # not assessed: the source address depends on the network plugin
      -- NetworkPolicy --
      spec.ingress: [{from: [{ipBlock: {cidr: 10.0.1.0/24}}], ports: [{port: 443}]}]
      # passes
      -- NetworkPolicy --
      spec.ingress: [{ports: [{port: 443}]}]
      # passes: no policy
      # not assessed: the plugin's own policy may allow it
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}], ports: [{port: 443}]}]
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: web, namespace: shop}
      spec: {endpointSelector: {}, ingress: [{fromEntities: [kube-apiserver]}]}
      """,
    judging: \.traffic.admissionWebhooks
  ) { webhook, cluster in
    guard let service = cluster.traffic.service(of: webhook) else { return .notApplicable }
    let number = webhook.node["clientConfig"]["service"]["port"]?.int ?? 443
    guard let port = service.ports.first(where: { $0["port"]?.int == number }) else {
      return .notApplicable
    }
    let backends = cluster.workloads(of: service).filter { !$0.template.hostNetwork }
    var isSure = true
    for backend in backends {
      let reach = cluster.traffic.networkReach(of: backend)
      let isolating = reach.limits(.ingress)
      let target = cluster.traffic.target(of: port, in: backend)
      if cluster.traffic.mayBeIsolated(backend, .ingress) {
        return .notAssessed(missing: .wholeCluster)
      }
      if isolating.isEmpty { continue }
      let openings = reach.openings(.ingress).filter { $0.admitsOutside && $0.allows(target) }
      if !openings.isEmpty {
        isSure = isSure && openings.contains(where: \.admitsEveryAddress)
        continue
      }
      // On AKS and GKE, calls come from a konnectivity agent. OpenShift has a label for the host network.
      let agent = cluster.workloads.first { $0.name == "konnectivity-agent" }
      let isAdmitted = reach.openings(.ingress).contains { opening in
        opening.allows(target)
          && opening.peers.contains { peer in
            agent.flatMap { cluster.traffic.peer(peer, of: opening.policy, matches: $0) } == true
              || peer["namespaceSelector"]["matchLabels"][
                "policy-group.network.openshift.io/host-network"] != nil
          }
      }
      if isAdmitted { continue }
      if cluster.traffic.mayObeyPlugin(backend, .ingress) { return otherPolicies }
      let isOneFolder =
        backend.object.folder == webhook.object.folder
        && service.object.folder == webhook.object.folder
      guard cluster.isWhole || isOneFolder, cluster.isClosed(around: backend.object) else {
        return .notAssessed(missing: .wholeCluster)
      }
      let place = "port \(target.shown) of \(backend.title)"
      return .fails(
        "is blocked: no NetworkPolicy allows the API server to reach \(place)",
        related: isolating.prefix(2).map {
          Related("a NetworkPolicy that isolates the pods", at: $0.location)
        }
      ).missing("NetworkPolicy").mitigated(by: doubt(about: webhook, in: cluster))
    }
    if !isSure { return .notAssessed(missing: .other("the API server's source address")) }
    return backends.isEmpty ? .notApplicable : .passes
  }

  private static func doubt(about webhook: AdmissionWebhook, in cluster: Cluster) -> String? {
    if !webhook.refusesWhenDown { return "requests are admitted without it" }
    // With Konnectivity, the calls come from its agents.
    return cluster.managedControlPlane != nil
      ? "the provider may connect through a pod" : doubtAboutPolicies(in: cluster)
  }
}
