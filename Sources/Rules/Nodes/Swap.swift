import Flags
import Inventory

extension Nodes {
  static let swap = Rule(
    "nodes/swap",
    title: "Pods cannot use swap without a limit",
    problem: "Unlimited swap for pods",
    severity: .medium, urgency: .fragile,
    why: """
      A pod that uses swap heavily is not killed, but slows down every other pod on the node. \
      Before Kubernetes 1.28, failSwapOn: false is enough to allow this. Since 1.28 it depends on \
      swapBehavior, and 1.30 removed UnlimitedSwap.
      """,
    fix: Fix(
      """
      Set memorySwap.swapBehavior: LimitedSwap, and restart the kubelet. With cgroup v1, the \
      kubelet does not start with this value: remove the field and turn off swap instead. Pods \
      that rely on swap can then run out of memory, so change one node at a time.
      """,
      .set("memorySwap.swapBehavior", to: "LimitedSwap")),
    aliases: ["Swap"],
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      failSwapOn: true
      # fails
      -- KubeletConfiguration --
      failSwapOn: false
      memorySwap: {swapBehavior: ↓UnlimitedSwap}
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      # passes
      -- KubeletConfiguration --
      failSwapOn: false
      memorySwap: {swapBehavior: LimitedSwap}
      # fails
      -- KubeletConfiguration --
      failSwapOn: ↓false
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.26.15}}
      # passes
      -- KubeletConfiguration --
      failSwapOn: false
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.35.7}}
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("fail-swap-on", of: kubelet) { option in
      let behavior = kubelet["memorySwap.swapBehavior"]
      if behavior.isSet, behavior.value == "UnlimitedSwap" {
        return .fails("allows pods to use swap without a limit", at: behavior.location)
      }
      guard option.bool == false,
        let version = cluster.version(ofNode: kubelet) ?? kubelet.version,
        version < Version(major: 1, minor: 28)
      else { return .passes }
      return .fails(
        "allows pods to use swap without a limit (failSwapOn: false before Kubernetes 1.28)",
        at: option.location,
        fix: Fix(
          """
          Drain the node, and turn off swap (run swapoff -a and edit /etc/fstab). Only then set \
          failSwapOn: true, which stops the kubelet from starting while swap is on.
          """, .set("fail-swap-on", to: "true")))
    }
  }
}
