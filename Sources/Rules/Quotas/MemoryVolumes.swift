import Inventory
import Kubernetes
import YAML

extension Quotas {
  static let memoryVolumes = Rule(
    "quotas/memory-volumes",
    title: "In-memory volumes have a size limit",
    problem: "In-memory volume without a size limit",
    severity: .low, urgency: .other,
    why: """
      Without a size limit, an emptyDir with medium Memory can use up the node's memory. With a \
      sizeLimit above the memory limit, the container is killed before the volume is full.
      """,
    fix: "Set the volume's sizeLimit below the memory limit of the containers that mount it.",
    aliases: ["require-emptydir-requests-limits"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec:
        volumes:
        - name: fast
          emptyDir: {sizeLimit: 64Mi, medium: Memory}
        containers:
        - name: web
          volumeMounts: [{name: fast, mountPath: /fast}]
          resources: {limits: {memory: 128Mi}}
      # fails
      -- Deployment --
      spec.template.spec:
        volumes:
        - name: fast
          emptyDir: ↓{medium: Memory}
        containers:
        - name: web
          volumeMounts: [{name: fast, mountPath: /fast}]
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec:
        volumes:
        - name: fast
          emptyDir: {sizeLimit: 64Mi, medium: Memory}
        containers:
        - name: web
          volumeMounts: [{name: fast, mountPath: /fast}]
      # fails
      -- Deployment --
      spec.template.spec:
        volumes:
        - name: fast
          emptyDir: {sizeLimit: ↓1Gi, medium: Memory}
        containers:
        - name: web
          volumeMounts: [{name: fast, mountPath: /fast}]
          resources: {limits: {memory: 128Mi}}
      # passes: the memory limit of the container also limits the volume
      -- Deployment --
      spec.template.spec:
        volumes:
        - name: fast
          emptyDir: {medium: Memory}
        containers:
        - name: web
          volumeMounts: [{name: fast, mountPath: /fast}]
          resources: {limits: {memory: 128Mi}}
      # not applicable
      -- Deployment --
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, _ in
    for volume in group.workload.template.volumes
    where volume["emptyDir"]["medium"]?.text == "Memory" {
      let name = volume["name"]?.text ?? ""
      let users = group.workload.template.containers.filter { container in
        container.volumeMounts.contains { $0["name"]?.text == name }
      }
      let isOfPod = group.workload.hasPodLevel("limits", "memory")
      let limits = users.map { group.workload.effectiveLimit("memory", of: $0, group.bounds) }
      let size = volume["emptyDir"]["sizeLimit"]
      if let bound = Quantity(size), !isOfPod, !limits.isEmpty {
        let known = limits.compactMap { $0 }
        let sum = known.reduce(.zero, +)
        if known.count == limits.count, bound > sum {
          return .fails(
            "has in-memory volume \(name) of \(bound), above its containers' memory limit of \(sum)",
            at: size?.location)
        }
      }
      let isBounded = Quantity(size) != nil || isOfPod || limits.allSatisfy { $0 != nil }
      if isBounded && !(limits.isEmpty && Quantity(size) == nil) { continue }
      return .fails(
        "has in-memory volume \(name) without a sizeLimit or a container memory limit",
        at: volume["emptyDir"]?.location,
        fix: """
          Set sizeLimit on the volume. If a container that mounts it has a memory limit, keep that \
          limit above the sizeLimit.
          """)
    }
    return .passes
  }

  private static func concerns(_ group: PodGroup, in _: Cluster) -> Bool {
    group.workload.template.volumes.contains { $0["emptyDir"]["medium"]?.text == "Memory" }
  }
}
