import Foundation
import Testing

extension CommandTests {
  @Test(arguments: ["team", "kubernetes.io/metadata.name"])
  func nothingChangesTheNameOfANamespace(_ label: String) throws {
    let text = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: bank}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: shop}
      spec:
        listeners:
        - name: http
          port: 80
          allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {\(label): shop}}}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: bank}
      spec: {parentRefs: [{namespace: shop, name: edge}]}
      """
    try write(text, "in/flux/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("accepts no routes from this namespace"))
    #expect(report.contains("may label the namespace") == (label == "team"))
  }
}
