import Flags
import Inventory

extension HA {
  static let agreeingControllers = Rule(
    "ha/agreeing-controllers",
    title: "All controller managers and schedulers have the same configuration",
    problem: "Controller managers or schedulers are configured differently",
    severity: .medium,
    why: """
      Only the leader is active, so a setting that differs on another instance takes effect when \
      that instance takes over. The cluster then behaves differently without any configuration \
      change.
      """,
    fix: "Set the option to the same value on every control-plane host.",
    needs: [.controlPlane],
    examples: """
      # passes
      cp-{1..2}$ kube-controller-manager --bind-address=10.0.#.11 --cluster-cidr=10.244.0.0/16
      # fails
      cp-{1..2}$ kube-controller-manager --node-cidr-mask-size=24
      cp-3$ kube-controller-manager ↓--node-cidr-mask-size=26
      """,
    further: """
      # fails: the same path, but different files
      cp-{1..2}$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      -- KubeSchedulerConfiguration --
      parallelism: 16
      -- hosts/cp-2/etc/kubernetes/scheduler.yaml --
      ↓apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      parallelism: 32
      # not applicable: a single scheduler
      cp-1$ kube-scheduler --leader-elect=true
      # passes: the same values, written differently
      cp-1$ kube-controller-manager --allocate-node-cidrs=True --node-monitor-grace-period=1m
      cp-2$ kube-controller-manager --allocate-node-cidrs=true --node-monitor-grace-period=60s \
      --node-cidr-mask-size-ipv4=24
      """,
    judging: \.sharedControllerOptions
  ) { shared, _ in shared.verdict }
}

extension Cluster {
  fileprivate var sharedControllerOptions: [SharedOption] {
    shared(
      .kubeControllerManager, "the controller managers",
      [
        ("cluster-cidr", .text), ("service-cluster-ip-range", .text),
        ("allocate-node-cidrs", .text), ("node-cidr-mask-size", .text),
        ("node-cidr-mask-size-ipv4", .text), ("node-cidr-mask-size-ipv6", .text),
        ("cluster-name", .text), ("cluster-signing-duration", .text), ("controllers", .text),
        ("feature-gates", .text), ("node-monitor-grace-period", .text),
        ("terminated-pod-gc-threshold", .text),
        ("leader-elect-resource-name", .text), ("leader-elect-resource-namespace", .text),
        ("cloud-provider", .text), ("service-account-private-key-file", .presence),
        ("root-ca-file", .presence), ("cluster-signing-cert-file", .presence),
      ])
      + shared(
        .kubeScheduler, "the schedulers",
        [
          ("feature-gates", .text), ("leader-elect-resource-name", .text),
          ("config", .document(["KubeSchedulerConfiguration"])),
        ])
  }
}
