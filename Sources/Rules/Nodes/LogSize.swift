import Flags
import Inventory
import Kubernetes

extension Nodes {
  static let logSize = Rule(
    "nodes/log-size",
    title: "No container can fill its node's disk with logs",
    problem: "One container's logs can fill the disk",
    severity: .medium, urgency: .fragile,
    why: """
      A container that logs too much can fill its node's disk, and the kubelet then evicts \
      other pods. Each container keeps up to containerLogMaxFiles files of containerLogMaxSize.
      """,
    fix: Fix(
      "Remove containerLogMaxSize and containerLogMaxFiles to use the defaults, 10Mi and 5.",
      .remove("container-log-max-size"),
      .remove("container-log-max-files")),
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      containerLogMaxSize: 50Mi
      # fails
      -- KubeletConfiguration --
      containerLogMaxSize: ↓1Gi
      """,
    further: """
      # not applicable
      -- KubeletConfiguration --
      # fails
      -- KubeletConfiguration --
      containerLogMaxSize: ↓500Mi
      -- Node --
      status: {capacity: {ephemeral-storage: 20Gi}}
      # fails
      -- KubeletConfiguration --
      containerLogMaxFiles: ↓1000
      # passes
      -- KubeletConfiguration --
      containerLogMaxSize: 500Mi
      -- Node --
      status: {capacity: {ephemeral-storage: 200Gi}}
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    let sizes = judge("container-log-max-size", of: kubelet) { judgeSize($0, kubelet, cluster) }
    guard case .notApplicable = sizes else { return sizes }
    return judge("container-log-max-files", of: kubelet) { judgeSize($0, kubelet, cluster) }
  }

  /// What one container may keep is judged, because few containers ever log as much.
  private static func judgeSize(_ option: Option, _ kubelet: Component, _ cluster: Cluster)
    -> Verdict
  {
    guard option.isSet else { return .notApplicable }
    guard let size = kubelet["container-log-max-size"].value.flatMap({ Quantity($0) }),
      size.units > 0, let files = kubelet["container-log-max-files"].int, files > 0
    else { return .passes }
    let each = Double(size.units) * Double(files)
    let disk = cluster.placement.node(ofHost: kubelet.host)?.capacity("ephemeral-storage").map {
      Double($0.units)
    }
    // The kubelet evicts pods when less than a tenth of the disk is free.
    guard each >= (disk ?? 50 * gibibyte) / 10 else { return .passes }
    let room = disk.map { " on a disk of \(Int($0 / gibibyte)) GiB" } ?? ""
    return .fails(
      "lets each container keep \(Int(min(each, 1e18) / gibibyte)) GiB of logs\(room)",
      at: option.location)
  }

  private static let gibibyte = 1_073_741_824.0
}
