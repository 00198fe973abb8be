import Inventory
import Kubernetes
import YAML

extension Objects {
  static let availableApis = Rule(
    "objects/available-apis",
    title: "The Services behind aggregated APIs exist",
    problem: "Aggregated API is not available",
    severity: .high,
    why: """
      While an aggregated API is unavailable, namespaces cannot be deleted. API discovery, garbage \
      collection and quotas can fail as well.
      """,
    fix: """
      Repair the software that serves the API. Delete the APIService only if the software is no \
      longer installed.
      """,
    examples: """
      -- APIService --
      spec.group: metrics.k8s.io
      spec.version: v1beta1
      spec.service: {name: ↓metrics, namespace: shop}
      # passes
      -- Service metrics --
      spec.ports: [{port: 443}]
      # fails, complete
      """,
    further: """
      # not assessed
      # fails
      -- APIService --
      spec.group: metrics.k8s.io
      spec.version: v1beta1
      spec.service: {name: metrics, namespace: shop}
      status: {conditions: [{type: Available, status: ↓"False", reason: Failed}]}
      # not applicable: the API server serves this API itself
      -- no APIService --
      -- APIService v1.apps --
      spec.group: apps
      # fails: the default port is 443
      -- APIService --
      spec.service: {name: ↓metrics, namespace: shop}
      -- Service metrics --
      spec.ports: [{port: 8443}]
      """,
    judging: \.aggregatedApis
  ) { api, cluster in
    let condition = api.condition("Available")
    if let status = condition?["status"], status.text == "False" {
      let reason = condition?["reason"]?.text.map { " (\($0))" } ?? ""
      return .fails("is not available\(reason)", at: status.location)
    }
    let reference = api.spec["service"]
    guard let name = reference["name"], let text = name.text else { return .notApplicable }
    let namespace = reference["namespace"]?.text ?? ""
    let services = cluster.services.filter {
      $0.name == text && ($0.namespace == nil || $0.namespace == namespace)
    }
    if !services.isEmpty {
      let (wanted, ports) = (
        reference["port"]?.int ?? 443, services.flatMap(\.ports).map { $0["port"] }
      )
      if ports.isEmpty || services[0].type == "ExternalName"
        || ports.contains(where: { $0?.int == wanted })
      {
        return .passes
      }
      return .fails(
        "is served on port \(wanted), which Service \(text) does not have",
        at: reference["port"]?.location ?? name.location,
        fix: "Set spec.service.port to a port of the Service."
      ).relying(on: ports)
    }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      "is served by Service \(namespace)/\(text), which does not exist", at: name.location
    ).missing(text)
  }
}

extension Cluster {
  fileprivate var aggregatedApis: [Object] {
    objects("APIService", group: "apiregistration.k8s.io").filter {
      $0.spec["service"]?.isMapping == true
    }
  }
}
