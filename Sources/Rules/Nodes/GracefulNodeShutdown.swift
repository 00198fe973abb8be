import Flags
import Inventory
import Kubernetes
import YAML

extension Nodes {
  private static let settingShutdownPeriods = Fix(
    """
    Set shutdownGracePeriod: 30s and shutdownGracePeriodCriticalPods: 10s in the \
    KubeletConfiguration. For a longer period on Ubuntu or Debian, first raise logind's \
    InhibitDelayMaxSec: unattended-upgrades sets it to 30, which stops the kubelet from enabling \
    the feature.
    """,
    .set("shutdownGracePeriod", to: "30s"),
    .set("shutdownGracePeriodCriticalPods", to: "10s"))

  static let gracefulNodeShutdown = Rule(
    "nodes/graceful-node-shutdown",
    title: "Nodes terminate pods gracefully on shutdown",
    problem: "Graceful node shutdown is off",
    severity: .low,
    why: """
      Without graceful node shutdown, a reboot kills all pods on the node immediately: requests \
      are aborted, and volumes stay attached to the node.
      """,
    fix: settingShutdownPeriods,
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      shutdownGracePeriod: 60s
      shutdownGracePeriodCriticalPods: 15s
      # fails
      -- ↓KubeletConfiguration --
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      shutdownGracePeriod: ↓0s
      # fails
      -- KubeletConfiguration --
      shutdownGracePeriod: ↓30s
      shutdownGracePeriodCriticalPods: 30s
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      # not applicable: the feature is off by default before 1.21
      w-1$ kubelet --v=2
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.20.15}}
      # not applicable: kops turns the feature off with the VPC network of AWS
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: shop.example.com}
      spec:
        kubernetesVersion: 1.33.2
        networking: {amazonvpc: {}}
        kubelet: {shutdownGracePeriod: 60s}
      # passes: the periods are set by priority
      -- KubeletConfiguration --
      shutdownGracePeriodByPodPriority: [{priority: 0, shutdownGracePeriodSeconds: 60}]
      # passes: the other file is a backup from an upgrade
      -- hosts/cp-1/etc/kubernetes/tmp/kubeadm-kubelet-config1/config.yaml --
      {apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration}
      -- hosts/cp-1/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      shutdownGracePeriod: 30s
      shutdownGracePeriodCriticalPods: 10s
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    if kubelet.isBefore(21) || cluster.kopsForbidsGracefulShutdown { return .notApplicable }
    return judge("shutdownGracePeriod", of: kubelet) { option in
      let byPriority = "shutdownGracePeriodByPodPriority"
      let hasPriorities = kubelet.options.settings.contains {
        $0.name == byPriority && !$0.value.isEmpty
      }
      if hasPriorities { return .passes }
      guard let total = option.seconds, total > 0 else {
        return .fails(
          "kills its pods immediately when the node shuts down",
          at: cluster.place(of: option, on: kubelet),
          fix: settingShutdownPeriods.requiring(gate: "GracefulNodeShutdown", on: kubelet))
      }
      let critical = kubelet["shutdownGracePeriodCriticalPods"].seconds ?? 0
      if critical < total { return .passes }
      return .fails(
        "gives regular pods no time to shut down: critical pods get all \(option.value ?? "")",
        at: cluster.place(of: option, on: kubelet))
    }
  }
}

extension Cluster {
  /// With the VPC network of AWS, kops sets 0s whatever the Cluster specifies, because network
  /// interfaces would leak (pkg/model/components/kubelet.go).
  fileprivate var kopsForbidsGracefulShutdown: Bool {
    guard installer == .kops else { return false }
    let networks =
      kopsClusters.map { $0.spec["networking"] }
      + configurations("NodeupConfiguration").map { $0.node["Networking"] }
    return networks.contains { $0["amazonvpc"] != nil || $0["amazonVPC"] != nil }
  }
}
