import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// What of a repository does not run: examples, tests and copies of what does.
@Suite struct LeftOutFilesTests: ReadsRepository {
  @Test func patternsOfFilesAreSetAside() {
    let files = [
      "a.yaml.sample", "chart/ci/test-values.yaml", "Godeps/x/b.yaml", "ci/c.yaml", "d.yaml",
      "src/main/resources/e.yaml",
    ]
    let found = read(files.map { ($0, Self.map(String($0.prefix(1)))) })
    #expect(found.clusters == ["": ["c", "d"]])
  }

  @Test func filesThatSayTheyAreForTestsAreSetAside() {
    let found = read([
      ("db.yaml", "# Do not use in production.\n" + Self.map("a")), ("b.yaml", Self.map("b")),
      ("c.yaml", "# Runs everywhere.\n" + Self.map("c") + "# Do not use in production.\n"),
      ("test/d.yaml", Self.map("d")),
    ])
    #expect(found.clusters == ["": ["b", "c"]] && found.notes.setAside == ["test": 2])
  }

  @Test func theNewestOfNamedReleasesIsJudged() {
    let found = read([
      ("releases/csi-v1.0.0.yaml", Self.map("a")),
      ("releases/csi-v4.0.10/driver.yaml", Self.map("b")),
      ("releases/csi-v5.0.0-rc1.yaml", Self.map("c")), ("releases/web-v0.1.0.yaml", Self.map("d")),
    ])
    #expect(found.clusters == ["": ["b", "d"]])
  }

