import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// Where the variables of a Flux Kustomization come from.
@Suite struct FluxVariableTests: ReadsRepository {
  @Test func fluxDeploysItsPathsWithVariables() {
    let found = read([
      (
        "flux/apps.yaml",
        """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: apps}
        spec:
          path: ./apps
          postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}
        """
      ),
      ("flux/settings.yaml", Self.map("settings") + "data: {NAME: shop}\n"),
      ("apps/a.yaml", Self.map("web-${NAME}")), ("other/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters[""]?.contains("web-shop") == true)
    #expect(found.clusters[""]?.contains("b") == false && found.notes.undeployed.count == 2)
  }

  @Test(arguments: [("prod", "web-prod"), ("production", "web-prod"), ("blue", "web-${NAME}")])
  func variablesComeFromTheOverlayOfTheSameName(_ cluster: String, _ expected: String) {
    let uses = ", postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}"
    var files = [
      ("clusters/\(cluster)/apps.yaml", Self.flux(to: "apps", uses).1),
      ("apps/a.yaml", Self.map("web-${NAME}")),
    ]
    for name in ["dev", "prod"] {
      files.append(("overlays/\(name)/map.yaml", Self.map("settings") + "data: {NAME: \(name)}\n"))
    }
    #expect(Set(read(files).clusters.values.joined().filter { $0.hasPrefix("web") }) == [expected])
  }

  @Test func generatedVariablesReachNestedKustomizations() {
    let uses = ", postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}"
    var files = [
      ("platform/apps.yaml", Self.flux(to: "apps", uses).1),
      ("apps/a.yaml", Self.map("web-${NAME}")),
    ]
    for name in ["prod", "staging"] {
      let list = """
        resources: [platform.yaml]
        configMapGenerator:
        - {name: settings, literals: [NAME=\(name)], options: {disableNameSuffixHash: true}}
        """
      files.append(("clusters/\(name)/kustomization.yaml", list))
      files.append(("clusters/\(name)/platform.yaml", Self.flux(to: "platform", uses).1))
    }
    let found = read(files).clusters.mapValues { $0.filter { $0.hasPrefix("web") } }
    #expect(found == ["prod": ["web-prod"], "staging": ["web-staging"]])
  }
}
