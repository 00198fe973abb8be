import Foundation
import Testing

/// Secrets stay out of the output.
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

  @Test(arguments: ["Canary#1", "Canary?1", "a@Canary", "Canary: 1"])
  func anExcerptHidesTheLoginOfAURL(_ password: String) throws {
    let phrase = try writeFiles(
      """
      dataSource: mysql://***
      -- k0s.yaml
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec:
        storage:
          kine:
            dataSource: mysql://root:\(password)@tcp(db: 3306)/kine
      """, to: "in")
    let report = try run("audit", "in", "--all").out
    #expect(report.contains(phrase) && !report.contains("Canary"))
  }
}
