import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let timeToStart = Rule(
    "workloads/time-to-start",
    title: "Liveness probes allow containers enough time to start",
    problem: "Liveness probe can interrupt startup",
    severity: .medium,
    why: """
      A liveness probe that gives up before the readiness probe starts can restart a slow \
      container before it is up. The container may then restart in a loop.
      """,
    fix: """
      Add a startupProbe that allows for the slowest startup, or set initialDelaySeconds higher on \
      the liveness probe than on the readiness probe.
      """,
    needs: [.manifests],
    traits: [.design],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 60}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 60}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe:
          ↓tcpSocket: {port: 80}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 45}
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        startupProbe: {tcpSocket: {port: 80}}
        livenessProbe: {tcpSocket: {port: 80}}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 45}
      # not applicable
      -- Deployment --
      # fails: three tries, one second apart
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, startupProbe: ↓{tcpSocket: {port: 80}, periodSeconds: 1}}
      """,
    judging: \.runningContainers, where: concerns
  ) { subject, _ in
    let container = subject.container
    if let startup = container.startupProbe.map(Probe.init) {
      return verdict(onStartup: startup)
    }
    guard let liveness = container.livenessProbe.map(Probe.init),
      let readiness = container.readinessProbe.map(Probe.init)
    else { return .passes }
    // The last failure that counts comes one period before the end of all periods.
    let (end, overflow) = liveness.initialDelay.addingReportingOverflow(
      liveness.patience - liveness.period)
    // A short delay is a habit, and says nothing about the time to start.
    if overflow || end >= readiness.initialDelay || readiness.initialDelay <= 10 { return .passes }
    return .fails(
      """
      can be restarted after \(end) s, but its readinessProbe starts only after \
      \(readiness.initialDelay) s
      """, at: liveness.location, related: [Related("readinessProbe", at: readiness.location)],
      fix: readiness.initialDelay >= 1000
        ? "Lower the readinessProbe's initialDelaySeconds: it is in seconds, not milliseconds."
        : nil)
  }

  /// A short period with the default failureThreshold of 3 ends the start after a few seconds.
  private static func verdict(onStartup probe: Probe) -> Verdict {
    guard max(probe.initialDelay, probe.patience, probe.timeout) < 10 else { return .passes }
    let end = probe.initialDelay + probe.patience - probe.period + probe.timeout
    if end >= 10 { return .passes }
    return .fails(
      "is restarted if startup takes more than \(end) s", at: probe.location,
      fix:
        "Raise the startupProbe's failureThreshold to allow for the slowest startup, for example after a crash."
    ).relying(on: probe.node.entries.map(\.value).filter { !$0.isMapping })
  }

  private static func concerns(_ subject: WorkloadContainer, in _: Cluster) -> Bool {
    subject.container.startupProbe != nil
      || subject.container.livenessProbe != nil && subject.container.readinessProbe != nil
  }
}
