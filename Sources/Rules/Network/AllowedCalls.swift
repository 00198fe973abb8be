import Inventory
import Kubernetes
import YAML

extension Network {
  static let allowedCalls = Rule(
    "network/allowed-calls",
    title: "NetworkPolicies allow the connections that workloads are configured for",
    problem: "NetworkPolicy blocks a configured connection",
    severity: .high, urgency: .broken,
    why: """
      A connection between isolated pods needs both an egress rule for the client and an ingress \
      rule for the server. If either is missing, it times out.
      """,
    fix: """
      If the workload makes this connection itself, allow it in a NetworkPolicy for the server's pods. Use the pod \
      labels and the container port, not the Service port.
      """,
    needs: [.manifests],
    examples: """
      -- Service orders --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- Deployment orders --
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: ↓"http://orders"}]
      # passes
      -- NetworkPolicy --
      spec.podSelector: {matchLabels: {app: orders}}
      spec.ingress:
      - {from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 8080}]}
      # fails
      -- NetworkPolicy --
      spec.podSelector: {matchLabels: {app: orders}}
      spec.ingress:
      - from: [{podSelector: {matchLabels: {app: www}}}]
      """,
    further: """
      # fails
      -- NetworkPolicy --
      spec.policyTypes: [Egress]
      spec.egress: [{ports: [{port: 53, protocol: UDP}]}]
      # not assessed: the policy that allows DNS is not in the input either
      -- NetworkPolicy --
      spec.policyTypes: [Egress]
      spec.egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}], ports: [{port: 443}]}]
      # not assessed: the platform may allow traffic within the namespace
      -- NetworkPolicy --
      spec.ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]}]
      # not assessed: the policy in another folder may be applied too
      -- b/policy.yaml --
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed, namespace: shop}
      spec: {podSelector: {}, policyTypes: [Ingress]}
      # fails: no pod has such an address
      -- NetworkPolicy --
      spec.policyTypes: [Egress]
      spec.egress: [{ports: [{port: 53, protocol: UDP}]}, {to: [{ipBlock: {cidr: 203.0.113.0/24}}]}]
      # passes: pods may have these
      -- NetworkPolicy --
      spec.policyTypes: [Egress]
      spec.egress: [{ports: [{port: 53, protocol: UDP}]}, {to: [{ipBlock: {cidr: 10.4.0.0/24}}]}]
      """,
    judging: \.traffic.calls
  ) { call, cluster in
    guard !call.isShared, call.services.count == 1, let service = call.services.first else {
      return .notApplicable
    }
    let ports = service.ports.filter { call.port == nil || $0["port"]?.int == call.port }
    let servers = cluster.workloads(of: service)
    guard let port = ports.first, let server = servers.first else { return .notApplicable }
    let closed = [NetworkReach.Direction.egress, .ingress].filter { direction in
      !servers.contains { server in
        ports.contains {
          cluster.traffic.policies(blocking: direction, from: call.client, to: server, at: $0)
            .isEmpty
        }
      }
    }
    if let direction = closed.first {
      let reach = cluster.traffic.networkReach(of: direction == .egress ? call.client : server)
      let openings = reach.openings(direction)
      if openings.contains(where: \.isForMesh) { return .notApplicable }
      // Policies that only open something else, such as metrics, add to those of a platform.
      // Without DNS no name can be called, so other policies must exist.
      let resolves = openings.contains { opening in
        opening.ports.isEmpty
          || opening.ports.contains { ["53", "5353", "dns"].contains($0["port"]?.text) }
      }
      let isMeant =
        reach.limits(direction).contains {
          LabelSelector($0.spec["podSelector"])?.isEmpty != false
            && $0.spec[direction.rawValue].items.isEmpty
        }
        || (direction == .egress
          ? resolves || openings.isEmpty
          : openings.contains { $0.peers.contains { $0["namespaceSelector"].given == nil } })
      guard cluster.isWhole || isMeant else { return .notAssessed(missing: .wholeCluster) }
      let target = cluster.traffic.target(of: port, in: server).shown
      let rule = direction == .egress ? "its egress to" : "ingress from it to"
      return blocked(
        "connects to \(call.host), but no NetworkPolicy allows \(rule) port \(target) of \(server.name)",
        direction, of: direction == .egress ? call.client : server, in: cluster,
        fix: direction == .egress
          ? fixForClients.adding(
            closed.count > 1
              ? "The pods of \(server.name) also need an ingress rule for this connection." : nil)
          : nil
      ).mitigated(by: [4317, 4318].contains(call.port) ? "only OpenTelemetry data is lost" : nil)
    }
    let isUnsure =
      cluster.traffic.mayBeIsolated(call.client, .egress)
      || cluster.traffic.mayBeIsolated(server, .ingress)
    return isUnsure ? .notAssessed(missing: .wholeCluster) : .passes
  }

  private static let fixForClients: Fix = """
    If the workload makes this connection itself, add an egress rule to a NetworkPolicy for its pods. \
    Use the server's pod labels and the container port, not the Service port.
    """
}
