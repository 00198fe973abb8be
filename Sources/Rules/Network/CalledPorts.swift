import Inventory
import Kubernetes
import YAML

extension Network {
  static let calledPorts = Rule(
    "network/called-ports",
    title: "Clients use a port that the Service exposes",
    problem: "Client uses a port that the Service does not expose",
    severity: .high, urgency: .broken,
    why: """
      A Service accepts connections only on its own ports, not on the targetPort of its pods. \
      Connections to other ports time out.
      """,
    fix: """
      Use the Service port in the address, or add this port to the Service. If the application no \
      longer reads the setting, remove it.
      """,
    needs: [.manifests],
    examples: """
      -- Service orders --
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: "http://orders/api"}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: ↓"http://orders.shop.svc:8080"}]
      # fails, mitigated: the address is in a mounted file
      -- web.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        web.conf: |
          # Was http://orders:8080/api
          ; orders_url = http://orders:9000
          add_header Access-Control-Allow-Origin http://orders:3000;
          orders_url = ↓http://orders:8080/api
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: a, mountPath: /etc/web}]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_HOST, value: orders}, {name: ORDERS_PORT, value: ↓"8080"}]
      # fails: the address is in the rules of a tunnel
      -- tunnel.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: tunnel, namespace: shop}
      data:
        rules.yaml: |
          credentials-file: /run/tunnel.json
          ingress:
          - service: ↓http://orders:8080
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: tunnel}}]
      spec.template.spec.containers:
      - name: web
        image: cloudflare/cloudflared:2025.8.1
        args: [tunnel, --config, /etc/tunnel/rules.yaml, run]
        volumeMounts: [{name: a, mountPath: /etc/tunnel}]
      # not applicable: clients of a headless Service connect to the pods
      -- Service orders --
      spec.clusterIP: None
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: "orders:8080"}]
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JOB_IMAGE, value: "orders:100"}]
      """,
    judging: allCalls
  ) { call, cluster in
    guard let port = call.port, let service = call.services.first,
      !call.services.contains(where: {
        $0.isHeadless || $0.type == "ExternalName" || $0.ports.isEmpty
      })
    else { return .notApplicable }
    let ports = call.services.flatMap(\.ports).map { $0["port"] }
    if ports.contains(where: { $0?.int == port }) { return .passes }
    // The clients of SeaweedFS add 10000 for gRPC (`ServerToGrpcAddress`).
    if [8888, 9333].contains(port), ports.contains(where: { $0?.int == port + 10_000 }) {
      return .notApplicable
    }
    // One line of a ConfigMap that several programs load is one mistake.
    if call.isShared,
      let first = cluster.traffic.calls.first(where: { $0.location == call.location }),
      first.client !== call.client
    {
      return .reportedElsewhere
    }
    let offered = service.ports.compactMap { $0["port"]?.text }.joined(separator: ", ")
    return .fails(
      "connects to port \(port) of Service \(service.name), which listens only on \(offered)",
      related: [Related("the Service", at: service.location)],
      fix: call.isPortImplied ? fixForImpliedPorts : fix(for: service, calledAt: port, cluster)
    ).relying(on: ports)
      .mitigated(by: call.isInFile ? "the program may not use this part of its file" : nil)
  }

  private static func allCalls(_ cluster: Cluster) -> [ServiceCall] {
    cluster.traffic.calls + cluster.traffic.callsInFiles
  }

  /// nil unless the Service is the one that is wrong: its pods have the caller's port, and not its own.
  private static func fix(for service: Service, calledAt port: Int, _ cluster: Cluster) -> Fix? {
    let containers = cluster.workloads(of: service).flatMap(\.template.running)
    let targets = service.ports.compactMap { $0.targetPort?.text }
    guard containers.contains(where: { $0.declares("\(port)") }),
      !containers.contains(where: { targets.contains(where: $0.declares) })
    else { return nil }
    return Fix(
      "The Service's pods declare port \(port), too. Add it to the Service, and give each port a name. If nothing listens on the old port, remove it."
    )
  }

  private static let fixForImpliedPorts: Fix = """
    Add the Service port to the address. If the application reads the port from another setting or \
    has a default for it, leave the address as it is, and waive the finding.
    """
}
