import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let schedulerConfiguration = Rule(
    "versions/scheduler-configuration",
    title: "The scheduler configuration uses a supported API version",
    problem: "Scheduler configuration version was removed",
    severity: .critical, urgency: .broken,
    why: """
      The scheduler does not start if its configuration uses a removed API version, so new pods \
      stay Pending. Kubernetes 1.28 and 1.29 removed the beta versions.
      """,
    fix: """
      Change the configuration to kubescheduler.config.k8s.io/v1, and remove the SelectorSpread \
      plugin, which PodTopologySpread replaces. On Kubernetes 1.23 and 1.24, use v1beta3 instead; \
      on 1.19 to 1.22, use v1beta1.
      """,
    examples: """
      # passes
      -- Node --
      status.nodeInfo.kubeletVersion: v1.36.4
      -- KubeSchedulerConfiguration --
      leaderElection: {leaderElect: true}
      # fails
      -- Node --
      status.nodeInfo.kubeletVersion: v1.36.4
      -- hosts/cp-1/etc/kubernetes/scheduler.yaml --
      apiVersion: ↓kubescheduler.config.k8s.io/v1beta2
      kind: KubeSchedulerConfiguration
      leaderElection: {leaderElect: true}
      """,
    further: """
      # not assessed
      -- hosts/cp-1/etc/kubernetes/scheduler.yaml --
      apiVersion: kubescheduler.config.k8s.io/v1beta2
      kind: KubeSchedulerConfiguration
      leaderElection: {leaderElect: true}
      # passes
      -- Node --
      status.nodeInfo.kubeletVersion: v1.27.16
      -- hosts/cp-1/etc/kubernetes/scheduler.yaml --
      apiVersion: kubescheduler.config.k8s.io/v1beta3
      kind: KubeSchedulerConfiguration
      leaderElection: {leaderElect: true}
      # fails
      -- Node --
      status.nodeInfo.kubeletVersion: v1.24.17
      -- hosts/cp-1/etc/kubernetes/scheduler.yaml --
      apiVersion: ↓kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      leaderElection: {leaderElect: true}
      """,
    judging: \.schedulerConfigurations
  ) { document, cluster in
    let schedulers = cluster.schedulers
    let own = schedulers.first { document.file.path.contains("/\($0.host)/") } ?? schedulers.first
    // The version of a running scheduler is the most reliable.
    guard let minor = (own?.version ?? cluster.version)?.minor else {
      return .notAssessed(missing: .kubernetesVersion)
    }
    let place = document.node["apiVersion"]?.location
    if let life = APILifecycle.of(document.apiVersion, document.kind), life.removed <= minor {
      return .fails(
        "uses \(document.apiVersion), which was removed in Kubernetes 1.\(life.removed)", at: place)
    }
    if document.apiVersion == "kubescheduler.config.k8s.io/v1", minor < 25 {
      return .fails(
        "uses \(document.apiVersion), which was introduced in Kubernetes 1.25", at: place)
    }
    return .passes
  }
}
