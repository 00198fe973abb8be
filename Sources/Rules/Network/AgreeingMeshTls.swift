import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let agreeingMeshTls = Rule(
    "network/agreeing-mesh-tls",
    title: "DestinationRules do not turn off the mutual TLS that their Service requires",
    problem: "Clients send plain text where mutual TLS is required",
    severity: .high, urgency: .broken,
    why: """
      With tls.mode DISABLE, the client proxies send plain text. With a STRICT \
      PeerAuthentication, the server's proxy resets these connections, and every request fails \
      with 503.
      """,
    fix: """
      Remove trafficPolicy.tls, so that Istio chooses the mode itself. If the pods have no proxy, \
      Istio then uses plain text.
      """,
    examples: """
      -- Service --
      # passes
      -- mesh.yaml --
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: STRICT}}
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web}
      # fails
      -- mesh.yaml --
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: STRICT}}
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web, trafficPolicy: {tls: {mode: ↓DISABLE}}}
      """,
    judging: destinationRules
  ) { rule, cluster in
    guard let mode = rule.spec["trafficPolicy"]["tls"]["mode"], mode.text == "DISABLE" else {
      return rule.spec["trafficPolicy"]["portLevelSettings"] == nil ? .passes : .notApplicable
    }
    let labels = (rule.spec["host"]?.text ?? "").pieces(".").map(String.init)
    guard labels.count == 1 || labels.dropFirst(2) == ["svc", "cluster", "local"],
      let namespace = labels.count == 1 ? rule.namespace : labels[1],
      let service = cluster.traffic.service(labels[0], in: namespace),
      service.type != "ExternalName",
      rule.spec["trafficPolicy"]["portLevelSettings"] == nil
    else { return .notApplicable }
    // People turn it off for pods without a proxy.
    let isOutside =
      service.selector.pairs.isEmpty
      || cluster.workloads(of: service).contains {
        $0.template.hostNetwork
          || ($0.template.labels["sidecar.istio.io/inject"]
            ?? $0.template.annotations["sidecar.istio.io/inject"]) == "false"
      }
    var policies = cluster.placement.objects("PeerAuthentication", beside: service.object)
    // That of the whole mesh says nothing about pods without a proxy.
    if policies.isEmpty,
      cluster.objects("Namespace", named: namespace).first?.labels["istio-injection"] == "enabled"
    {
      policies = cluster.objects("PeerAuthentication", named: "default").filter {
        $0.namespace == "istio-system"
      }
    }
    guard !isOutside, let policy = policies.first,
      policies.allSatisfy({
        $0.spec["mtls"]["mode"]?.text == "STRICT"
          && $0.spec["selector"]["matchLabels"].entries.isEmpty
      })
    else { return .notApplicable }
    return .fails(
      "turns off TLS to Service \(service.name), whose namespace requires mutual TLS",
      at: mode.location,
      related: [Related("the PeerAuthentication", at: policy.location)])
  }

  private static func destinationRules(_ cluster: Cluster) -> [Object] {
    cluster.objects("DestinationRule", group: "networking.istio.io")
  }
}
