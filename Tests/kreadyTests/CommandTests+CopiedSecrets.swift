import Foundation
import Testing

extension CommandTests {
  @Test func buildHidesWhatIsCopiedOutOfSecrets() throws {
    try write(
      """
      resources: [all.yaml]
      vars:
      - name: LOGIN
        objref: {apiVersion: v1, kind: Secret, name: db}
        fieldref: {fieldpath: stringData.login}
      replacements:
      - source: {kind: Secret, fieldPath: stringData.login, options: {delimiter: ":", index: 1}}
        targets: [{select: {kind: Pod}, fieldPaths: [metadata.annotations.copy]}]
      """, "app/kustomization.yaml")
    try write(
      """
      {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {login: "a:canary"}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, annotations: {copy: a}}
      spec: {containers: [{name: a, image: "a:1", args: ["--login=$(LOGIN)"]}]}
      """, "app/all.yaml")
    let ended = try run("build", "app")
    #expect(ended.code == 0)
    #expect(ended.out.contains("--login=REDACTED"))
    #expect(!ended.out.contains("canary"))
  }
}
