import Foundation
import Testing

extension CommandTests {
  @Test(arguments: ["secrets", "resourcequotas"])
  func aKindThatWasNotListedIsAGap(_ kind: String) throws {
    try write("These kinds could not be read.\n\(kind)\n", "dump/objects/not-read.txt")
    try write(
      """
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      ---
      {apiVersion: v1, kind: LimitRange, metadata: {name: a, namespace: shop}, spec: {limits: []}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: "a:1"}]}
      """, "dump/objects/all.yaml")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("Some kinds of objects could not be read") == (kind != "secrets"))
    #expect(report.contains("\"message\": \"has no ResourceQuota") == (kind == "secrets"))
  }

  @Test(arguments: ["secrets", "horizontalpodautoscalers.autoscaling"])
  func anUnlistedAutoscalerMaySetTheReplicas(_ kind: String) throws {
    try write("These kinds could not be read.\n\(kind)\n", "dump/objects/not-read.txt")
    try write(
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: a, image: "a:1"}]}
      """, "dump/objects/all.yaml")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("\"message\": \"has only one replica") == (kind == "secrets"))
  }
}
