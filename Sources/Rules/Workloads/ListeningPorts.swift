import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let listeningPorts = Rule(
    "workloads/listening-ports",
    title: "Containers are configured to listen on the port that their probes use",
    problem: "Configured port does not match the probe port",
    severity: .medium, urgency: .broken,
    why: """
      If the port is changed in the application's settings only, the probes and the Service \
      connect to a closed port. The pod never becomes ready or keeps restarting.
      """,
    fix: """
      Use the same port in the setting, containerPort, the probes and the Service's targetPort. If \
      the setting refers to a second port, add that port to ports.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [--port=8080]
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {httpGet: {port: http}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: exporter
        args: [↓--web.listen-address=:9101]
        ports: [{containerPort: 9100}]
        livenessProbe: {tcpSocket: {port: 9100}}
      # fails, mitigated: a program may not read the variable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: PORT, value: ↓"3000"}]
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {httpGet: {port: http}}
      """,
    further: """
      # fails: ASP.NET Core reads it
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ASPNETCORE_URLS, value: ↓"http://+:5000"}]
        ports: [{containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: 8080}}
      # not applicable: the probed port is only for health checks
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [--port=9443]
        ports: [{name: healthz, containerPort: 8081}]
        readinessProbe: {httpGet: {port: healthz}}
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let container = subject.container
    guard container.ports.count == 1, let declared = container.ports[0]["containerPort"]?.int,
      container.probes.contains(where: { $0.port?.text.map(container.declares) == true }),
      subject.workload.template.running.count == 1
    else { return .notApplicable }
    let name = container.ports[0]["name"]?.text ?? ""
    let all = cluster.settings(of: container, in: subject.workload)
    let settings = all.filter { portSettings.contains($0.name) }
    guard settings.count == 1, let port = Int(settings[0].value.lastPiece(":")), port > 0,
      !["health", "probe", "metric", "status", "admin", "manage", "read"].contains(
        where: name.holds)
    else { return .notApplicable }
    if port == declared { return .passes }
    // Another setting may open the port, or a web server in the image may stand before the program.
    let variables = cluster.variables(of: container, in: subject.workload)
    let texts = container.arguments + variables.all.compactMap(\.value)
    let isTarget = cluster.services(of: subject.workload).flatMap(\.ports).contains {
      cluster.traffic.target(of: $0, in: subject.workload).number == port
    }
    let isOfClient = all.contains {
      $0.name.lowercased().hasSuffix("host") && $0.name.count < 9
        && Endpoint(String($0.value))?.isWildcard != true
    }
    if isTarget || isOfClient || [80, 443].contains(declared)
      // The default ports for its management interface and for HTTPS.
      || settings[0].name == "QUARKUS_HTTP_PORT" && [9000, 8443].contains(declared)
      || texts.contains(where: { mentions(declared, in: ($0.text ?? "")[...]) })
    {
      return .notApplicable
    }
    return .fails(
      "is set to listen on port \(port), but is probed on port \(declared)",
      at: settings[0].node.location
    ).mitigated(
      by: ["PORT", "SERVER_PORT"].contains(settings[0].name)
        ? "the application may not read this variable" : nil)
  }

  private static let portSettings: Set<Substring> = [
    "PORT", "SERVER_PORT", "port", "secure-port", "server.port", "web.listen-address",
    "ASPNETCORE_HTTP_PORTS", "ASPNETCORE_URLS", "QUARKUS_HTTP_PORT",
  ]
}
