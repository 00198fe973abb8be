import Foundation
import Testing

extension CommandTests {
  @Test func anUnusedPatchNamesTheNamespaceOfItsTarget() throws {
    let files = """
      (ConfigMap web) matches no object in namespace bank
      -- kustomization.yaml
      resources: [web.yaml]
      patches:
      - target: {kind: ConfigMap, name: web, namespace: bank}
        patch: |
          - {op: add, path: /immutable, value: true}
      -- web.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
  }
}
