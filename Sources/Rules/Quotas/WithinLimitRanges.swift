import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let withinLimitRanges = Rule(
    "quotas/within-limit-ranges",
    title: "Containers stay within the LimitRange of their namespace",
    problem: "Container is outside the LimitRange",
    severity: .high,
    why: """
      The API server rejects pods with a container outside the min and max of a LimitRange, so the \
      workload cannot create pods.
      """,
    fix: "Change the requests and limits of the container, or the LimitRange.",
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {memory: 1Gi}}
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, max: {memory: 1Gi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {memory: ↓2Gi}}
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, max: {memory: 1Gi}}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: ↓1m}}
      -- LimitRange bounds --
      spec.limits: [{type: Container, min: {cpu: 10m}}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: ↓100m}, limits: {cpu: 1}}
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, maxLimitRequestRatio: {cpu: 4}}
      # fails: the default limit counts for the ratio
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {cpu: ↓500m}}}]
      -- LimitRange bounds --
      spec.limits: [{type: Container, default: {cpu: 1}, maxLimitRequestRatio: {cpu: 1.5}}]
      # fails: a ratio requires a limit
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {cpu: ↓1}}}]
      -- LimitRange bounds --
      spec.limits: [{type: Container, maxLimitRequestRatio: {cpu: 4}}]
      # not applicable
      -- Deployment --
      """,
    judging: \.allContainers, where: concerns
  ) { subject, cluster in
    let resources = subject.container.resources
    let bounds = cluster.placement.limitRanges(of: subject.workload)
    var faults = Faults()
    for range in bounds.ranges {
      for item in range.spec["limits"].items where item["type"]?.text == "Container" {
        for entry in item["max"].entries {
          guard let most = Quantity(entry.value), let own = resources["limits"][entry.key],
            let amount = Quantity(own), amount > most
          else { continue }
          faults.add(
            Verdict.fails(
              "sets its \(entry.key.asResourceName) limit to \(own.text ?? ""), above the maximum of \(most)",
              at: own.location, related: [Related("maximum", at: entry.value.location)]),
            as: "max \(entry.key)", orAt: subject.container.location)
        }
        for entry in item["maxLimitRequestRatio"].entries {
          let (workload, container) = (subject.workload, subject.container)
          let own = ["requests", "limits"].filter { container.writes($0, entry.key) }.map {
            resources[$0][entry.key]
          }
          guard container.role != .ephemeral, own.allSatisfy({ Quantity($0) != nil }),
            [bounds.request(entry.key), bounds.limit(entry.key)].allSatisfy({
              $0 == nil || Quantity($0) != nil
            }),
            let problem = excess(
              overRatio: entry,
              request: workload.effectiveRequest(entry.key, of: container, bounds),
              limit: workload.effectiveLimit(entry.key, of: container, bounds))
          else { continue }
          faults.add(
            Verdict.fails(
              problem, at: own.first??.location,
              related: [Related("maxLimitRequestRatio", at: entry.value.location)]),
            as: "ratio \(entry.key)", orAt: subject.container.location)
        }
        for entry in item["min"].entries {
          guard let least = Quantity(entry.value),
            let own = resources["requests"][entry.key] ?? resources["limits"][entry.key],
            let amount = Quantity(own), amount < least
          else { continue }
          faults.add(
            Verdict.fails(
              "sets its \(entry.key.asResourceName) request to \(own.text ?? ""), below the minimum of \(least)",
              at: own.location, related: [Related("minimum", at: entry.value.location)]),
            as: "min \(entry.key)", orAt: subject.container.location)
        }
      }
    }
    return faults.verdict ?? .passing(on: [resources])
  }

  /// kubernetes `plugin/pkg/admission/limitranger/admission.go`, `limitRequestRatioConstraint`.
  static func excess(overRatio entry: Node.Entry, request: Quantity?, limit: Quantity?) -> String? {
    guard let ratio = Quantity(entry.value) else { return nil }
    let resource = entry.key.asResourceName
    guard let request, let limit, request > .zero, limit > .zero else {
      return
        "needs a request and a limit for \(resource), because the LimitRange restricts their ratio"
    }
    guard request * Int(clamping: ratio.thousandths) < limit * 1000 else { return nil }
    return
      "has a limit of \(limit) for \(resource), more than \(entry.value.text ?? "") times its request of \(request)"
  }

  private static func concerns(_ subject: WorkloadContainer, in cluster: Cluster) -> Bool {
    !cluster.placement.limitRanges(of: subject.workload).ranges.isEmpty
  }
}
