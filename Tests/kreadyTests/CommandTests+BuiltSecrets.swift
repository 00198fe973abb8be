import Foundation
import Testing

extension CommandTests {
  @Test func buildPrintsNoCopyOfASecret() throws {
    try write("resources: [secret.yaml]\n", "app/kustomization.yaml")
    try write(
      """
      apiVersion: v1
      kind: Secret
      metadata:
        name: db
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"a":"canary"}}'
      stringData: {a: canary}
      """, "app/secret.yaml")
    let ended = try run("build", "app")
    #expect(ended.code == 0)
    #expect(!ended.out.contains("canary"))
    #expect(ended.error.contains("do not apply"))
  }
}
