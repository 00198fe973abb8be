import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let serviceSelectors = Rule(
    "network/service-selectors",
    title: "Services named after a Deployment have a selector",
    problem: "Service has no selector",
    severity: .high, urgency: .broken,
    why: """
      Kubernetes creates endpoints only for a Service with a selector. Without one, connections \
      fail although the pods are ready. Unlike commonLabels, the labels field of a kustomization \
      adds no selector by default.
      """,
    fix: """
      If the Service is meant to lead to other addresses, add its EndpointSlice to the manifests. \
      Otherwise, set spec.selector to the Deployment's spec.selector.matchLabels.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment --
      # passes
      -- Service --
      spec.ports: [{port: 80}]
      # fails
      -- service.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: ↓web, namespace: shop}
      spec: {ports: [{port: 80}]}
      """,
    further: """
      # not applicable: the endpoints are written by hand
      -- service.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {ports: [{port: 80}]}}
      -- endpoints.yaml --
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {name: legacy, namespace: shop, labels: {kubernetes.io/service-name: web}}
      # not assessed: the pods may register themselves
      -- Deployment --
      spec.template.spec.serviceAccountName: web
      -- RoleBinding --
      roleRef: {kind: ClusterRole, name: endpoint-writer}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      -- service.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {ports: [{port: 80}]}}
      """,
    judging: \.services
  ) { service, cluster in
    let object = service.object
    guard service.type != "ExternalName", !service.ports.isEmpty,
      let namesake = cluster.referenced("Deployment", service.name, from: object),
      let workload = Workload(namesake), workload.declaredReplicas != 0
    else { return .notApplicable }
    if !service.selector.isEmpty { return .passes }
    let slices = cluster.placement.objects("EndpointSlice", beside: object).prefix(500)
    if cluster.referenced("Endpoints", service.name, from: object) != nil
      || slices.contains(where: { $0.labels["kubernetes.io/service-name"] == service.name })
    {
      return .notApplicable
    }
    // A controller may write the endpoints, and an overlay that is not read may add the selector.
    if object.wasStored || !cluster.access.bindings(ofAccountOf: workload).isEmpty
      || object.spec["selector"].given != nil || !object.annotations.pairs.isEmpty
      || cluster.objects("Service", named: service.name).count > 1
      || namesake.spec["selector"]["matchLabels"].entries.isEmpty
      || namesake.sourceFolder != object.sourceFolder
    {
      return .notAssessed(missing: .objects("EndpointSlice"))
    }
    return .fails(
      "has no selector, so it does not reach the pods of \(workload.title)",
      at: object.metadata["name"]?.location)
  }
}
