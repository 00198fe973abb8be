import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let podsWithinLimitRanges = Rule(
    "quotas/pods-within-limit-ranges",
    title: "Pods stay within the LimitRange of their namespace",
    problem: "Pod is outside the LimitRange",
    severity: .high,
    why: """
      The API server rejects pods whose total requests or limits are outside the LimitRange, so \
      the workload cannot create pods. It also rejects pods that omit a value that the LimitRange \
      restricts.
      """,
    fix: "Change the requests and limits of the containers, or the LimitRange.",
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {memory: 1Gi}}
      -- LimitRange bounds --
      spec.limits: [{type: Pod, max: {memory: 1Gi}}]
      # fails
      -- Deployment ↓web --
      spec.template.spec.containers:
      - {name: a, image: "a:1", resources: {limits: {memory: 600Mi}}}
      - {name: b, image: "b:1", resources: {limits: {memory: 600Mi}}}
      -- LimitRange bounds --
      spec.limits: [{type: Pod, max: {memory: 1Gi}}]
      """,
    further: """
      # fails
      -- Deployment ↓web --
      -- LimitRange bounds --
      spec.limits: [{type: Pod, max: {memory: 1Gi}}]
      # fails
      -- Deployment ↓web --
      -- LimitRange bounds --
      spec.limits: [{type: Pod, min: {cpu: 100m}}]
      # fails
      -- Deployment ↓web --
      spec.template.spec.containers:
      - {name: web, resources: {requests: {memory: 100Mi}, limits: {memory: 300Mi}}}
      -- LimitRange bounds --
      spec.limits: [{type: Pod, maxLimitRequestRatio: {memory: 2}}]
      # passes: the default of the containers sets the limit that the pod needs
      -- Deployment --
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, default: {memory: 128Mi}}
      - {type: Pod, max: {memory: 1Gi}}
      # not applicable
      -- Deployment --
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, max: {memory: 1Gi}}
      # not assessed
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {limits: {memory: "${MEMORY}"}}}]
      -- LimitRange bounds --
      spec.limits: [{type: Pod, max: {memory: 1Gi}, maxLimitRequestRatio: {memory: 2}}]
      # not applicable
      -- Deployment --
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, _ in
    // kubernetes plugin/pkg/admission/limitranger/admission.go, PodValidateLimitFunc.
    // A tool fills in `${MEMORY}`.
    let resources = Self.resources.filter { name in
      group.workload.template.containers.allSatisfy { container in
        ["requests", "limits"].allSatisfy {
          !container.writes($0, name) || Quantity(container.resources[$0][name]) != nil
        }
      }
    }
    for item in podItems(group) {
      for entry in item["max"].entries where resources.contains(entry.key) {
        guard let most = Quantity(entry.value) else { continue }
        guard let limit = amount("limits", entry.key, of: group) else {
          return fails(
            "has no \(entry.key.asResourceName) limit, but the LimitRange allows at most \(most) per pod",
            entry)
        }
        let largest = max(limit, amount("requests", entry.key, of: group) ?? .zero)
        if largest > most {
          return fails(
            "can use \(largest) \(entry.key.asResourceName) per pod, above the maximum of \(most)",
            entry)
        }
      }
      for entry in item["maxLimitRequestRatio"].entries where resources.contains(entry.key) {
        let problem = excess(
          overRatio: entry, request: amount("requests", entry.key, of: group),
          limit: amount("limits", entry.key, of: group))
        if let problem { return fails(problem, entry) }
      }
      for entry in item["min"].entries where resources.contains(entry.key) {
        guard let least = Quantity(entry.value) else { continue }
        guard let request = amount("requests", entry.key, of: group) else {
          return fails(
            "has no \(entry.key.asResourceName) request, but the LimitRange requires \(least) per pod",
            entry)
        }
        if request < least {
          return fails(
            "requests \(request) \(entry.key.asResourceName) per pod, below the minimum of \(least)",
            entry)
        }
      }
    }
    return resources.count == Self.resources.count ? .passes : .notAssessed(missing: .finalValues)
  }

  private static let resources: Set<String> = ["cpu", "memory", "ephemeral-storage"]

  private static func concerns(_ group: PodGroup, in _: Cluster) -> Bool {
    group.workload.kind != "PodTemplate" && !podItems(group).isEmpty
  }

  private static func podItems(_ group: PodGroup) -> [Node] {
    group.bounds.ranges.flatMap { range in
      range.spec["limits"].items.filter { $0["type"]?.text == "Pod" }
    }
  }

  /// The total request or limit of the pod; nil if none of its containers sets one.
  private static func amount(
    _ list: String, _ resource: String, of group: PodGroup
  ) -> Quantity? {
    let workload = group.workload
    let isSet =
      workload.hasPodLevel(list, resource)
      || workload.template.containers.contains { container in
        container.role != .ephemeral
          && (list == "limits"
            ? workload.effectiveLimit(resource, of: container, group.bounds)
            : workload.effectiveRequest(resource, of: container, group.bounds)) != nil
      }
    return isSet ? workload.podAmount(list, resource, group.bounds) : nil
  }

  private static func fails(_ message: String, _ entry: Node.Entry) -> Verdict {
    .fails(message, related: [Related("LimitRange", at: entry.value.location)])
  }
}
