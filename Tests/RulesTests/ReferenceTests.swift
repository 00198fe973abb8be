import Rules
import Testing

/// Each reference fails with the wrong word and passes with the right one.
@Suite struct ReferenceTests {
  private static func object(_ version: String, _ kind: String, _ name: String, _ spec: String)
    -> String
  {
    "---\napiVersion: \(version)\nkind: \(kind)\nmetadata: {name: \(name), namespace: shop}\nspec: \(spec)\n"
  }

  private func check(
    _ text: String, wrong: String, right: String, by rule: String = "objects/resolved-references"
  ) throws {
    #expect(try Judged.failures(rule, text.replacing("WORD", with: wrong)).count == 1)
    #expect(try Judged.failures(rule, text.replacing("WORD", with: right)).isEmpty)
  }

  @Test func theCaseOfAKind() throws {
    let text = Self.object(
      "helm.toolkit.fluxcd.io/v2", "HelmRelease", "a", "{chartRef: {kind: WORD, name: a}}")
    try check(text, wrong: "OciRepository", right: "OCIRepository")
  }

  @Test(arguments: ["team-shop", "'{{project}}'"])
  func theProjectOfAnApplicationSet(_ right: String) throws {
    let text =
      Self.object("argoproj.io/v1alpha1", "AppProject", "team-shop", "{}")
      + Self.object(
        "argoproj.io/v1alpha1", "ApplicationSet", "a", "{template: {spec: {project: WORD}}}")
    try check(text, wrong: "shop", right: right)
  }

  @Test func thePortOfATargetGroup() throws {
    let text =
      Self.object("v1", "Service", "web", "{ports: [{port: 80, targetPort: 8080}]}")
      + Self.object(
        "elbv2.k8s.aws/v1beta1", "TargetGroupBinding", "a", "{serviceRef: {name: web, port: WORD}}")
    try check(text, wrong: "8080", right: "80")
  }

  @Test func theDatabaseOfABackup() throws {
    let version = "postgresql.cnpg.io/v1"
    let text =
      Self.object(version, "Cluster", "orders-database", "{}")
      + Self.object(version, "Backup", "first", "{cluster: {name: orders-database}}")
      + Self.object(version, "ScheduledBackup", "nightly", "{cluster: {name: WORD}}")
    try check(text, wrong: "orders", right: "orders-database")
  }

  @Test func aFileOfAnExternalSecret() throws {
    let mount = "{name: a, volumeMounts: [{name: a, mountPath: /a, subPath: WORD}]}"
    let text =
      Self.object(
        "external-secrets.io/v1", "ExternalSecret", "users", "{data: [{secretKey: users}]}")
      + Self.object(
        "v1", "Pod", "a",
        "{containers: [\(mount)], volumes: [{name: a, secret: {secretName: users}}]}")
    try check(text, wrong: "users.yaml", right: "users", by: "objects/mounted-keys")
  }
}
