import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let namedPorts = Rule(
    "network/named-ports",
    title: "Service target ports exist on their pods",
    problem: "Target port does not exist",
    severity: .high, urgency: .broken,
    why: """
      If the targetPort matches no port of the pods, connections to the Service fail. The number \
      or name, and the protocol, must match.
      """,
    fix: """
      Set targetPort to the port number that the application listens on, or add a container port with \
      this number and the name that targetPort uses.
      """,
    aliases: ["POP-1106", "NET007", "invalid-target-ports"],
    needs: [.manifests],
    examples: """
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{name: http, containerPort: 8080}]
      # passes
      -- Service --
      spec.ports: [{port: 80, targetPort: http}]
      # fails
      -- Service --
      spec.ports: [{port: 80, targetPort: ↓web}]
      # fails, mitigated: the port is left over
      -- Service --
      spec.ports: [{name: http, port: 80, targetPort: http}, {name: jmx, port: 32000, targetPort: ↓jmx}]
      -- Deployment --
      spec.template.spec.containers: [{name: web, ports: [{name: http, containerPort: 8080}]}]
      """,
    further: """
      # fails: 8080 is not 80
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: PORT, value: "8080"}]
        ports: [{containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: 8080}}
      -- Service --
      spec.ports: [{port: 80, targetPort: ↓80}]
      # passes
      -- Service --
      spec.ports: [{port: 80}]
      # fails: the container's port of this name is for UDP
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{name: dns, containerPort: 5353, protocol: UDP}]
      -- Service --
      spec.ports:
      - {name: dns, port: 53, protocol: UDP, targetPort: dns}
      - {name: dns-tcp, port: 53, protocol: TCP, targetPort: ↓dns}
      # fails: the init container has stopped
      -- Deployment --
      spec.template.spec:
        initContainers: [{name: setup, image: "setup:1.0", ports: [{name: setup, containerPort: 81}]}]
        containers: [{name: web, image: "web:1.0"}]
      -- Service --
      spec.ports: [{port: 80, targetPort: ↓setup}]
      # not assessed: the pods may differ in the other folder
      -- auth/service.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: https}]}
      # not applicable
      -- Service --
      spec.selector.app: x
      spec.ports: [{port: 80, targetPort: http}]
      # fails
      -- Service --
      spec.ports: [{port: ↓80}]
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: 8080}}
      # fails: a database in the same build adds no port to these pods
      -- no Service --
      -- no Deployment --
      -- kustomization.yaml --
      {namespace: shop, resources: [web.yaml]}
      -- web.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: ↓web}]}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: web}]}}
      ---
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 2}}
      # fails: autoscalers need this Service
      -- no Service --
      -- Service metrics-server --
      spec: {selector: {app: web}, ports: [{port: 443, targetPort: ↓https}]}
      # fails: a proxy uses the port
      -- Service --
      spec.ports: [{name: http, port: 80, targetPort: http}, {name: mail, port: 587, targetPort: ↓mail}]
      -- ConfigMap --
      data: {nginx.conf: "server web:587;"}
      """,
    judging: \.services
  ) { service, cluster in
    let selected = cluster.workloads(of: service)
    if selected.isEmpty { return .notApplicable }
    let folder = service.object.folder
    // What is built together is final, unless a webhook adds a container.
    let isFinal =
      cluster.isBuiltOrDeployed(service.object) && !cluster.hasRemoteComponents
      && !cluster.mayMakePods(labelled: service.selector.pairs)
      && !selected.contains { $0.template.annotations.pairs.contains { $0.key.holds("inject") } }
    let isSure =
      (isFinal || cluster.isClosed(around: service.object))
      && (cluster.isWhole || selected.allSatisfy { $0.object.folder == folder })
    // kubernetes `pkg/api/v1/pod/util.go`, `FindPort`: name and protocol, of running containers.
    let declared = selected.flatMap { $0.template.running }.flatMap(\.ports)
    var faults = Faults()
    if isSure, let wrong = wrongNumber(of: service, selected, in: cluster) {
      faults.add(wrong, as: "number")
    }
    for port in service.ports.filter({ !isForMetrics($0) }) + service.ports.filter(isForMetrics) {
      guard let target = port["targetPort"], let name = target.string, !name.isEmpty,
        Int(name) == nil,
        // The proxies that Istio and Linkerd inject have these.
        !["http-envoy-prom", "linkerd-admin", "linkerd-proxy"].contains(name)
      else { continue }
      let named = declared.filter { $0["name"]?.text == name }
      let transport = port["protocol"].given?.text ?? "TCP"
      if named.contains(where: { $0["protocol"].given?.text ?? "TCP" == transport }) { continue }
      // An overlay or an operator may add a container with this port.
      guard isSure else { return .notAssessed(missing: .wholeCluster) }
      let related = selected.prefix(1).map { Related("the selected pods", at: $0.location) }
      let missing = named.isEmpty ? "with this name" : "with this name for \(transport)"
      faults.add(
        Verdict.fails(
          "has targetPort \(name), but its pods have no port \(missing)", at: target.location,
          related: related
        ).relying(on: declared.map { $0["name"] } + (named + [port]).map { $0["protocol"] })
          .mitigated(
            by: isForMetrics(port) || TrafficFacts.isForMetrics(service)
              ? "only metrics are lost"
              : selected.allSatisfy(cluster.isParked) ? "its pods are scaled to zero" : nil
          )
          .mitigated(
            by: named.isEmpty && isSpare(port, of: service, declared, in: cluster)
              ? "nothing in the input uses this port" : nil), as: "targetPort \(name)")
    }
    guard isSure else { return .passes }
    return faults.verdict
      ?? .passing(on: [service.ports.count == 1 ? service.ports[0].targetPort : nil])
  }

  /// Whether it comes after a port that works, and no route or client is known to ask for it.
  private static func isSpare(
    _ port: Node, of service: Service, _ declared: [Node], in cluster: Cluster
  ) -> Bool {
    let first = service.ports.first["targetPort"]?.text
    guard !cluster.isWhole, service.ports.first?.location != port.location,
      declared.contains(where: { $0["name"]?.text == first })
    else { return false }
    let own = [port["port"]?.text, port["name"]?.text].compactMap(\.self)
    let isRouted = cluster.traffic.entrances(of: service).contains { entrance in
      entrance.kind == "Service"
        || entrance.references.contains {
          $0.port?.text.map(own.contains) ?? true && $0.kind == "Service"
        }
    }
    if isRouted || !cluster.traffic.clients(of: service).isEmpty { return false }
    let long = "\(service.name).\(service.namespace ?? "default")"
    return ![service.name, long, long + ".svc", long + ".svc.cluster.local"].contains {
      cluster.traffic.addressesInConfigMaps.contains("\($0):\(own.first ?? "")")
    }
  }

  private static func isForMetrics(_ port: Node) -> Bool {
    port["targetPort"]?.text?.holds("metrics") == true
  }

  /// Declared ports are only documentation, unless a probe proves that the program listens there.
  private static func wrongNumber(of service: Service, _ selected: [Workload], in cluster: Cluster)
    -> Verdict?
  {
    let ports = service.ports.filter { !isForMetrics($0) }
    guard ports.count == 1, !service.isHeadless, selected.count == 1,
      !(selected[0].template.annotations.pairs + selected[0].template.labels.pairs).contains(
        where: { $0.key.holds("inject") || $0.key.holds("dapr") }),
      selected[0].template.running.count == 1,
      let container = selected[0].template.running.first,
      let number = cluster.traffic.target(of: ports[0], in: selected[0]).number,
      !container.declares("\(number)"),
      let meant = containerPort(insteadOf: number, of: container, selected[0], in: cluster),
      let own = meant["containerPort"]?.int,
      !cluster.settings(of: container, in: selected[0]).contains(where: {
        mentions(number, in: $0.value)
      }),
      !["health", "metric", "probe", "manage", "admin", "actuator", "mgmt", "status"].contains(
        where: (meant["name"]?.text ?? "").holds)
    else { return nil }
    guard
      let probed = (container.readinessProbe ?? container.livenessProbe).map(Probe.init)?.port?.text
    else {
      return ports[0]["port"]?.int == own ? swapped(ports[0], of: service, in: cluster) : nil
    }
    guard probed == "\(own)" || probed == meant["name"]?.text else { return nil }
    return .fails(
      "forwards to port \(number), but its pods listen on \(own)",
      at: ports[0].targetPort?.location,
      related: [Related("the container port", at: meant.location)],
      fix:
        "Set targetPort: \(own). If the application listens on \(number) too, declare that port instead.",
      leading: ["network/open-service-ports"])
  }

  /// The only port behind the only Service, or the one to which another Service maps the number.
  private static func containerPort(
    insteadOf number: Int, of container: Container, _ workload: Workload, in cluster: Cluster
  ) -> Node? {
    let services = cluster.services(of: workload)
    if services.count == 1 { return container.ports.count == 1 ? container.ports.first : nil }
    for service in services.prefix(20) {
      for port in service.ports where port["port"]?.int == number {
        let target = cluster.traffic.target(of: port, in: workload).number
        for own in container.ports where own["containerPort"]?.int == target { return own }
      }
    }
    return nil
  }

  /// For a port that has the container's number: the failure if a route uses its targetPort as the port.
  private static func swapped(_ port: Node, of service: Service, in cluster: Cluster) -> Verdict? {
    guard let target = port.targetPort, let number = target.int,
      cluster.traffic.entrances(of: service).flatMap(\.references).contains(where: {
        $0.name == service.name && $0.port?.int == number
      })
    else { return nil }
    let own = port["port"]?.text ?? ""
    return .fails(
      "seems to have port and targetPort swapped: its route uses \(number), and its pods declare \(own)",
      at: target.location,
      fix: Fix(
        "If the application listens on \(own), swap port and targetPort. Otherwise, correct containerPort."
      )
    ).mitigated(by: "no probe shows which port the application listens on")
  }
}
