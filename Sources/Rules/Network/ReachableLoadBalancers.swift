import Inventory
import Kubernetes
import YAML

extension Network {
  static let reachableLoadBalancers = Rule(
    "network/reachable-load-balancers",
    title: "NetworkPolicies and source ranges allow load balancer clients",
    problem: "Load balancer clients are blocked",
    severity: .high, urgency: .broken,
    why: """
      podSelector and namespaceSelector match only pods. Traffic from a load balancer has the \
      source address of the client or of a node.
      """,
    fix: """
      If only pods should connect, set type: ClusterIP, and remove nodePort, externalTrafficPolicy \
      and loadBalancerSourceRanges. Otherwise, add an ingress rule for the port. If the service is \
      public, omit the from field. If not, list the clients in an ipBlock. To preserve client \
      addresses, set \
      externalTrafficPolicy: Local.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment --
      -- Service --
      spec.type: ↓LoadBalancer
      spec.ports: [{port: 443}]
      # passes
      -- NetworkPolicy --
      spec.ingress: [{ports: [{port: 443}]}]
      # fails
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "docker.io/library/traefik:v3.5.0"}]
      -- Service --
      spec.type: LoadBalancer
      spec.loadBalancerSourceRanges: [↓0.0.0.0/32]
      # not assessed: the clients may arrive with the address of a node
      -- NetworkPolicy --
      spec.ingress: [{from: [{ipBlock: {cidr: 203.0.113.0/24}}]}]
      # not assessed: the policy in another folder may be applied too
      -- b/policy.yaml --
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed, namespace: shop}
      spec: {podSelector: {}, policyTypes: [Ingress]}
      # fails: only another port is open to all
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}]}, {ports: [{port: 9090}]}]
      """,
    judging: \.services
  ) { service, cluster in
    let ranges = service.object.spec["loadBalancerSourceRanges"].items
    if service.type == "LoadBalancer", ranges.count == 1, ranges[0].text == "0.0.0.0/32",
      !service.object.annotations.pairs.contains(where: { $0.key.hasSuffix("security-groups") }),
      cluster.workloads(of: service).contains(where: \.isIngressController)
    {
      return .fails(
        "allows only the address 0.0.0.0, which matches no client", at: ranges[0].location,
        fix: "List the client networks, or use 0.0.0.0/0 to allow all clients.")
    }
    // With a class, the load balancer may be a pod. network/open-service-ports reports closed ports.
    guard service.type == "LoadBalancer", service.object.spec["loadBalancerClass"].given == nil,
      let server = cluster.workloads(of: service).first, !server.template.hostNetwork,
      cluster.traffic.closedPort(of: service) == nil
    else { return .notApplicable }
    if cluster.traffic.mayBeIsolated(server, .ingress) {
      return .notAssessed(missing: .wholeCluster)
    }
    let reach = cluster.traffic.networkReach(of: server)
    let targets = service.ports.map { cluster.traffic.target(of: $0, in: server) }
    let openings = reach.openings(.ingress).filter { opening in
      opening.admitsOutside && (opening.isForMesh || targets.contains(where: opening.allows))
    }
    if reach.limits(.ingress).isEmpty || openings.contains(where: \.admitsEveryAddress) {
      return .passes
    }
    if !openings.isEmpty {
      return service.object.spec["externalTrafficPolicy"]?.text == "Local"
        ? .passes : .notAssessed(missing: .other("the clients' source address"))
    }
    // The load balancer of k3s is a pod in kube-system.
    let spaces = reach.openings(.ingress).flatMap(\.peers).compactMap {
      LabelSelector($0["namespaceSelector"])
    }
    if [nil, .k3s, .rke2, .k0s].contains(cluster.installer),
      spaces.contains(where: { cluster.traffic.namespaceMatches($0, "kube-system") != false })
    {
      return .notApplicable
    }
    return blocked(
      "is meant for external clients, but NetworkPolicies allow only pods", .ingress,
      of: server, in: cluster,
      at: service.object.spec["type"]?.location)
  }
}
