import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let reachableIngressBackends = Rule(
    "network/reachable-ingress-backends",
    title: "NetworkPolicies allow traffic from the ingress controller to its backends",
    problem: "NetworkPolicy blocks an Ingress backend",
    severity: .high, urgency: .broken,
    why: """
      If a policy does not allow the ingress controller, clients get a gateway error for every \
      request. The controller usually runs in another namespace, so allowing only the \
      application's own pods is not enough.
      """,
    fix: """
      Allow ingress to the pods' port from the controller's namespace, with a namespaceSelector on \
      kubernetes.io/metadata.name. If the controller uses hostNetwork, allow that port from all \
      sources, in a policy that selects only these pods.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment ingress/traefik --
      spec.template.spec.containers:
      - name: traefik
        image: docker.io/library/traefik:v3.2
      -- Deployment --
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- Ingress ↓web --
      spec.ingressClassName: traefik
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails, complete
      -- NetworkPolicy --
      spec.ingress:
      - from: [{podSelector: {}}]
      # fails, mitigated: the input is not the whole cluster
      -- NetworkPolicy --
      spec.ingress:
      - from: [{podSelector: {}}]
      # fails, mitigated
      -- NetworkPolicy --
      spec.ingress:
      - from: [{podSelector: {}}]
      -- input.yaml --
      apiVersion: projectcalico.org/v3
      kind: NetworkPolicy
      metadata: {name: all, namespace: bank}
      spec: {selector: all(), ingress: [{action: Allow}]}
      # passes
      -- NetworkPolicy --
      spec.ingress:
      - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}}]
      # fails, mitigated
      -- NetworkPolicy --
      spec.ingress:
      - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: nginx}}}]
      """,
    further: """
      # passes
      -- NetworkPolicy --
      spec.ingress:
      - from: []
      # fails, mitigated
      -- no Deployment ingress/traefik --
      -- NetworkPolicy --
      spec.ingress:
      - from: [{podSelector: {}}]
      # not assessed: with most network plugins, selectors do not match pods with hostNetwork
      -- Deployment ingress/traefik --
      spec.template.spec.hostNetwork: true
      spec.template.spec.containers:
      - name: traefik
        image: docker.io/library/traefik:v3.2
      -- NetworkPolicy --
      spec.ingress:
      - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}}]
      # fails, complete: the controller may only resolve names
      -- NetworkPolicy ingress/dns --
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
      # not assessed: the controller connects from its own address, not from that of the client
      -- NetworkPolicy --
      spec.ingress:
      - from: [{ipBlock: {cidr: 203.0.113.0/24}}]
      # not assessed: the controller of its class is not in the input
      -- no Deployment ingress/traefik --
      -- Deployment nginx/controller --
      spec.template.spec.containers: [{name: a, image: "registry.k8s.io/ingress-nginx/controller:v1.14.0"}]
      -- NetworkPolicy --
      spec.ingress:
      - from: [{namespaceSelector: {matchLabels: {team: edge}}}]
      # not assessed: the controller may be in the mesh
      -- NetworkPolicy --
      spec.ingress: [{from: [{namespaceSelector: {}}], ports: [{port: 15008}]}]
      # fails, complete: the policy admits another controller than that of the class
      -- Deployment nginx/controller --
      spec.template.spec.containers: [{name: a, image: "registry.k8s.io/ingress-nginx/controller:v1.14.0"}]
      -- NetworkPolicy --
      spec.ingress:
      - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: nginx}}}]
      """,
    judging: \.routedIngresses
  ) { routed, cluster in
    let controllers = routed.controllers
    var (dependsOnPlugin, isUnsure) = (false, false)
    var faults = Faults()
    for (service, port) in routed.backends {
      for workload in cluster.workloads(of: service) {
        let target = cluster.traffic.target(of: port, in: workload)
        if let failure = closedEgress(of: controllers, to: target, in: cluster) {
          faults.add(failure, as: "egress to port \(target.shown)", cause: target.shown)
        }
        let reach = cluster.traffic.networkReach(of: workload)
        let isolating = reach.limits(.ingress)
        if cluster.traffic.mayBeIsolated(workload, .ingress) { isUnsure = true }
        if isolating.isEmpty || workload.template.hostNetwork { continue }
        let openings = reach.openings(.ingress).filter { $0.allows(target) }
        if openings.contains(where: \.admitsEveryAddress) { continue }
        let admitted = controllers.filter { controller in
          openings.contains { cluster.traffic.admits($0, controller) }
        }
        if !admitted.isEmpty {
          // Whether a selector matches pods with hostNetwork is up to the network plugin.
          if admitted.allSatisfy({ $0.template.hostNetwork }) { dependsOnPlugin = true }
          continue
        }
        if openings.contains(where: \.admitsOutside)
          || reach.openings(.ingress).contains(where: \.isForMesh)
        {
          // So is whether an ipBlock matches pods or nodes. A mesh has a port of its own.
          dependsOnPlugin = true
          continue
        }
        if cluster.traffic.mayObeyPlugin(workload, .ingress) {
          faults.add(doubt: otherPolicies)
          continue
        }
        guard cluster.isWhole || workload.object.folder == routed.object.folder else {
          faults.add(doubt: .notAssessed(missing: .wholeCluster))
          continue
        }
        // A chart may install the controller beside the application.
        let admitsOnlyNeighbours =
          openings.flatMap(\.peers).allSatisfy { $0["namespaceSelector"].given == nil }
          && workload.namespace.map { $0 != "kube-system" && cluster.releases(into: $0).isEmpty }
            == true
        guard !controllers.isEmpty || admitsOnlyNeighbours else {
          faults.add(doubt: .notAssessed(missing: .other("the ingress controller's workload")))
          continue
        }
        let rule = "port \(target.shown) from \(controllers.first?.title ?? "another namespace")"
        faults.add(
          Verdict.fails(
            "cannot reach \(workload.title): no NetworkPolicy allows \(rule)",
            related: isolating.prefix(2).map {
              Related("a NetworkPolicy that isolates the pods", at: $0.location)
            }
          ).missing("NetworkPolicy").mitigated(by: doubtAboutPolicies(in: cluster))
            .mitigated(by: controllers.isEmpty ? "the controller is not in the input" : nil),
          as: "port \(target.shown) of \(workload.name)", cause: workload.title)
      }
    }
    if let found = faults.verdict { return found }
    if dependsOnPlugin {
      return .notAssessed(missing: .other("a connection test from the ingress controller"))
    }
    if isUnsure { return .notAssessed(missing: .wholeCluster) }
    if routed.backends.isEmpty { return .notApplicable }
    let hasPods = routed.backends.contains { !cluster.workloads(of: $0.0).isEmpty }
    return hasPods
      ? .passes : cluster.isWhole ? .notApplicable : .notAssessed(missing: .wholeCluster)
  }

  /// The failure if no controller may connect to a port, wherever that is.
  private static func closedEgress(
    of controllers: [Workload], to target: TargetPort, in cluster: Cluster
  ) -> Verdict? {
    let areClosed = controllers.allSatisfy { controller in
      let reach = cluster.traffic.networkReach(of: controller)
      return !reach.limits(.egress).isEmpty && !controller.template.hostNetwork
        && !reach.openings(.egress).contains { $0.allows(target) || $0.isForMesh }
        && !cluster.traffic.mayObeyPlugin(controller, .egress)
    }
    guard cluster.isWhole, areClosed, let controller = controllers.first else { return nil }
    return .fails(
      "cannot be served: no NetworkPolicy allows egress from \(controller.title) to port \(target.shown)",
      related: cluster.traffic.networkReach(of: controller).limits(.egress).prefix(2).map {
        Related("a NetworkPolicy that isolates the controller", at: $0.location)
      }, fix: "Allow egress from the controller to its backends' ports and to the API server."
    ).missing("NetworkPolicy")
  }
}

