import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// The expected values are those of `flux build kustomization` 2.8.
@Suite struct FluxFieldsTests: ReadsRepository {
  private func web(_ fields: String, own: String = "", _ more: [(String, String)] = []) -> Object? {
    let files = [
      Self.flux(to: "web", ", " + fields),
      ("web/kustomization.yaml", "resources: [web.yaml]\n" + own),
      ("web/web.yaml", Self.deployment("web", 1)),
    ]
    return clusters(files + more)[""]?.objects.first { $0.kind == "Deployment" }
  }

  private func value(
    _ text: String, _ postBuild: String, _ more: [(String, String)] = []
  ) -> Node? {
    let thing = "apiVersion: example.org/v1\nkind: Thing\nmetadata: {name: a}\nspec: '\(text)'\n"
    let files = [Self.flux(to: "web", ", postBuild: {\(postBuild)}"), ("web/a.yaml", thing)]
    return clusters(files + more)[""]?.objects.first { $0.kind == "Thing" }?.spec
  }

  private static let scale = """
    patches: [{target: {kind: Deployment}, patch: '[{op: replace, path: /spec/replicas, value: 2}]'}]
    """

  @Test(arguments: [
    ("${EMPTY:=a}", "a"), ("${NONE=a}", "a"), ("${NONE:-${HOST}}", "Web.a.io"),
    ("${HOST//./-}", "Web-a-io"), ("${HOST/./-}", "Web-a.io"), ("${HOST/#Web/db}", "db.a.io"),
    ("${HOST/%io/eu}", "Web.a.eu"), ("${HOST,,}", "web.a.io"), ("${HOST^^}", "WEB.A.IO"),
    ("${HOST%%.*}", "Web"), ("${HOST%.*}", "Web.a"), ("${HOST#*.}", "a.io"),
    ("${HOST##*.}", "io"), ("${HOST:0:3}", "Web"), ("${HOST:4}", "a.io"), ("${#HOST}", "8"),
    ("a${HOST:99:9223372036854775807}", "a"), ("${NONE,,}", "${NONE,,}"),
    ("$${HOST}", "${HOST}"),
  ]) func variablesHaveOperators(_ text: String, _ result: String) {
    #expect(value(text, "substitute: {HOST: Web.a.io, EMPTY: ''}")?.text == result)
  }

  @Test func theResultIsReadAsYAML() {
    #expect(value("${A}", "substitute: {A: '[a, b]'}").items.map(\.text) == ["a", "b"])
    #expect(value("${B:={a: b}}", "substitute: {A: a}")?.text == "{a: b}")
    #expect(value("${A}", "substitute: {A: 'on'}")?.bool == true)
    #expect(value("${A}", #"substitute: {A: "3\n"}"#)?.int == 3)
  }

  @Test(arguments: [("my-size", 1), ("my_size", 0)])
  func someNamesAreRefused(_ name: String, _ mistakes: Int) {
    let flux = Self.flux(to: "web", ", postBuild: {substitute: {\(name): a}}")
    #expect(read([flux, ("web/a.yaml", Self.map("a"))]).notes.undeployable.count == mistakes)
  }

  @Test func nothingIsSubstitutedWithoutVariables() {
    #expect(value("${A:=a}", "")?.text == "${A:=a}")
  }

  @Test func aSecretHidesItsValueAndTheDefault() {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {A: b}\n"
    let from = "substituteFrom: [{kind: Secret, name: s}]"
    #expect(value("${A:=a}-${B:=c}", from, [("flux/s.yaml", secret)])?.text == "${A}-c")
  }

  @Test func theSecretOfAnotherClusterDoesNotCount() {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {A: b}\n"
    let from = "substituteFrom: [{kind: Secret, name: s, optional: true}]"
    #expect(value("${A:=a}", from, [("clusters/staging/s.yaml", secret)])?.text == "a")
  }

  @Test func variablesComeFromTheSameBuild() {
    let list = """
      resources: [web.yaml]
      configMapGenerator: [{name: s, literals: [A=b], options: {disableNameSuffixHash: true}}]
      """
    let files = [("flux/kustomization.yaml", list), ("a/s.yaml", Self.map("s") + "data: {A: c}\n")]
    #expect(value("${A:=a}", "substituteFrom: [{kind: ConfigMap, name: s}]", files)?.text == "b")
  }

  @Test func fieldsAreMergedIntoTheKustomization() {
    #expect(web("namePrefix: p-", own: "namePrefix: own-")?.name == "p-web")
    #expect(web(Self.scale, own: "replicas: [{name: web, count: 3}]")?.spec["replicas"]?.int == 3)
    let object = web("images: [{name: a, newTag: '3'}]", own: "images: [{name: a, newName: b}]")
    #expect(object?.template?.containers.first?.image?.text == "b:3")
  }

  @Test func commonMetadataIsSet() {
    #expect(web("commonMetadata: {labels: {team: a}}")?.labels["team"] == "a")
  }

  @Test(arguments: [true, false]) func missingComponentsMayBeIgnored(_ ignores: Bool) {
    let notes = read([
      Self.flux(to: "web", ", components: [../none], ignoreMissingComponents: \(ignores)"),
      ("web/a.yaml", Self.map("a")),
    ]).notes
    #expect(notes.undeployable.isEmpty == ignores)
  }

  @Test func subfoldersAreBuiltTogether() {
    let lists = ["a", "b"].map { ("web/\($0)/kustomization.yaml", "resources: [x.yaml]") }
    let files = [Self.flux(to: "web"), ("web/a/x.yaml", Self.map("a"))] + lists
    #expect(read(files + [("web/b/x.yaml", Self.map("b"))]).notes.undeployable.isEmpty)
    let twice = read(files + [("web/b/x.yaml", Self.map("a") + "---\n" + Self.map("b"))])
    #expect(twice.notes.undeployable.count == 1)
    #expect(twice.clusters[""]?.contains("b") == true)
  }

  @Test(arguments: [("values.yaml", "", 1), (".sops.yaml", "", 0), ("values.yaml", "values.*", 0)])
  func otherYAMLStopsFlux(_ name: String, _ ignore: String, _ mistakes: Int) {
    let source = """
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system}
      spec: {ignore: '\(ignore)'}
      """
    let notes = read([
      Self.flux(to: "web", ", sourceRef: {kind: GitRepository, name: flux-system}"),
      ("flux/source.yaml", source), ("web/a.yaml", Self.map("a")), ("web/\(name)", "size: 1\n"),
    ]).notes
    #expect(notes.undeployable.count == mistakes)
  }

  @Test(arguments: [("", "2"), (", {kind: Secret, name: s}", nil)])
  func valuesComeFromConfigMaps(_ later: String, _ result: String?) {
    let release = """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec: {values: {a: 1}, valuesFrom: [{kind: ConfigMap, name: v}\(later)]}
      """
    let map = Self.map("v") + "data: {values.yaml: '{a: 3, b: 2}'}\n"
    let values = clusters([("a.yaml", release), ("v.yaml", map)])[""]?.releases.first?.values
    #expect(values?["a"].text == "1")
    #expect(values?["b"].text == result)
  }
}
