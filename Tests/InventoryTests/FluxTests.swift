import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// What Flux deploys of a repository.
@Suite struct FluxTests: ReadsRepository {
  /// Flux adds such a file to its objects; alone it would deploy the whole repository.
  @Test func patchesOfFluxObjectsDeployNothing() {
    let patch = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
    let found = read([
      Self.flux(to: "apps"), ("apps/a.yaml", Self.map("a")), ("other/b.yaml", Self.map("b")),
      ("clusters/checks.yaml", patch + "metadata: {name: apps}\nspec: {timeout: 5m}\n"),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  /// `flux bootstrap` writes down what Flux begins with.
  @Test func whatFluxDoesNotReachIsNotDeployed() {
    func object(_ name: String, _ path: String) -> String {
      Self.flux(to: path).1.replacing("name: \(path)", with: "name: \(name)")
    }
    let found = read([
      ("flux/gotk-sync.yaml", object("flux-system", "apps")), ("apps/a.yaml", Self.map("a")),
      // Somebody has taken this one out.
      ("other/apps/b/ks.yaml", object("b", "other/apps/b/app")),
      ("other/apps/b/app/b.yaml", Self.map("b")),
      // Another cluster.
      ("clusters/c/flux.yaml", object("c", "c")), ("c/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["a", "c"]])
  }

  @Test func peopleApplyWhatNothingElseCan() {
    func object(_ name: String, _ path: String) -> String {
      Self.flux(to: path).1.replacing("name: \(path)", with: "name: '\(name)'")
    }
    let inside = read([
      ("flux/gotk-sync.yaml", object("flux-system", "apps")), ("apps/a.yaml", Self.map("a")),
      ("k8s/shop/web/sync.yaml", object("b", "k8s/shop/web")),
      ("k8s/shop/web/kustomization.yaml", "resources: [b.yaml]\n"),
      ("k8s/shop/web/b.yaml", Self.map("b")),
    ])
    #expect(inside.clusters == ["": ["a", "b"]])
    // Flux deploys only itself.
    let beside = read([
      ("k8s/flux-system/gotk-sync.yaml", object("flux-system", "k8s/flux-system")),
      ("k8s/shop/web/sync.yaml", object("b", "k8s/shop/web/app")),
      ("k8s/shop/web/app/b.yaml", Self.map("b")),
      ("k8s/shop/branch/sync.yaml", object("${BRANCH}", "k8s/shop/branch/app")),
      ("k8s/shop/branch/app/c.yaml", Self.map("c")),
    ])
    #expect(beside.clusters == ["": ["b"]])
  }

  @Test func templatesBelowAKustomizationAreNotDeployed() {
    let found = read([
      Self.flux(to: "apps"), ("apps/kustomization.yaml", "resources: [a.yaml]\n"),
      ("apps/a.yaml", Self.map("a")),
      ("apps/from/b.yaml", Self.map("b") + "data:\n  image: {{ .image }}\n"),
    ])
    #expect(found.notes.undeployed == ["apps/from/b.yaml"])
  }

  /// An ArtifactGenerator moves folders, so that paths and references are those of the artifact.
  @Test func pathsAreThoseOfTheArtifact() {
    let generator = """
      apiVersion: source.extensions.fluxcd.io/v1beta1
      kind: ArtifactGenerator
      metadata: {name: all}
      spec:
        sources: [{alias: own, kind: GitRepository, name: flux-system}]
        artifacts:
        - name: apps
          copy:
          - {from: "@own/k8s/apps/**", to: "@artifact/"}
          - {from: "@own/k8s/shared/**", to: "@artifact/common/"}

      """
    let found = read([
      ("flux/artifacts.yaml", generator),
      Self.flux(to: "web", ", sourceRef: {kind: ExternalArtifact, name: apps}"),
      ("k8s/apps/web/kustomization.yaml", "resources: [a.yaml, ../common/base]\n"),
      ("k8s/apps/web/a.yaml", Self.map("a")), ("k8s/apps/old/c.yaml", Self.map("c")),
      ("k8s/shared/base/kustomization.yaml", "resources: [b.yaml]\n"),
      ("k8s/shared/base/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
    #expect(found.notes.undeployable.isEmpty && found.notes.forgotten.isEmpty)
  }

  /// What is built of such an artifact would not be what Flux builds.
  @Test(arguments: [
    #"{from: "@own/k8s/more/b.yaml", to: "@artifact/"}"#,
    #"{from: "@own/k8s/more/**", to: "@artifact/"}"#,
    #"{from: "@own/k8s/more/**", to: "@artifact/web/"}"#,
    #"{from: "@own/k8s/more/**", to: "@artifact/more/", exclude: [b.yaml]}"#,
  ]) func anArtifactThatMixesFilesIsNotFollowed(_ copy: String) {
    let generator = """
      apiVersion: source.extensions.fluxcd.io/v1beta1
      kind: ArtifactGenerator
      metadata: {name: all}
      spec:
        sources: [{alias: own, kind: GitRepository, name: flux-system}]
        artifacts: [{name: apps, copy: [{from: "@own/k8s/apps/**", to: "@artifact/"}, \(copy)]}]

      """
    let found = read([
      ("flux/artifacts.yaml", generator), Self.flux(to: "c"), ("c/c.yaml", Self.map("c")),
      Self.flux(to: "web", ", sourceRef: {kind: ExternalArtifact, name: apps}"),
      ("k8s/apps/web/a.yaml", Self.map("a")), ("k8s/more/b.yaml", Self.map("b")),
    ])
    #expect(found.notes.missing.map(\.name) == ["./web in apps"])
  }

  /// What a source of somebody else leaves out is here.
  @Test func onlyTheRepositoryItselfIgnores() {
    let source = "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\n"
    let found = read([
      Self.flux(to: "apps"), ("apps/a.yaml", Self.map("a")),
      ("flux/other.yaml", source + "metadata: {name: other}\nspec: {ignore: /*}\n"),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func fluxLeavesOutWhatItsSourceIgnores() {
    let found = read([
      (
        "flux/apps.yaml",
        """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps}
        spec: {path: ./apps}
        ---
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: GitRepository
        metadata: {name: flux-system}
        spec:
          ignore: |
            /*
            !/apps
            /apps/other
        """
      ),
      ("apps/a.yaml", Self.map("a")), ("apps/other/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters.values.map { $0 } == [["a"]])
  }

  @Test func aFluxInstanceLeadsToTheCluster() {
    let found = read([
      (
        "apps/flux.yaml",
        """
        apiVersion: fluxcd.controlplane.io/v1
        kind: FluxInstance
        metadata: {name: flux}
        spec: {sync: {kind: GitRepository, path: apps/}}
        """
      ),
      ("apps/a.yaml", Self.map("a")), ("other/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  /// A pipeline packs the repository into the artifact.
  @Test func aFluxInstanceLeadsIntoItsArtifact() {
    let instance = """
      apiVersion: fluxcd.controlplane.io/v1
      kind: FluxInstance
      metadata: {name: flux}
      spec: {sync: {kind: OCIRepository, path: apps}}
      """
    let found = read([
      ("apps/flux.yaml", instance), ("apps/a.yaml", Self.map("a")), ("other/b.yaml", Self.map("b")),
      (".fluxschema.yml", "apiVersion: schema.plugin.fluxcd.io/v1beta1\nkind: Config\n"),
    ])
    #expect(found.clusters == ["": ["a"]])
    #expect(found.notes.undeployed == ["other/b.yaml"])
  }

  @Test func aResourceSetDeploysAFolderForEachInput() {
    let set = """
      apiVersion: fluxcd.controlplane.io/v1
      kind: ResourceSet
      metadata: {name: apps}
      spec:
        inputs: [{app: a}, {app: b}]
        resources:
        - apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata: {name: "<< inputs.app >>"}
          spec: {path: "./apps/<< inputs.app >>", targetNamespace: "<< inputs.app >>"}
      """
    let files = ["a", "b", "c"].map { ("apps/\($0)/map.yaml", Self.map($0)) }
    let cluster = clusters(files + [("sets/apps.yaml", set), Self.flux(to: "sets")])[""]
    #expect(read(files + [("sets/apps.yaml", set)]).clusters == ["": ["a", "b", "c"]])
    #expect(cluster?.objects("ConfigMap").compactMap(\.namespace).sorted() == ["a", "b"])
    #expect(cluster?.inputs.deployment.missing.map(\.kind) == [.resourceSet])
  }

  /// The namespaces of the ConfigMaps that a ResourceSet deploys, where the lines set the namespace.
  private func namespaces(withTemplate lines: [String]) -> [String] {
    let set = """
      apiVersion: fluxcd.controlplane.io/v1
      kind: ResourceSet
      metadata: {name: apps}
      spec:
        inputs: [{app: a, own: true, needs: [b]}, {app: b, own: "", needs: []}]
        resourcesTemplate: |
          ---
          apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata:
            name: << inputs.app >>
          spec:
            <<- if inputs.needs >>
            dependsOn:
            <<- range $name := inputs.needs >>
              - name: << $name >>
            <<- end >>
            <<- end >>
            path: ./apps/<< inputs.app >>
            \(lines.joined(separator: "\n      "))
      """
    let files = ["a", "b", "c"].map { ("apps/\($0)/map.yaml", Self.map($0)) }
    let cluster = clusters(files + [("sets/apps.yaml", set), Self.flux(to: "sets")])[""]
    return (cluster?.objects("ConfigMap") ?? []).map { "\($0.namespace ?? "")/\($0.name)" }.sorted()
  }

  @Test(arguments: [
    ("inputs.own", ["a/a", "shared/b"]), ("(index inputs \"own\")", ["a/a", "shared/b"]),
    ("not inputs.own", ["b/b", "shared/a"]), ("hasKey inputs \"own\"", ["a/a", "b/b"]),
    ("inputs.other", ["shared/a", "shared/b"]), ("eq inputs.app \"a\"", []), ("inputs.id", []),
  ])
  func theTemplateOfAResourceSetIsDecidedForEachInput(_ condition: String, _ expected: [String]) {
    let lines = [
      "<<- if \(condition) >>", "targetNamespace: << inputs.app >>", "<<- else >>",
      "targetNamespace: shared", "<<- end >>",
    ]
    #expect(namespaces(withTemplate: lines) == expected)
  }

  @Test(arguments: [
    "postBuild: {substitute: {'<< inputs.id >>': a}}",
    "postBuild: {substituteFrom: [{kind: ConfigMap, name: '<< inputs.id >>'}]}",
  ])
  func aTemplateWithUnknownVariablesDeploysNothing(_ line: String) {
    #expect(namespaces(withTemplate: [line]) == [])
  }

  @Test func theValueOfAnInputIsNoTemplate() {
    let input = Stream(reading: SourceFile(path: "a", text: "{a: << inputs.b >>, b: c}"))
    let text = ResourceSetTemplate.filled("x/<< inputs.a >>", with: input.documents.first)
    #expect(text == "x/<< inputs.b >>")
  }

  @Test(arguments: ["<< end >>", "<< if inputs.own >>", "<< else >>", "<< if", "<< with inputs >>"])
  func aMalformedTemplateDeploysNothing(_ line: String) {
    #expect(namespaces(withTemplate: [line]) == [])
  }

  @Test func patchesChangeTheComponentsThatFluxAdds() {
    let found = read([
      Self.flux(to: "apps", ", components: [../shared]"),
      (
        "apps/kustomization.yaml",
        "patches: [{path: patch.yaml}]\nresources: [b.yaml]\nnameSuffix: -x\n"
      ),
      ("apps/b.yaml", Self.map("b")), ("apps/patch.yaml", Self.map("a") + "data: {k: v}\n"),
      ("shared/kustomization.yaml", "kind: Component\nresources: [a.yaml]\n"),
      ("shared/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["a-x", "b-x"]])
    #expect(found.notes.undeployable.isEmpty)
  }
}
