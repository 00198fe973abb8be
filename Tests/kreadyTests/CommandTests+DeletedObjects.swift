import Foundation
import Testing

/// An earlier audit shows that a missing object was deleted, and is not created elsewhere.
extension CommandTests {
  private static let job = """
    apiVersion: batch/v1
    kind: Job
    metadata: {name: web, namespace: shop}
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: a, image: "a:1", envFrom: [{configMapRef: {name: rates}}, {secretRef: {name: rates}}]}

    """
  private static let map = object("v1", "ConfigMap")
  private static let secret = object("v1", "Secret")
  private static let sealed = object("bitnami.com/v1alpha1", "SealedSecret")
  private static let message = "which is no longer deployed"

  private static func object(_ version: String, _ kind: String) -> String {
    "apiVersion: \(version)\nkind: \(kind)\nmetadata: {name: rates, namespace: shop}\n"
  }

  private func writeBaseline(with text: String) throws {
    try write(Self.job, "app/job.yaml")
    try write(text, "app/rates.yaml")
    #expect(try run("audit", "app", "--write-baseline", "known.yaml").code == 0)
  }

  @Test(arguments: [
    (map, "", true), (map, map.replacing("rates", with: "prices"), true), (sealed, "", true),
    (map, map, false), ("", "", false), (secret, "", false), (map, map + "data: [", false),
    (sealed, object("external-secrets.io/v1", "ExternalSecret"), false),
    (map, object("source.toolkit.fluxcd.io/v1", "HelmRepository"), true),
  ])
  func aBaselineShowsWhatWasDeleted(_ before: String, _ after: String, _ isLost: Bool) throws {
    try writeBaseline(with: before)
    try write(after, "app/rates.yaml")
    let ended = try run("audit", "./app/", "--baseline", "known.yaml", "-o", "json")
    #expect(ended.out.contains(Self.message + " (it was in rates.yaml)") == isLost)
    #expect(!isLost || ended.code == 1)
  }

  @Test func aBaselineShowsThatAFullHostNameWasOurs() throws {
    try write(
      Self.object("networking.istio.io/v1", "VirtualService")
        + "spec: {http: [{route: [{destination: {host: rates.shop.svc.cluster.local}}]}]}",
      "app/route.yaml")
    try writeBaseline(with: Self.object("v1", "Service") + "spec: {ports: [{port: 80}]}")
    try write("", "app/rates.yaml")
    let ended = try run("audit", "app", "--baseline", "known.yaml", "-o", "json")
    #expect(ended.code == 1 && ended.out.contains(Self.message))
  }

  @Test func whatIsNotReadIsNotDeleted() throws {
    try writeBaseline(with: Self.map)
    #expect(try run("audit", "app/job.yaml", "--baseline", "known.yaml").code == 0)
    #expect(
      try run("audit", "app", "--exclude-path", "rates.yaml", "--baseline", "known.yaml").code == 0)
  }

  @Test func diffShowsADeletedGenerator() throws {
    let list = "namespace: shop\nresources: [job.yaml]\n"
    for folder in ["before", "after"] { try write(Self.job, "\(folder)/job.yaml") }
    try write(
      list + "configMapGenerator: [{name: rates, literals: [a=b]}]\n", "before/kustomization.yaml")
    try write(list, "after/kustomization.yaml")
    let ended = try run("diff", "before", "after", "-o", "json")
    #expect(ended.code == 1 && ended.out.contains(Self.message))
  }

  @Test(arguments: [
    ("main.tf", "resource \"kubernetes_config_map\" \"a\" { metadata { name = \"rates\" } }", true),
    ("up.sh", "kubectl create configmap rates --from-file=a", true),
    ("up.sh", "# kubectl create configmap rates --from-file=a", false),
    ("up.sh", "kubectl create namespace rates", false),
    ("plugins.yaml", "config_updater: {maps: {a.yaml: {name: rates}}}", true),
    ("up.sh", "kubectl create cm -n shop rates", true),
    ("up.sh", "kubectl create cm -n rates mail", false),
    ("values.yaml", "extra: [{kind: ConfigMap, apiVersion: v1, metadata: {name: rates}}]", true),
    ("values.yaml", "extraObjects: [{kind: ConfigMap, metadata: {name: rates}}]", true),
    ("values.yaml", "settings: {create: true, name: rates}", true),
    ("values.yaml", "valuesFrom: [{kind: ConfigMap, name: rates}]", false),
    ("kustomization.yaml", "resources: [job.yaml, \"https://github.com/a/b//c?ref=v1\"]", true),
  ])
  func anotherToolMayCreateIt(_ name: String, _ text: String, _ hasMoved: Bool) throws {
    try writeBaseline(with: Self.map)
    try write("", "app/rates.yaml")
    try write(text, "app/" + name)
    let ended = try run("audit", "app", "--baseline", "known.yaml", "-o", "json")
    #expect(ended.out.contains(hasMoved ? "no longer among the manifests" : Self.message))
    #expect(ended.code == (hasMoved ? 0 : 1))
  }

  @Test func anotherTemplateDoesNotHideADeletion() throws {
    let template = Self.map.replacing("rates", with: "mail") + "data:\n  a: {{ .Values.a }}\n"
    try write("apiVersion: v2\nname: mail\nversion: 1.0.0\n", "app/mail/Chart.yaml")
    try write(template, "app/mail/templates/map.yaml")
    try write(Self.map, "app/web/map.yaml")
    try writeBaseline(with: "")
    try write("", "app/web/map.yaml")
    let ended = try run("audit", "app", "--baseline", "known.yaml", "-o", "json")
    #expect(ended.out.contains(Self.message + " (it was in web/map.yaml)"))
  }

  @Test func whatIsSetAsideIsNotDeleted() throws {
    try write(Self.map, "app/examples/map.yaml")
    try writeBaseline(with: "")
    #expect(try run("audit", "app", "--all-files", "--write-baseline", "known.yaml").code == 0)
    #expect(try run("audit", "app", "--baseline", "known.yaml").code == 0)
  }

  @Test func anUnmountedVolumeNeedsNothing() throws {
    try writeBaseline(with: Self.map)
    try write("", "app/rates.yaml")
    let job = Self.job.replacing("{configMapRef: {name: rates}}, ", with: "")
    try write(job + "      volumes: [{name: a, configMap: {name: rates}}]\n", "app/job.yaml")
    #expect(try run("audit", "app", "--baseline", "known.yaml").code == 0)
  }

  @Test func saysWhenDeletionsGoUnnoticed() throws {
    try writeBaseline(with: Self.map)
    func warning(_ path: String) throws -> String {
      try run("audit", path, "--baseline", "known.yaml").error
    }
    #expect(try warning("app").isEmpty)
    #expect(try warning("app/job.yaml").contains("for another input (app)"))
    try write("resources: [job.yaml, rate.yaml]\n", "app/kustomization.yaml")
    #expect(try warning("app").contains("does not build"))
    let used = "input: app\nusedObjects: [{object: ConfigMap/a, file: a.yaml, cluster: prod}]\n"
    try write("apiVersion: kready/v1\nkind: Baseline\nfindings: []\n" + used, "known.yaml")
    #expect(try warning("app").contains("other clusters"))
  }
}
