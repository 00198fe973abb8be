import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let probePorts = Rule(
    "workloads/probe-ports",
    title: "Probes use one of their container's ports",
    problem: "Probe uses an undeclared port",
    severity: .high, urgency: .broken,
    why: """
      The kubelet cannot run a probe on a port name that the container does not declare. The pod \
      never becomes ready, and a container that hangs is never restarted.
      """,
    fix: "Use the name of a port that the container declares, or a port number.",
    aliases: ["liveness-port", "readiness-port", "startup-port"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {httpGet: {path: /ready, port: http}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {httpGet: {path: /ready, port: ↓web}}
      # fails, mitigated: only the liveness probe names the port, so that it does nothing
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {tcpSocket: {port: ↓health}}
      # fails, mitigated: a probe that is meant to fail after two hours
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{containerPort: 8080}]
        livenessProbe: {tcpSocket: {port: ↓80}, initialDelaySeconds: 7200}
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      # fails, mitigated: nothing waits for a job to be ready
      -- Job --
      spec.template.spec.containers: [{name: a, startupProbe: {httpGet: {port: ↓http}}}]
      """,
    further: """
      # passes: a port number does not have to be declared
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        readinessProbe: {tcpSocket: {port: 8080}}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        readinessProbe: {tcpSocket: {port: "8080"}}
      # not applicable
      -- Deployment --
      # fails
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ports: [{containerPort: 8080}]
        livenessProbe: {tcpSocket: {port: ↓80}}
      """,
    judging: \.runningContainers, where: concerns
  ) { subject, cluster in
    var faults = Faults()
    for probe in subject.container.probes {
      if let failure = portOfService(probe, of: subject, in: cluster) {
        faults.add(failure, as: "port of Service", cause: probe.port?.text)
        continue
      }
      guard let port = probe.port, let name = port.string, Int(name) == nil else { continue }
      if !subject.container.ports.contains(where: { $0["name"]?.text == name }) {
        if ["Job", "CronJob"].contains(subject.workload.kind), subject.container.ports.isEmpty {
          faults.add(
            Verdict.fails(
              "declares no port named \(name), so its probes do nothing", at: port.location,
              fix:
                "Remove the probes. With a port number, they would stop a job that serves no requests."
            ).mitigated(by: "the job still runs"), as: "port \(name)", cause: name)
          continue
        }
        // kubernetes `pkg/kubelet/prober/worker.go` discards the result of such a probe.
        let isOfLiveness =
          subject.container.livenessProbe.map(Probe.init)?.port?.location == port.location
        let effect = isOfLiveness ? "its livenessProbe does nothing" : "it never becomes ready"
        faults.add(
          Verdict.fails("declares no port named \(name), so \(effect)", at: port.location).relying(
            on: subject.container.ports.map { $0["name"] }
          ).mitigated(by: isOfLiveness ? "the pod still works" : nil), as: "port \(name)",
          cause: name)
      }
    }
    return faults.verdict ?? .passes
  }

  /// Programs listen on ports that they do not declare, but hardly on one that their Service maps
  /// to another.
  private static func portOfService(
    _ probe: Probe, of subject: WorkloadContainer, in cluster: Cluster
  ) -> Verdict? {
    let workload = subject.workload
    guard let number = probe.port?.int, workload.template.running.count == 1,
      !subject.container.declares("\(number)")
    else { return nil }
    let ports = cluster.services(of: workload).flatMap(\.ports).map {
      ($0["port"]?.int, cluster.traffic.target(of: $0, in: workload).number)
    }
    guard let own = ports.first(where: { $0.0 == number })?.1,
      !ports.contains(where: { $0.1 == number }),
      subject.container.declares("\(own)")
    else { return nil }
    if probe.node["initialDelaySeconds"]?.int ?? 0 >= 3_600,
      subject.container.livenessProbe?.location == probe.location
    {
      return .fails(
        "does not listen on probe port \(number), so it restarts after the initial delay",
        at: probe.port?.location,
        fix:
          "If the restarts are intended, waive the finding. Otherwise, set the probe's port to \(own)."
      ).mitigated(by: "the probe seems to be a restart timer")
    }
    return .fails(
      "is probed on port \(number), its Service port, but listens on \(own)",
      at: probe.port?.location,
      fix: "Set the probe's port to \(own).")
  }

  private static func concerns(_ subject: WorkloadContainer, in _: Cluster) -> Bool {
    !subject.container.probes.isEmpty
  }
}

extension Container {
  var probes: [Probe] {
    [readinessProbe, startupProbe, livenessProbe].compactMap { $0.map(Probe.init) }
  }
}
