import Inventory
import Kubernetes
import Text
import Validation
import YAML

extension Objects {
  static let acceptedTraffic = Rule(
    "objects/accepted-traffic",
    title: "The API server accepts Services, Ingresses, Gateways, routes and network policies",
    problem: "API server rejects the Service, route or network policy",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects the object, so no traffic reaches the pods, or the network policy \
      does not protect them. This often stops a deployment halfway.
      """,
    fix: fixForRefusals,
    examples: """
      # passes
      -- Service a --
      spec.ports: [{port: 80}]
      # fails
      -- Service a --
      spec.ports: [{port: 80, nodePort: ↓30080}]
      # fails, mitigated: applied over a Service that k3s has created, it only changes the type
      {apiVersion: v1, kind: Service, metadata: {name: traefik, namespace: kube-system}, spec: ↓{type: ClusterIP}}
      # fails, mitigated: the input does not show the flags of the API server
      -- Service a --
      spec.type: NodePort
      spec.ports: [{port: 53, nodePort: ↓53}]
      -- Service b --
      spec.type: NodePort
      spec.ports: [{port: 445, nodePort: ↓445}]
      # fails, mitigated: a comment mentions the port range
      apiVersion: v1
      kind: Service
      metadata: {name: a}
      spec:
        type: NodePort
        ports:
        - port: 53
          nodePort: ↓53 # needs the wider port range of our API server
      # fails, mitigated: a comment further up names the flag
      apiVersion: v1
      kind: Service
      metadata: {name: login} # the API server has --service-node-port-range=443-32767
      spec:
        type: NodePort
        ports: [{port: 443, nodePort: ↓443}]
      # fails, mitigated: the value is a placeholder
      -- Ingress --
      spec.rules: [{host: ↓your_host}]
      """,
    further: """
      # fails
      -- Service a --
      spec.ports: [{name: http, port: 80, protocol: ↓tcp}]
      # passes: a headless Service needs no ports
      -- Service a --
      spec.clusterIP: None
      # fails
      -- Service a --
      spec.type: ExternalName
      spec.externalName: ↓https://api.example.com
      # fails
      -- Ingress a --
      spec.rules: [{host: ↓"*", http: {paths: [{path: /, pathType: Prefix, backend: {service: \
      {name: web, port: {number: 80}}}}]}}]
      # fails
      -- NetworkPolicy a --
      spec: {podSelector: {}, ingress: [{from: [{podSelector: {}, ipBlock: ↓{cidr: 10.0.0.0/8}}]}]}
      # fails
      -- NetworkPolicy a --
      spec: {podSelector: {}, policyTypes: [↓ingress]}
      # fails
      {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: ↓{type: ClusterIP}}
      # fails: no range includes these
      -- Service a --
      spec.type: NodePort
      spec.ports: [{port: 80, nodePort: ↓300080}]
      -- Service b --
      spec.type: NodePort
      spec.ports: [{port: 81, nodePort: ↓300081}]
      # fails
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web}
      spec: {rules: [{backendRefs: [↓{name: web}]}]}
      """,
    judging: subjects
  ) { reviewed, cluster in
    if reviewed.refusal?.isMissing == true, onlySetsTypeOfAddOn(reviewed.object) {
      return reviewed.verdict.mitigated(by: "it may only change the type of an add-on's Service")
    }
    guard let refusal = reviewed.refusal,
      refusal.cause == .defaultPortRange || refusal.cause == .unchangedPortRange,
      reviewed.object.spec["ports"].items.allSatisfy({ $0["nodePort"]?.int ?? 0 <= 65535 })
    else { return reviewed.verdict }
    // The file of an installer may be older than the settings of the cluster.
    let isCertain =
      refusal.cause == .unchangedPortRange
      && cluster.apiServers.contains { $0.source != .installer }
    return reviewed.verdict.advising(fixForNodePorts)
      .mitigated(by: isCertain ? nil : signOfWiderRange(refusal, of: reviewed.object, cluster))
  }

  /// Installers create Services in kube-system, and applying a part of one changes only that part.
  private static func onlySetsTypeOfAddOn(_ object: Object) -> Bool {
    object.kind == "Service" && object.namespace == "kube-system"
      && object.spec.entries.map(\.key) == ["type"] && object.spec["type"]?.text != "ExternalName"
      && object.node["ports"] == nil && object.node["selector"] == nil
  }

  private static let fixForNodePorts: Fix = """
    If the Service already exists, the API servers have a wider --service-node-port-range: keep \
    the port, and waive the finding. Otherwise, \
    choose a node port in the range, or use a LoadBalancer Service or a hostPort.
    """

  /// Why a node port that is only outside the default range may be accepted.
  private static func signOfWiderRange(_ refusal: Refusal, of object: Object, _ cluster: Cluster)
    -> String?
  {
    if refusal.location.reason?.lowercased().holds("range") == true
      || namesWiderRange(refusal.location.outermost.file.bytes)
    {
      return "a comment mentions the port range, so it may be wider"
    }
    let hasOthers = cluster.services.contains { service in
      service.object.name != object.name
        && service.ports.contains { port in
          let number = port["nodePort"]?.int ?? 0
          return (1..<30000).contains(number) || (32768...65535).contains(number)
        }
    }
    return hasOthers ? "several Services have such ports, so the range may be wider" : nil
  }

  /// Whether a comment gives the flag of the API server with another value than its default.
  private static func namesWiderRange(_ bytes: [UInt8]) -> Bool {
    bytes.holds("service-node-port-range=") && !bytes.holds("service-node-port-range=30000-32767")
  }

  private static func subjects(_ cluster: Cluster) -> [ReviewedObject] {
    cluster.reviewed(kinds)
  }

  private static let kinds: Set<String> = [
    "Service", "Endpoints", "EndpointSlice", "Ingress", "IngressClass", "NetworkPolicy", "Gateway",
    "HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute",
  ]
}
