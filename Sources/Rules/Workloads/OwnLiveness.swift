import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let ownLiveness = Rule(
    "workloads/own-liveness",
    title: "Liveness probes check the pod itself, not its dependencies",
    problem: "Liveness probe checks a dependency",
    severity: .medium,
    why: """
      If a liveness probe checks a dependency, an outage of that dependency restarts every pod \
      that uses it. The restarts do not help, and their load slows the recovery.
      """,
    fix: """
      Make the liveness probe check only the process itself on localhost. If a pod cannot serve \
      requests without a dependency, check that in the readiness probe.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {exec: {command: [curl, -f, "http://localhost:80/"]}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {exec: {command: ↓[sh, -c, "pg_isready -h db -U web"]}}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {exec: {command: ↓[curl, -fsS, "https://api.example/health"]}}
      # passes: the host is the pod itself
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {exec: {command: [sh, -c, 'redis-cli -h "$POD_IP" ping']}}
      # not applicable: a readiness probe may check dependencies
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        readinessProbe: {exec: {command: [nc, -z, db, "5432"]}}
      # fails: the paths are swapped
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {httpGet: {port: 80, path: ↓/health/ready}}
        readinessProbe: {httpGet: {port: 80, path: /health/live}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: SPRING_DATASOURCE_URL, value: "jdbc:postgresql://db/shop"}]
        livenessProbe: {httpGet: {path: ↓/actuator/health, port: 8080}}
      """,
    judging: \.runningContainers, where: concerns
  ) { subject, cluster in
    if let path = swappedPath(of: subject.container) {
      return .fails(
        "checks readiness in its livenessProbe, and liveness in its readinessProbe",
        at: path.location, fix: "Swap the paths of the two probes.")
    }
    if let path = pathOfSpring(in: subject, cluster) {
      return .fails(
        "has a livenessProbe on /actuator/health, which fails when its database is down",
        at: path.location,
        fix: """
          Use /actuator/health/liveness, which Spring Boot has served since 2.3, and check that it \
          needs no login. If the database is excluded from the application's health check, waive \
          the finding.
          """)
    }
    guard let probe = subject.container.livenessProbe,
      let host = ProbeCommand(probe)?.askedHost
    else { return .passes }
    let name = host.pieces(".").first.map(String.init) ?? host
    let isItself =
      name == subject.workload.name || name.hasPrefix("\(subject.workload.name)-0")
      || cluster.services(of: subject.workload).contains { $0.name == name }
    if isItself { return .passes }
    return .fails(
      "has a livenessProbe that checks \(host), so it is restarted when \(host) is down",
      at: probe["exec"]["command"]?.location,
      fix: addressServices.contains(host) ? fixForKillSwitches : nil)
  }

  /// They tell a client its public address.
  private static let addressServices = [
    "ipinfo.io", "ifconfig.co", "ifconfig.me", "ifconfig.io", "icanhazip.com", "api.ipify.org",
    "am.i.mullvad.net",
  ]

  private static let fixForKillSwitches: Fix = """
    If the probe stops the container when its VPN is down, keep it until a firewall or a NetworkPolicy \
    blocks traffic outside the tunnel. Otherwise, make it check only the process itself.
    """

  /// The path of the liveness probe, if each probe has the path that is named after the other.
  private static func swappedPath(of container: Container) -> Node? {
    let live = container.livenessProbe["httpGet"]["path"]
    let ready = container.readinessProbe["httpGet"]["path"]
    return ["ready", "readyz", "readiness"].contains(live?.text?.lastPiece("/"))
      && ["live", "livez", "alive", "liveness"].contains(ready?.text?.lastPiece("/")) ? live : nil
  }

  /// docs.spring.io, "Kubernetes Probes": the path without a group includes every data source.
  private static func pathOfSpring(in subject: WorkloadContainer, _ cluster: Cluster) -> Node? {
    guard let path = subject.container.livenessProbe["httpGet"]["path"],
      path.text?.hasSuffix("/actuator/health") == true
    else { return nil }
    let variables = cluster.variables(of: subject.container, in: subject.workload)
    return variables["SPRING_DATASOURCE_URL"]?.isShared == false
      && variables["MANAGEMENT_HEALTH_DB_ENABLED"] == nil
      ? path : nil
  }

  private static func concerns(_ subject: WorkloadContainer, in cluster: Cluster) -> Bool {
    subject.container.livenessProbe["exec"].given != nil
      || swappedPath(of: subject.container) != nil || pathOfSpring(in: subject, cluster) != nil
  }
}
