import Inventory
import Kubernetes

extension Workloads {
  static let readinessAfterStart = Rule(
    "workloads/readiness-after-start",
    title: "Readiness is also checked after startup",
    problem: "Failing container keeps getting requests",
    severity: .medium,
    why: """
      The Service keeps sending traffic to an unresponsive container, so requests time out. A \
      startup probe does not help, because it stops running after its first success.
      """,
    fix: readinessProbe.fix,
    needs: [.manifests],
    traits: [.availability, .design],
    examples: """
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        startupProbe: {httpGet: {path: /ready, port: 8080}}
        readinessProbe: {httpGet: {path: /ready, port: 8080}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - ↓name: web
        startupProbe: {httpGet: {path: /ready, port: 8080}}
      """,
    further: """
      # fails: the old pod is gone before the new one starts
      -- Deployment --
      spec.replicas: 1
      spec.strategy: {type: Recreate}
      spec.template.spec.containers:
      - ↓name: web
      # fails
      -- StatefulSet --
      spec.replicas: 1
      spec.template.spec.containers:
      - ↓name: web
      # not applicable: workloads/readiness-probe covers other containers
      -- Deployment --
      spec.replicas: 1
      # not applicable: no Service sends requests to it
      -- no Service --
      -- StatefulSet --
      """,
    judging: probedContainers, where: concerns
  ) { subject, _ in
    if subject.container.readinessProbe != nil { return .passes }
    return subject.container.startupProbe == nil
      ? .fails("has no readinessProbe", fix: plainFix(for: subject.container))
      : .fails(
        "has a startupProbe, but no readinessProbe",
        fix: fixAfterStartupProbe(of: subject.container).adding(
          subject.container.livenessProbe == nil
            ? nil : "Give it a lower failureThreshold than the livenessProbe."))
  }

  /// The commands of RabbitMQ start a virtual machine each time (rabbitmq.com/docs/monitoring, "Health
  /// Checks as Readiness Probes").
  private static func fixAfterStartupProbe(of container: Container) -> Fix {
    container.image?.baseName == "rabbitmq"
      ? "Add a readinessProbe with tcpSocket on the AMQP port."
      : "Add a readinessProbe with the same request and timeoutSeconds as the startupProbe."
  }

  private static func concerns(_ subject: WorkloadContainer, in cluster: Cluster) -> Bool {
    !subject.workload.isCache && !subject.workload.isConsole
      && !["istio-proxy", "linkerd-proxy", "kube-rbac-proxy"].contains(subject.container.name)
      && startsHarmlessly(subject, in: cluster)
  }
}
