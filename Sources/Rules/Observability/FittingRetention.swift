import Inventory
import Kubernetes
import YAML

extension Observability {
  static let fittingRetention = Rule(
    "observability/fitting-retention",
    title: "The Prometheus size limit is below its volume size",
    problem: "Prometheus can fill its volume",
    severity: .medium, urgency: .fragile,
    why: """
      Prometheus deletes old data when it reaches retentionSize, and needs more room while it \
      compacts. On a full volume it stops storing samples.
      """,
    fix: """
      If the volume has been expanded, set its actual size in volumeClaimTemplate; this restarts \
      all replicas at once. Set retentionSize to at most 85% of that size; in this field, GB means \
      GiB. Prometheus deletes the oldest data above the new limit.
      """,
    examples: """
      # passes
      -- Prometheus --
      spec.storage.volumeClaimTemplate.spec.resources.requests.storage: 50Gi
      spec.retentionSize: 40GB
      # fails
      -- Prometheus --
      spec.storage.volumeClaimTemplate.spec.resources.requests.storage: 50Gi
      spec.retentionSize: ↓50GB
      """,
    judging: \.prometheusObjects
  ) { prometheus, _ in
    let volume = prometheus.spec["storage"]["volumeClaimTemplate"]["spec"]["resources"]["requests"][
      "storage"]
    guard let node = prometheus.spec["retentionSize"], let text = node.text,
      let limit = Quantity(String(text.prefix { $0 != "i" && $0 != "B" }) + "i"),
      let size = Quantity(volume)
    else { return .notApplicable }
    return limit < size
      ? .passes : .fails("keeps up to \(text) on a volume of \(size)", at: node.location)
  }
}

extension Cluster {
  fileprivate var prometheusObjects: [Object] { objects("Prometheus") }
}
