import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let reachableSolvers = Rule(
    "network/reachable-solvers",
    title: "NetworkPolicies allow the HTTP-01 challenges of cert-manager",
    problem: "NetworkPolicy blocks certificate renewal",
    severity: .high, urgency: .dated,
    why: """
      For each HTTP-01 challenge, cert-manager starts a solver pod in the certificate's namespace. A \
      default-deny policy isolates that pod too. The current certificate keeps working, so the failure \
      often shows only when it expires.
      """,
    fix: """
      Add a NetworkPolicy to this namespace that selects pods with the label \
      acme.cert-manager.io/http01-solver: "true" and allows ingress to port 8089. Then check \
      kubectl get challenges for pending renewals.
      """,
    examples: """
      -- input.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: acme}
      spec: {acme: {solvers: [{http01: {ingress: {}}}]}}
      -- Certificate --
      spec.issuerRef: {kind: ClusterIssuer, name: ↓acme}
      -- NetworkPolicy closed --
      spec: {podSelector: {}, policyTypes: [Ingress]}
      # fails, complete
      # passes
      -- NetworkPolicy --
      spec.podSelector: {matchLabels: {acme.cert-manager.io/http01-solver: "true"}}
      spec.ingress: [{ports: [{port: 8089}]}]
      # fails, mitigated: the input is not the whole cluster
      """,
    further: """
      # fails, complete: only the application's port is open
      -- NetworkPolicy --
      spec: {podSelector: {}, ingress: [{ports: [{port: 8080}]}]}
      # fails, complete: the ingress controller runs in another namespace
      -- Deployment ingress/traefik --
      spec.template.spec.containers: [{name: a, image: "traefik:v3.2"}]
      -- NetworkPolicy --
      spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}
      # passes
      -- Deployment ingress/traefik --
      spec.template.spec.containers: [{name: a, image: "traefik:v3.2"}]
      -- NetworkPolicy --
      spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]}
      # not assessed: the ingress controller may run there
      -- NetworkPolicy --
      spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {role: edge}}}]}]}
      # not assessed, complete: a gateway may run there
      -- Deployment ingress/traefik --
      spec.template.spec.containers: [{name: a, image: "traefik:v3.2"}]
      -- NetworkPolicy --
      spec.podSelector: {}
      spec.ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: mesh}}}]}]
      # not applicable: nothing isolates the solver
      -- no NetworkPolicy closed --
      # not applicable: DNS-01 needs no pod
      -- input.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: acme}
      spec: {acme: {solvers: [{dns01: {}}]}}
      """,
    judging: requests
  ) { request, cluster in
    let (use, controllers) = (request.use, request.controllers)
    let issuers = cluster.candidates(
      use.kind, use.issuer.text ?? "", from: use.object, clusterScoped: use.kind != "Issuer")
    let solvers = issuers.flatMap { $0.spec["acme"]["solvers"].items }.map { $0["http01"] }
    guard !use.object.isChartRelease, !solvers.isEmpty, solvers.allSatisfy({ $0 != nil })
    else { return .notApplicable }
    let policies = request.policies.filter { cluster.sharesNamespace($0, use.object) }
    guard
      let closing = policies.first(where: {
        cluster.isWhole || $0.folder == use.object.folder
          || cluster.traffic.isSynced($0) && cluster.traffic.isSynced(use.object)
      })
    else { return .notApplicable }
    // cert-manager, `pkg/issuer/acme/http/pod.go`
    let openings = policies.flatMap { NetworkReach.openings(of: $0, .ingress) }.filter {
      $0.node.holdsUnknown || $0.allows(TargetPort(number: 8089, name: "http"))
    }
    if openings.contains(where: { opening in
      opening.peers.isEmpty || controllers.contains { cluster.traffic.admits(opening, $0) }
    }) {
      return .passes
    }
    // The controller may come from a chart, be a gateway, or be a load balancer of the cloud.
    let mayAdmit = openings.contains { opening in
      opening.admitsOutside || opening.peers.contains { $0["namespaceSelector"].given != nil }
    }
    if mayAdmit || !openings.isEmpty && (controllers.isEmpty || !cluster.isWhole) {
      return .notAssessed(missing: .other("the ingress controller"))
    }
    if cluster.traffic.hasPluginPolicies {
      return .notAssessed(missing: .other("a manual review of the network plugin's policies"))
    }
    return Verdict.fails(
      "needs an HTTP-01 solver to renew its certificate, but no NetworkPolicy allows requests to that pod",
      at: use.issuer.location,
      related: [Related("the policy that isolates it", at: closing.location)]
    ).mitigated(by: request.excuse).mitigated(
      by: cluster.isWhole ? nil : "a policy outside the input may allow them")
  }

  private struct Request: ObjectSubject {
    let use: IssuerUse
    let controllers: [Workload]
    /// Those of all namespaces that limit ingress to solver pods.
    let policies: [Object]
    let excuse: String?
    var object: Object { use.object }
  }

  private static func requests(_ cluster: Cluster) -> [Request] {
    if cluster.traffic.networkPolicies.isEmpty { return [] }
    var added: [String: String] = [:]
    for solver in cluster.certManagerIssuers.flatMap({ $0.spec["acme"]["solvers"].items }) {
      let route = solver["http01"]["ingress"] ?? solver["http01"]["gatewayHTTPRoute"]
      for entry in route["podTemplate"]["metadata"]["labels"].entries {
        added[entry.key] = entry.value.text
      }
    }
    let policies = cluster.traffic.networkPolicies.filter { policy in
      NetworkReach.limits(policy, .ingress)
        && LabelSelector(policy.spec["podSelector"])?.matches {
          $0.hasPrefix("acme.cert-manager.io/") ? "true" : added[$0]
        } != false
    }
    let controllers = cluster.workloads.filter(\.isIngressController)
    let excuse = ignoresPolicies(cluster) ? "the network plugin does not enforce policies yet" : nil
    return cluster.issuerUses.map {
      Request(use: $0, controllers: controllers, policies: policies, excuse: excuse)
    }
  }
}
