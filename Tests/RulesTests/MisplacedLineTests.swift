import Rules
import Testing

/// A missing or wrongly indented line does not remove an object or a setting from the audit.
@Suite struct MisplacedLineTests {
  private let body = "metadata:\n  name: web\nspec:\n  ports: [{port: 80}]\n"
  private let other = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"

  @Test(arguments: [
    ("kind: Service", "has no apiVersion"), ("apiVersion:\nkind: Service", "has no apiVersion"),
    ("apiVersion: v1", "has no kind"), ("apiVersion: v1\nKind: Service", "is Kind a typo?"),
    (" apiVersion: v1\nkind: Service", "apiVersion is indented"),
  ])
  func aDamagedHeader(_ header: String, _ message: String) throws {
    let text = "-- k8s/a.yaml --\n\(other)-- k8s/b.yaml --\n\(header)\n\(body)"
    #expect(try Judged.failure("input/readable", text).message.contains(message))
  }

  @Test(arguments: ["vars/b.yaml", "k8s/port-patch.yaml"])
  func aFileThatIsNotAManifest(_ path: String) throws {
    let text = "-- k8s/a.yaml --\n\(other)-- \(path) --\nkind: Service\n\(body)"
    #expect(try Judged.failures("input/readable", text).isEmpty)
  }

  @Test func emptyMetadata() throws {
    let text = "apiVersion: v1\nkind: ConfigMap\nmetadata:\ndata: {a: b}"
    #expect(
      try Judged.failure("objects/valid-names", text).message.contains("has no metadata.name"))
  }

  @Test(arguments: [
    ("v1", "Service", "spec:\n  selector:\n  app: web", "indent it under selector"),
    ("v1", "ConfigMap", "data:\n  a: b\nLEVEL: info", "indent it under data"),
    ("v1", "Service", "  annotations:\n    a/b: c\n  a/d: e", "indent it under annotations"),
    (
      "helm.toolkit.fluxcd.io/v2", "HelmRelease", "spec:\n  values:\n  redis: {}",
      "indent it under values"
    ),
    ("helm.toolkit.fluxcd.io/v2", "HelmRelease", "  spec: {interval: 1h}", "at the top level"),
    ("apps/v1", "Deployment", "  spec: {template: {spec: {}}}", "at the top level"),
    (
      "apps/v1", "Deployment", "spec:\n  template: {}\n  spec: {containers: []}",
      "indent it under template"
    ),
  ])
  func aLostSetting(_ version: String, _ kind: String, _ rest: String, _ advice: String) throws {
    let text = "apiVersion: \(version)\nkind: \(kind)\nmetadata:\n  name: web\n\(rest)"
    let failure = try Judged.failure("input/known-fields", text)
    #expect(failure.message.contains(advice) && failure.mitigation == nil)
  }

  @Test func theTypeOfAFormerSecretIsNotData() throws {
    let failure = try Judged.failure("input/known-fields", other + "data: {a: b}\ntype: Opaque")
    #expect(!failure.message.contains("indent"))
  }

  @Test(arguments: ["- ", "  "])
  func aDashBeforeThePathsOfAHost(_ start: String) throws {
    let text = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        rules:
        - host: shop.example.com
        \(start)http: {paths: [{path: /, backend: {service: {name: web, port: {number: 80}}}}]}
      """
    #expect(try Judged.failures("network/ingress-backends", text).count == (start == "- " ? 1 : 0))
  }
}
