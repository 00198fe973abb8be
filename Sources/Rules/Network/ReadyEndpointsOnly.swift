import Inventory
import Kubernetes
import YAML

extension Network {
  static let readyEndpointsOnly = Rule(
    "network/ready-endpoints-only",
    title: "Load-balanced Services use ready pods only",
    problem: "Service sends traffic to pods that are not ready",
    severity: .low,
    why: """
      With publishNotReadyAddresses, a Service sends requests to pods that cannot respond, during \
      every startup and after every failed readiness probe. The field is meant for headless \
      Services, whose pods must find each other before they are ready.
      """,
    fix: """
      Remove publishNotReadyAddresses. If the pods need it to find each other, first create a \
      headless Service (clusterIP: None) that sets it.
      """,
    examples: """
      # fails
      -- Service --
      spec.publishNotReadyAddresses: ↓true
      spec.ports: [{port: 80}]
      # passes
      -- Service --
      spec.publishNotReadyAddresses: false
      spec.ports: [{port: 80}]
      """,
    further: """
      # passes
      -- Service db --
      spec.clusterIP: None
      spec.publishNotReadyAddresses: true
      spec.ports: [{port: 5432}]
      # not applicable: sealed servers must be reachable
      -- Service vault --
      spec: {publishNotReadyAddresses: true, selector: {app.kubernetes.io/name: vault}, ports: [{port: 8200}]}
      """,
    judging: \.services
  ) { service, _ in
    let field = service.object.spec["publishNotReadyAddresses"]
    // A Service for one pod of a StatefulSet is for its peers, like a headless one.
    let isForOnePod = service.selector["statefulset.kubernetes.io/pod-name"] != nil
    // Vault's chart sets it, so that sealed servers can be reached to unseal them.
    if ["vault", "openbao"].contains(service.selector["app.kubernetes.io/name"]) {
      return .notApplicable
    }
    return field?.bool == true && !isForOnePod && !service.isHeadless
      && service.type != "ExternalName"
      ? .fails("sends traffic to pods that are not ready", at: field?.location) : .passes
  }
}
