import Foundation
import Testing

extension CommandTests {
  @Test func aDefinitionWithOldFieldsIsOneFinding() throws {
    let files = """
      still uses v1beta1 fields
      -- shops.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.org}
      spec: {group: example.org, scope: Cluster, names: {kind: Shop, plural: shops}, version: v1}
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
    #expect(!report.contains("the required field spec.versions"))
  }
}
