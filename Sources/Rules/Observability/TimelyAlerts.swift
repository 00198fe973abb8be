import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let timelyAlerts = Rule(
    "observability/timely-alerts",
    title: "Control-plane outage alerts fire within an hour",
    problem: "Outage alert fires late",
    severity: .medium,
    why: """
      An alert fires only when its condition has been true for the whole duration in its for \
      field. Until then, no one is notified of the outage.
      """,
    fix: """
      Set the for field to a few minutes. For an alert that escalates a long outage, add a faster \
      alert with the same expression.
      """,
    examples: """
      # passes
      -- PrometheusRule --
      spec.groups:
      - name: etcd
        rules: [{alert: NoLeader, expr: etcd_server_has_leader == 0, for: 1m}]
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: etcd
        rules: [{alert: NoLeader, expr: etcd_server_has_leader == 0, for: ↓1d}]
      """,
    further: """
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: api
        rules:
        - alert: APIDown
          expr: absent(up{job="apiserver"} == 1)
          for: ↓5h
      # passes: the second alert escalates the first
      -- PrometheusRule --
      spec.groups:
      - name: etcd
        rules:
        - {alert: NoLeader, expr: etcd_server_has_leader == 0, for: 1m}
        - {alert: StillNoLeader, expr: etcd_server_has_leader == 0, for: 2h}
      # not applicable: a disk may fill for hours before anyone has to act
      -- PrometheusRule --
      spec.groups:
      - name: disks
        rules: [{alert: Full, expr: node_filesystem_avail_bytes < 1e9, for: 6h}]
      """,
    judging: watchers
  ) { watcher, _ in
    let alerts = watcher.object.prometheusRules.filter { outage(in: $0) != nil }
    for alert in alerts where isLate(alert) {
      guard let watched = outage(in: alert), !watcher.reportedInTime.contains(watched) else {
        continue
      }
      return .fails(
        "reports that \(watched) only after \(alert["for"]?.text ?? ""), in the alert \(alert["alert"]?.text ?? "")",
        at: alert["for"]?.location)
    }
    return alerts.isEmpty ? .notApplicable : .passes
  }

  private static func watchers(_ cluster: Cluster) -> [OutageWatcher] {
    if cluster.ruleObjects.isEmpty { return [] }
    let quick = Set(cluster.alertingRules.filter { !isLate($0) }.compactMap(outage))
    return cluster.ruleObjects.map { OutageWatcher(object: $0, reportedInTime: quick) }
  }

  private static func isLate(_ alert: Node) -> Bool {
    alert["for"]?.text.flatMap(GoDuration.seconds) ?? 0 > 3600
  }

  /// The outage that an alerting rule watches for, as it reads after "reports that".
  private static func outage(in rule: Node) -> String? {
    guard rule["alert"] != nil, let text = rule["expr"]?.text else { return nil }
    if text.holds("etcd_server_has_leader") { return "etcd has no leader" }
    guard text.holds("up{"), Query(text).tokens.contains("up") else { return nil }
    if text.holds("job=\"apiserver\"") { return "the API server is down" }
    let jobs: [StaticString] = ["job=\"etcd\"", "job=\"kube-etcd\"", "job=~\".*etcd.*\""]
    return jobs.contains(where: text.holds) ? "etcd is down" : nil
  }
}

/// A PrometheusRule, with the outages that any alert of the cluster reports in time.
private struct OutageWatcher: ObjectSubject {
  let object: Object
  let reportedInTime: Set<String>
}
