import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let ownWorkload = Rule(
    "network/own-workload",
    title: "Services select the workload with the same name",
    problem: "Service selects the pods of another workload",
    severity: .high, urgency: .broken,
    why: """
      A selector that was copied from another Service sends all requests to the wrong application, \
      while the intended pods get none.
      """,
    fix: """
      Copy the labels of the intended pods into the selector. If the traffic was switched on \
      purpose, waive the finding.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment --
      -- Service --
      -- Deployment orders --
      spec.template.spec.containers: [{name: orders, image: "registry.example/orders:1.0", ports: [{containerPort: 80}]}]
      # passes
      -- Service orders --
      # fails
      -- Service orders --
      spec.selector: ↓{app: web}
      """,
    further: """
      # fails, mitigated
      -- Deployment cart-deployment --
      spec.template.spec.containers: [{name: a, image: "registry.example/cart:1.0", ports: [{containerPort: 80}]}]
      -- Service cart-svc --
      spec.selector: ↓{app: web}
      # passes: the other workload is a newer version
      -- Deployment orders-green --
      spec.template.spec.containers: [{name: orders, image: "registry.example/orders:2.0"}]
      -- Service orders-green --
      -- Service orders --
      spec.selector: {app: orders-green}
      """,
    judging: \.services
  ) { service, cluster in
    let selected = cluster.workloads(of: service)
    guard selected.count == 1, let other = selected.first else { return .notApplicable }
    let name = withoutKind(service.name)
    if other.name == service.name { return .passes }
    let own = [service.name, name, name + "-deployment"].lazy.compactMap {
      cluster.referenced("Deployment", $0, from: service.object)
        ?? cluster.referenced("StatefulSet", $0, from: service.object)
    }.first.flatMap { Workload($0) }
    guard let own, own.declaredReplicas != 0,
      cluster.isWhole || own.object.folder == service.object.folder
    else { return .notApplicable }
    // A proxy in front of the workload reaches it by another Service.
    guard cluster.services(of: own).isEmpty,
      own.name == service.name || withoutKind(other.name) != name,
      own.template.running.contains(where: { !$0.ports.isEmpty }),
      own.program?.baseName != other.program?.baseName,
      cluster.services(of: other).contains(where: {
        withoutKind($0.name) == withoutKind(other.name)
      })
    else { return .passes }
    return .fails(
      "selects the pods of \(other.title), and no Service selects those of \(own.title)",
      at: service.selector.node?.location,
      related: [Related("the same-named workload", at: own.location)]
    ).mitigated(by: own.name == service.name ? nil : "the names are only similar")
  }

  /// `web` of `web-service` and of `web-deployment`.
  private static func withoutKind(_ name: String) -> String {
    let ending = ["-service", "-svc", "-deployment"].first(where: name.hasSuffix)
    return String(name.dropLast(ending?.count ?? 0))
  }
}
