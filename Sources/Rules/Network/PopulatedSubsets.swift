import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let populatedSubsets = Rule(
    "network/populated-subsets",
    title: "Subsets that get requests have pods",
    problem: "No pod has the labels of the subset",
    severity: .high, urgency: .broken,
    why: """
      Istio sends a route's share of the requests to its subset even if no pod belongs to it. These \
      requests fail with status 503.
      """,
    fix: """
      Add the subset's labels to the pod template, but not to the selector, which cannot be changed. \
      Or correct the labels in the DestinationRule, or move the subset's weight to one that has pods.
      """,
    examples: """
      # passes
      -- Deployment --
      spec.template.metadata.labels: {app: web, version: stable}
      -- Service --
      -- mesh.yaml --
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web, subsets: [{name: stable, labels: {version: stable}}]}
      ---
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec: {hosts: [web], http: [{route: [{destination: {host: web, subset: stable}}]}]}
      # fails, mitigated
      -- Deployment --
      -- Service --
      -- mesh.yaml --
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web, subsets: [{name: stable, labels: ↓{version: stable}}]}
      ---
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec: {hosts: [web], http: [{route: [{destination: {host: web, subset: stable}}]}]}
      """,
    further: """
      # not assessed
      -- Service --
      -- mesh.yaml --
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: web, namespace: shop}
      spec: {host: web, subsets: [{name: stable, labels: {version: stable}}]}
      ---
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: shop}
      spec: {hosts: [web], http: [{route: [{destination: {host: web, subset: stable}}]}]}
      """,
    judging: meshServices
  ) { subject, cluster in
    let destinations = subject.destinationsWithSubsets
    if destinations.count > 200 {
      return .notAssessed(missing: .other("a manual review of the routes"))
    }
    var verdict = Verdict.notApplicable
    for destination in destinations {
      let host = meshHost(destination["host"], from: subject.object)
      let name = destination["subset"]?.text
      let subsets = (subject.rulesByHost[host] ?? []).prefix(16).flatMap {
        $0.spec["subsets"].items
      }
      .filter { $0["name"]?.text == name }
      // network/defined-subsets reports one that is missing.
      guard subsets.count == 1, let labels = subsets[0]["labels"].given else { continue }
      guard let workloads = workloads(behind: host, in: cluster) else {
        verdict = .notAssessed(missing: .wholeCluster)
        continue
      }
      if workloads.contains(where: { mayHave(Labels(labels), $0, in: cluster) }) {
        if case .notApplicable = verdict { verdict = .passes }
        continue
      }
      let written = Labels(labels).pairs.map { "\($0.key): \($0.value)" }.joined(separator: ", ")
      return .fails(
        "routes to the subset \(name ?? ""), but no pod of its Service has \(written)",
        at: labels.location,
        related: workloads.prefix(3).map { Related("a workload of the Service", at: $0.location) }
      ).mitigated(by: cluster.isWhole ? nil : "its pods may be deployed from elsewhere")
    }
    return verdict
  }

  /// nil if the input does not show the Service, or if charts or virtual machines may add endpoints.
  private static func workloads(behind host: String, in cluster: Cluster) -> [Workload]? {
    let parts = host.pieces(".", keepingEmpty: true)
    guard parts.count > 2, parts[2] == "svc",
      let service = cluster.traffic.service(
        String(parts[0]), in: parts[1].isEmpty ? nil : String(parts[1])),
      cluster.releases(into: service.namespace ?? "default").isEmpty,
      ["WorkloadEntry", "WorkloadGroup"].allSatisfy({ cluster.objects($0).isEmpty })
    else { return nil }
    let workloads = cluster.workloads(selectedBy: service.selector, of: service.object)
    return workloads.isEmpty ? nil : workloads
  }

  /// Argo Rollouts sets labels on its pods and on the subsets, and Istio adds those with a prefix.
  private static func mayHave(_ labels: Labels, _ workload: Workload, in cluster: Cluster) -> Bool {
    workload.kind == "Rollout" || cluster.rollout(of: workload) != nil
      || labels.pairs.allSatisfy { key, value in
        let own = workload.template.labels[key]
        return own == value || hasPlaceholder(value) || hasPlaceholder(own ?? "")
          || Labels.ofSinglePods.contains(key) || key.holds("istio.io/")
          || key.holds("kubernetes.io/") && !key.hasPrefix("app.")
      }
  }
}
