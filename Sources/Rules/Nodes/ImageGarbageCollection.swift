import Flags
import Inventory
import Text

extension Nodes {
  static let imageGarbageCollection = Rule(
    "nodes/image-garbage-collection",
    title: "Kubelets remove unused images before the disk is full",
    problem: "Image garbage collection is off or too late",
    severity: .medium, urgency: .fragile,
    why: """
      If the kubelet does not remove unused images in time, the disk fills up and pods are \
      evicted. Garbage collection starts when disk usage exceeds the high threshold and stops \
      below the low threshold.
      """,
    fix: Fix(
      """
      Set imageGCHighThresholdPercent and imageGCLowThresholdPercent to their defaults, 85 and \
      80.
      """,
      .set("image-gc-high-threshold", to: "85"),
      .set("image-gc-low-threshold", to: "80")),
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      imageGCHighThresholdPercent: 85
      imageGCLowThresholdPercent: 80
      # fails
      -- KubeletConfiguration --
      imageGCHighThresholdPercent: ↓100
      """,
    further: """
      # not applicable
      -- KubeletConfiguration --
      # fails
      -- KubeletConfiguration --
      imageGCHighThresholdPercent: ↓95
      # passes
      -- KubeletConfiguration --
      imageGCHighThresholdPercent: 95
      evictionHard: {imagefs.available: 5%}
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("image-gc-high-threshold", of: kubelet) { option in
      guard option.isSet || kubelet["image-gc-low-threshold"].isSet else { return .notApplicable }
      guard let high = option.int, let low = kubelet["image-gc-low-threshold"].int else {
        return .passes
      }
      let place = option.isSet ? option.location : kubelet["image-gc-low-threshold"].location
      // versions/valid-options reports thresholds with which the kubelet does not start.
      if high <= low { return .notApplicable }
      if high >= 100 {
        return .fails("never removes unused images: the high threshold is \(high)%", at: place)
      }
      guard let free = percent(kubelet["eviction-hard"].map["imagefs.available"]),
        high > 100 - free
      else { return .passes }
      // Under disk pressure, the kubelet removes unused images before it evicts pods.
      return .fails(
        "rejects new pods at \(100 - free)% disk usage, but its image GC threshold is \(high)%",
        at: place, fix: free > 15 ? fixForEarlyEviction : nil)
    }
  }

  private static let fixForEarlyEviction: Fix =
    "Lower both image thresholds to less than 100% minus imagefs.available in evictionHard."

  private static func percent(_ threshold: String?) -> Int? {
    guard let threshold, threshold.utf8.last == UInt8(ascii: "%") else { return nil }
    return Int(threshold.dropLast()).flatMap { (0...100).contains($0) ? $0 : nil }
  }
}
