import Inventory
import Kubernetes
import YAML

extension Quotas {
  static let ephemeralStorage = Rule(
    "quotas/ephemeral-storage",
    title: "Pods limit their ephemeral storage",
    problem: "No ephemeral storage limit",
    severity: .info,
    why: """
      A pod without a limit can fill its node's disk, and the kubelet then evicts other pods too. \
      Logs, emptyDir volumes and writable container layers share this disk.
      """,
    fix: """
      Set requests and limits for ephemeral-storage, or a sizeLimit for each emptyDir. The kubelet \
      evicts a pod that exceeds its limit, so measure its usage first.
      """,
    aliases: ["container-ephemeral-storage-request-and-limit", "WRK026"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {ephemeral-storage: 1Gi}}
      # fails
      -- Deployment ↓web --
      spec.template.spec:
        volumes: [{name: tmp, emptyDir: {}}]
        containers:
        - name: web
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec:
        volumes: [{name: tmp, emptyDir: {sizeLimit: 64Mi}}]
        containers:
        - name: web
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      # passes: the claim replaces the volume
      -- StatefulSet db --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]
      spec.template.spec:
        volumes: [{name: data, emptyDir: {}}]
        containers:
        - name: db
          volumeMounts: [{name: data, mountPath: /data}]
      # not applicable: the container may write nothing
      -- Deployment --
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, _ in
    let workload = group.workload
    if workload.hasPodLevel("limits", "ephemeral-storage") { return .passes }
    // A claim replaces the volume of its name, which the API server may have made an emptyDir.
    let claims = workload.spec["volumeClaimTemplates"].items.map { $0["metadata"]["name"]?.text }
    let open = workload.template.diskVolumes.filter { volume in
      if claims.contains(volume["name"]?.text) { return false }
      guard Quantity(volume["emptyDir"]["sizeLimit"]) == nil else { return false }
      let users = workload.template.running.filter { container in
        container.volumeMounts.contains { $0["name"]?.text == volume["name"]?.text }
      }
      return users.contains {
        workload.effectiveLimit("ephemeral-storage", of: $0, group.bounds) == nil
      }
    }
    guard let first = open.first?["name"]?.text else { return .passes }
    let more = open.count > 1 ? " and \(open.count - 1) more" : ""
    return .fails("has no size limit for emptyDir \(first)\(more)")
  }

  private static func concerns(_ group: PodGroup, in _: Cluster) -> Bool {
    let limit = group.workload.template.running.contains {
      $0.resources["limits"]["ephemeral-storage"].given != nil
    }
    return limit || !group.workload.template.diskVolumes.isEmpty
  }
}

extension PodTemplate {
  /// The emptyDir volumes that are on the disk of the node.
  fileprivate var diskVolumes: [Node] {
    volumes.filter { $0.isEmptyDir && $0["emptyDir"]["medium"]?.text != "Memory" }
  }
}
