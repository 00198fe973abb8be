import Flags
import Inventory
import Text

extension Controllers {
  static let nodeFailureDetection = Rule(
    "controllers/node-failure-detection",
    title: "Failed nodes are detected in a reasonable time",
    problem: "Bad timings for node failure detection",
    severity: .medium, urgency: .fragile,
    why: """
      If the grace period is too short, one late heartbeat takes the pods of a healthy node out of \
      their Services. If it is too long, pods on failed nodes are not replaced for many minutes. \
      Kubelets renew their lease after a quarter of its duration, every 10s by default.
      """,
    fix: Fix(
      """
      If kubelets set nodeLeaseDurationSeconds above 40, remove it first, or healthy nodes can \
      become NotReady. Then remove --node-monitor-grace-period (default 50s since 1.32, 40s \
      before) and --node-monitor-period. If you need other values, keep the grace period at least \
      as long as the kubelets' nodeLeaseDurationSeconds.
      """,
      .remove("node-monitor-grace-period"),
      .remove("node-monitor-period")),
    needs: [.controllerManager],
    examples: """
      # passes
      cp-1$ kube-controller-manager --node-monitor-grace-period=40s --node-monitor-period=5s
      # fails
      cp-1$ kube-controller-manager ↓--node-monitor-grace-period=15s
      """,
    further: """
      # fails
      cp-1$ kube-controller-manager ↓--node-monitor-grace-period=20s
      -- KubeletConfiguration --
      nodeStatusUpdateFrequency: 10s
      # not applicable
      cp-1$ kube-controller-manager --leader-elect=true
      # fails
      cp-1$ kube-controller-manager ↓--node-monitor-grace-period=10m
      # fails: the grace period is 40s or 50s by default
      cp-1$ kube-controller-manager ↓--node-monitor-period=60s
      # passes: large clusters use long intervals for both
      cp-1$ kube-controller-manager --node-monitor-grace-period=5m
      -- KubeletConfiguration --
      nodeStatusUpdateFrequency: 1m
      # passes: the lease is still renewed every 10s
      cp-1$ kube-controller-manager --node-monitor-grace-period=40s
      -- KubeletConfiguration --
      nodeStatusUpdateFrequency: 1m
      """,
    judging: \.controllerManagers
  ) { manager, cluster in
    let grace = manager["node-monitor-grace-period"]
    let period = manager["node-monitor-period"]
    let isConfigured =
      grace.isSet || period.isSet
      || cluster.kubelets.contains { kubelet in
        ["node-status-update-frequency", "nodeLeaseDurationSeconds"].contains { kubelet[$0].isSet }
      }
    guard isConfigured else { return .notApplicable }
    // The default depends on the version; the shorter one is used here.
    let graceSeconds = grace.seconds ?? 40
    if period.isSet, let seconds = period.seconds, seconds >= graceSeconds {
      return .fails(
        "checks nodes only every \(period.value ?? ""), but the grace period is \(Int(graceSeconds))s",
        at: period.location)
    }
    if grace.isSet, graceSeconds < 20 {
      return .fails("marks nodes as failed after only \(grace.value ?? "")", at: grace.location)
    }
    for kubelet in cluster.kubelets {
      let lease = kubelet["nodeLeaseDurationSeconds"]
      let status = kubelet["node-status-update-frequency"]
      guard lease.isSet || grace.isSet, let duration = lease.seconds ?? lease.int.map(Double.init)
      else { continue }
      // Either heartbeat is enough. Without the option, an unchanged status is sent only every 5m.
      var interval = duration / 4
      let periods = [kubelet["nodeStatusReportFrequency"], status].filter(\.isSet).compactMap(
        \.seconds)
      if let seconds = periods.first(where: { $0 > 0 }) { interval = min(interval, seconds) }
      guard graceSeconds <= interval * 2 else { continue }
      return .fails(
        "marks nodes as failed after \(Int(graceSeconds))s, but \(kubelet.title) reports only "
          + "every \(Int(interval))s",
        at: grace.isSet ? grace.location : nil,
        related: [Related("the kubelet's interval", at: lease.location)])
    }
    if grace.isSet, graceSeconds > 300 {
      return .fails("marks nodes as failed only after \(grace.value ?? "")", at: grace.location)
    }
    return .passes
  }
}
