import Kubernetes
import Testing
import YAML

@testable import Inventory

@Suite struct FluxPatchesTests: ReadsRepository {
  @Test func aKustomizationMayPatchThatOfFlux() throws {
    let list = """
      resources: [apps.yaml]
      patches:
      - patch: |
          apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata: {name: apps}
          spec: {decryption: {provider: sops}}
      """
    let files = [
      Self.flux(to: "apps"), ("flux/kustomization.yaml", list), ("apps/a.yaml", Self.map("a")),
    ]
    let cluster = try #require(clusters(files)[""])
    #expect(cluster.objects("Kustomization").map { $0.spec["decryption"] != nil } == [true])
    #expect(cluster.inputs.deployment.patchedFluxFields == ["decryption"])
  }

  @Test func quotesAroundAVariableDoNotMakeItAString() throws {
    let web =
      "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {replicas: \"${N:-2}\"}\n"
    let files = [Self.flux(to: "apps", ", postBuild: {substitute: {M: a}}"), ("apps/a.yaml", web)]
    let cluster = try #require(clusters(files)[""])
    #expect(cluster.objects("Deployment").first?.spec["replicas"]?.int == 2)
  }

  @Test func aMistakeInAFolderWithoutAKustomizationKeepsThePatches() throws {
    let files = [
      Self.flux(to: "apps", ", targetNamespace: shop"), ("apps/a.yaml", Self.map("a")),
      ("apps/b/kustomization.yaml", "resources: [gone.yaml]"),
    ]
    let cluster = try #require(clusters(files)[""])
    #expect(cluster.objects("ConfigMap").map(\.namespace) == ["shop"])
    #expect(cluster.inputs.deployment.undeployable.count == 1)
  }

  @Test func theLastPatternOfAnIgnoreFileDecides() {
    let files = [
      Self.flux(to: "apps"), (".sourceignore", "a.yaml\nb.yaml\n"),
      ("apps/.sourceignore", "!a.yaml\n"),
      ("apps/a.yaml", Self.map("a")), ("apps/b.yaml", Self.map("b")),
    ]
    #expect(read(files).clusters == ["": ["a"]])
  }

  @Test func whatDeploysItselfIsJudgedOnceAndWithItsChanges() throws {
    let files = [
      Self.flux(to: "flux", ", targetNamespace: shop"), ("flux/a.yaml", Self.map("a")),
      ("flux/kustomization.yaml", "resources: [a.yaml, flux.yaml]"),
    ]
    let cluster = try #require(clusters(files)[""])
    #expect(cluster.objects("ConfigMap").map(\.namespace) == ["shop"])
  }
}