/// An Ingress with the Service ports that it routes to.
struct RoutedIngress: ObjectSubject {
  let object: Object
  let backends: [(service: Service, port: Node)]
  let controllers: [Workload]
}

extension Cluster {
  /// Ingresses that are served by an ingress controller, not by the cloud or a proxy of their own.
  fileprivate var routedIngresses: [RoutedIngress] {
    let controllers = workloads.filter(\.isIngressController)
    return traffic.ingresses.compactMap { ingress in
      let kind = ingress.ingressClass
      if ["tailscale", "alb", "gce", "gce-internal", "azure-application-gateway"].contains(kind) {
        return nil
      }
      let backends = Network.backends(of: ingress).compactMap {
        backend -> (service: Service, port: Node)? in
        guard let found = referenced("Service", backend.name, from: ingress),
          let service = Service(found), let wanted = backend.port?.text,
          let port = service.ports.first(where: {
            $0["port"]?.text == wanted || $0["name"]?.text == wanted
          })
        else { return nil }
        return (service, port)
      }
      // Of several controllers, the class names the program that serves the Ingress.
      let programs: [StaticString] = ["nginx", "traefik", "haproxy", "kong"]
      let own = controllers.filter { controller in
        return controller.declaredReplicas != 0
          && programs.contains {
            kind.holds($0) && controller.program?.repository.holds($0) == true
          }
      }
      // Its controller may come from a chart, while another one is among the manifests.
      let possible = controllers.filter { controller in
        programs.allSatisfy { !kind.holds($0) || controller.title.holds($0) }
      }
      return RoutedIngress(
        object: ingress, backends: backends, controllers: own.isEmpty ? possible : own)
    }
  }
}