  @Test func applicationsInAChartDeployTheirPaths() {
    let found = read([
      ("root.yaml", Self.application("root", "boot")), ("boot/Chart.yaml", "name: boot\n"),
      ("boot/templates/apps.yaml", "kind: Application\npath: {{ .Values.path }}\n"),
      ("boot/values.yaml", "apps:\n- path: shop\n"), ("shop/a.yaml", Self.map("a")),
      ("other/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]] && found.notes.undeployed == ["other/b.yaml"])
  }

  @Test func aDirectoryOfArgoCDIgnoresTheKustomizationThatItDoesNotInclude() {
    let found = read([
      ("root.yaml", Self.application("root", "shop, directory: {include: a.yaml}")),
      ("shop/kustomization.yaml", "resources: [b.yaml]\n"), ("shop/a.yaml", Self.map("a")),
      ("shop/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func archivesAndTestsAreSetAside() {
    let found = read([
      (".archive/a.yaml", Self.map("a")), ("x/testdata/b.yaml", Self.map("b")),
      ("c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["c"]])
    #expect(found.notes.setAside == [".archive": 1, "testdata": 1])
  }

  @Test(arguments: [
    ("_archived/2025/a.yaml", "_archived"), ("docs/historical/talos.yaml", "historical"),
    ("docs/old/talos.yaml", "old"), ("docs/examples/a.yaml", "docs"),
  ])
  func foldersOfThePastAreNamed(path: String, folder: String) {
    #expect(SetAside.folder(in: path[...]) == folder)
  }

  @Test(arguments: [
    ("qa-tests-backend/ca.crt", true), ("app/src/main/resources/ca.pem", true),
    ("ci/tls.key", true), ("tools/local-sensor/certs/ca.pem", true), ("certs/ca.pem", false),
    ("hosts/ci/etc/kubernetes/pki/ca.crt", false), ("clusters/test-eu/ca.crt", false),
    ("ci/deploy.yaml", false),
  ])
  func keysOfTestsAreSetAside(_ path: String, _ isAside: Bool) {
    #expect((SetAside.folder(in: path[...]) != nil) == isAside)
  }

  @Test func theReportKnowsWhenThereAreOnlyExamples() {
    let quickstart = ("quickstarts/a.yaml", Self.map("a"))
    let found = read([quickstart])
    #expect(found.clusters == ["": ["a"]] && found.notes.showsOnlyExamples)
    #expect(!read([quickstart, ("b.yaml", Self.map("b"))]).notes.showsOnlyExamples)
    #expect(SetAside.isOfExamples(["repos/fleet-examples/"]))
    #expect(!SetAside.isOfExamples(["example.com/home"]) && !SetAside.isOfExamples(["."]))
  }

  @Test func expectedResultsOfTestsAreSetAside() {
    let found = read([
      ("controllers/a.yaml", Self.map("a")), ("controllers/a-expected.yaml", Self.map("a")),
      ("deploy/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["b"]])
  }

  @Test func examplesCountWhereNothingElseRuns() {
    let pod = Self.pod("p")
    let files = [
      ("deploy/a.yaml", Self.map("a")), ("deploy/examples/b.yaml", Self.map("b")),
      ("deploy/examples/pod.yaml", pod),
    ]
    #expect(read(files).clusters == ["": ["a", "b"]])
    #expect(read(files + [("deploy/pod.yaml", pod)]).clusters == ["": ["a"]])
  }

  @Test func bundlesOfOtherFilesAreLeftOut() {
    let names = ["a", "b", "c", "d", "e"]
    let bundle = names.map(Self.map).joined(separator: "---\n")
    let found = read([("all.yaml", bundle)] + names.map { ("parts/\($0).yaml", Self.map($0)) })
    #expect(found.clusters == ["": names])
    #expect(read([("all.yaml", bundle)]).clusters == ["": names])
  }

  @Test func kustomizationsThatNameEachOtherAreRefused() {
    let found = read([
      ("a/kustomization.yaml", "resources: [../b]\n"),
      ("b/kustomization.yaml", "resources: [../a]\n"),
    ])
    #expect(found.notes.refused.map(\.message).contains { $0.hasSuffix("which creates a cycle") })
  }

  /// `prod/web.yaml` is no variant of `staging/`, although both have a Deployment `web`.
  @Test func onlyCopiesBesideAKustomizationAreVariants() {
    let staging = ("staging/kustomization.yaml", "resources: [web.yaml]\n")
    let found = read([
      staging, ("staging/web.yaml", Self.map("a")), ("prod/web.yaml", Self.map("a")),
    ])
    #expect(found.clusters.values.contains { $0.count == 2 })
    #expect(found.notes.variants == [])
  }

  @Test func renderedManifestsAreVariants() {
    let names = ["a", "b", "c"]
    let base = [("app/kustomization.yaml", "resources: [a.yaml, b.yaml, c.yaml]\n")]
    let files = base + names.map { ("app/\($0).yaml", Self.deployment($0, 1)) }
    let rendered = names.map { ("release/\($0).yaml", Self.deployment($0, 1)) }
    #expect(read(files + rendered).notes.variants == rendered.map(\.0))
    #expect(read(files + rendered.dropLast()).notes.variants == [])
    #expect(
      read(files + names.map { ("prod/\($0).yaml", Self.deployment($0, 1)) }).notes.variants == [])
  }

  /// Folders that hold the same objects with other settings, and files for all of them.
  @Test func plainFoldersOfEnvironmentsAreApart() {
    func files(_ folder: String, _ more: String) -> (String, String) {
      ("files/\(folder)/all.yaml", ["a", "b", more].map(Self.map).joined(separator: "---\n"))
    }
    let found = read([files("prod", "c"), files("dev", "d"), ("roles.yaml", Self.map("e"))])
    #expect(found.clusters == ["prod": ["a", "b", "c", "e"], "dev": ["a", "b", "d", "e"]])
    #expect(found.decisive == ["prod"])
    // Other folders of these names are no environments.
    let apart = read([
      ("prod/a.yaml", Self.map("a") + "---\n" + Self.map("b")),
      ("dev/c.yaml", Self.map("c") + "---\n" + Self.map("d")),
    ])
    #expect(apart.clusters == ["": ["a", "b", "c", "d"]])
  }

  /// Alone, a base lacks what the overlay of the tests adds.
  @Test func basesOfTestsAreSetAside() {
    let files = [
      ("a/base/kustomization.yaml", "resources: [a.yaml]\n"), ("a/base/a.yaml", Self.map("a")),
      ("a/overlays/test/kustomization.yaml", "resources: [../../base]\n"),
      ("b.yaml", Self.pod("b") + "---\n" + Self.map("b")),
    ]
    #expect(read(files).clusters == ["": ["b"]])
    let prod = ("a/overlays/prod/kustomization.yaml", "resources: [../../base]\n")
    #expect(read(files + [prod]).clusters.values.joined().contains("a"))
  }

  @Test func whatFluxDeploysIsNotSetAside() {
    let found = read([
      Self.flux(to: "apps"), ("apps/scripts/a.yaml", Self.map("a")),
      ("scripts/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]] && found.notes.setAside == ["scripts": 1])
  }

  /// Nothing lists `b.yaml` and `c.yaml`; people apply the one that the README names.
  @Test func instructionsApplyFilesToo() {
    let found = read([
      ("app/kustomization.yaml", "resources: [a.yaml]\n"), ("app/a.yaml", Self.map("a")),
      ("app/b.yaml", Self.map("b")), ("app/c.yaml", Self.map("c")),
      ("README.md", "kubectl apply -f app/b.yaml\n"),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
    #expect(found.notes.unlisted.map(\.subject) == ["app/c.yaml"])
  }

  @Test(arguments: [
    ("install.sh", "\"${ROOT}/data\"", true), ("scripts/a.sh", "$SCRIPT_DIR/../data", true),
    ("install.sh", "$DOWNLOAD/data", false), ("e2e/run.sh", "$ROOT/data", false),
  ])
  func aVariableMayStandForTheRepository(_ script: String, _ path: String, _ isApplied: Bool) {
    let found = read([
      Self.flux(to: "app"), ("app/a.yaml", Self.map("a")),
      ("data/kustomization.yaml", "resources: [b.yaml]\n"), ("data/b.yaml", Self.map("b")),
      (script, "kubectl apply -k \(path)\n"),
    ])
    #expect(found.clusters.values.joined().contains("b") == isApplied)
  }

  @Test(arguments: [("-f app/a.yaml", true), ("-k app", false), ("-f other/a.yaml", false)])
  func anUnlistedFileMayBeAppliedLikeItsNeighbours(_ arguments: String, _ hasDoubt: Bool) {
    let found = read([
      ("app/kustomization.yaml", "resources: [a.yaml]\n"), ("app/a.yaml", Self.deployment("a", 2)),
      ("app/b.yaml", Self.map("b")), ("app/_c.yaml", Self.map("c")),
      ("README.md", "kubectl apply \(arguments)\n"),
    ])
    #expect(found.notes.unlisted.map { $0.doubt != nil } == [hasDoubt])
  }

  @Test(arguments: [("REPLACEME_BASE64", 1), ("c2VjcmV0MTIz", 0)])
  func onlyABlankTemplateOfASecretIsLeftOut(_ value: String, _ count: Int) {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {token: \(value)}\n"
    let found = read([("a.yaml", Self.map("a")), ("secret-template.yaml", secret)])
    #expect(found.notes.setAside["sample", default: 0] == count)
  }

  @Test(arguments: [("_draft", 1), ("example_yml", 1), ("drafting", 0)])
  func draftsAndExamplesAreLeftOut(_ folder: String, _ count: Int) {
    let found = read([("a.yaml", Self.map("a")), ("\(folder)/b.yaml", Self.map("b"))])
    #expect(found.notes.setAside[folder, default: 0] == count)
  }

  @Test func theEncryptedFormOfAListedFileIsNotForgotten() {
    let found = read([
      ("app/kustomization.yaml", "resources:\n- a.yaml\n# - b.yaml\n"),
      ("app/a.yaml", Self.map("a")),
      ("app/b.enc.yaml", Self.map("b")), ("app/c.enc.yaml", Self.map("c")),
    ])
    #expect(found.notes.unlisted.map(\.subject) == ["app/c.enc.yaml"])
  }

  @Test(arguments: [("", 1), ("replicas: 2, ", 0)])
  func annotationsForPodsAloneAreAPatch(_ more: String, _ count: Int) {
    let head = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\n"
    let text = head + "spec: {\(more)template: {metadata: {annotations: {a: b}}}}\n"
    let found = read([
      ("app/kustomization.yaml", "resources: [b.yaml]\n"), ("app/b.yaml", Self.map("b")),
      ("mesh/inject.yaml", text),
    ])
    #expect(found.notes.undeployed.count == count)
  }

  /// An operator sets the images of its operands.
  @Test(arguments: [(5, 0), (4, 4)])
  func workloadsWithoutImagesAreUnfinished(_ count: Int, _ left: Int) {
    var objects = (1...count).flatMap { number in
      let text =
        Self.deployment("a", 1).replacing("\"a:1\"", with: "\"\"") + "---\n" + Self.map("b")
      let file = SourceFile(path: "assets/\(number).yaml", text: text)
      return Stream(reading: file).documents.compactMap { Object($0, in: file) }
    }
    #expect(UnfinishedManifests.remove(from: &objects).count == count - left)
    #expect(objects.count == count + left)
  }

  @Test func ofFilesCalledAfterReleasesTheNewestIsJudged() {
    let files = ["0.2.2": 3, "2.10.0": 1, "2.9.1": 2].map { name, replicas in
      ("web/\(name).yml", Self.deployment("web", replicas) + "---\n" + Self.map(name))
    }
    #expect(read(files).clusters == ["": ["2.10.0"]])
  }

  /// Of several files for one workload, that for production counts, else that with most replicas.
  @Test(arguments: [
    (["web-1-node.yaml": 1, "web-3-nodes.yaml": 3], "web-3-nodes"),
    (["web.yaml": 1, "web-dev.yaml": 2], "web"), (["web-prod.yaml": 1, "web.yaml": 2], "web-prod"),
    (["web.yaml": 1, "pre-k8s-1.16/web.yaml": 2], "web"),
  ])
  func oneOfTheAlternativesIsJudged(_ files: [String: Int], _ chosen: String) throws {
    var objects = files.flatMap { path, replicas in
      let version = path.hasPrefix("pre-") ? "extensions/v1beta1" : "apps/v1"
      let text =
        Self.deployment("web", replicas).replacing("apps/v1", with: version) + "---\n"
        + Self.map(path)
      let file = SourceFile(path: "deploy/" + path, text: text)
      return Stream(reading: file).documents.compactMap { Object($0, in: file) }
    }
    let others = Alternatives.remove(from: &objects).map(\.path)
    #expect(others.count == 1 && others != ["deploy/\(chosen).yaml"])
    // What only one of them has stays.
    let maps = files.keys.count { !$0.hasPrefix("pre-") }
    #expect(objects.count { $0.kind == "ConfigMap" } == maps && objects.count == maps + 1)
  }

  @Test(arguments: [
    ("", "", 0), ("name: a", "", 1), ("", ", image: 'a:1'", 1),
    ("", ", env: [{name: DB_PASSWORD, value: changeme}]", 1),
    ("", ", securityContext: {capabilities: {add: [SYS_ADMIN]}}", 1),
  ])
  func aProgramCompletesAJobWithoutNameAndImage(_ name: String, _ more: String, _ judged: Int) {
    let job = """
      apiVersion: batch/v1
      kind: Job
      metadata: {\(name)}
      spec: {template: {spec: {containers: [{name: flow\(more)}]}}}
      """
    #expect(clusters([("job.yaml", job)])[""]?.objects.count == judged)
  }

  @Test(arguments: [("# - scheduler.yaml\n", true), ("# - scheduler.yaml.old\n", false)])
  func aConfigurationMayBeCommentedOut(_ line: String, _ isLeftOut: Bool) {
    let head = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
    let notes = read([
      Self.flux(to: "web"), ("web/kustomization.yaml", "resources:\n- a.yaml\n" + line),
      ("web/a.yaml", Self.map("a")), ("web/scheduler.yaml", head + "metadata: {name: s}\n"),
    ]).notes
    #expect(notes.undeployed.contains("web/scheduler.yaml") == isLeftOut)
  }
}
