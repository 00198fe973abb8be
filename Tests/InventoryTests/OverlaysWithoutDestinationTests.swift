import Testing

/// Generators choose the destinations of some Applications, while others name theirs.
@Suite struct OverlaysWithoutDestinationTests: ReadsRepository {
  private static func application(_ name: String, to destination: String) -> String {
    """
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: \(name)}
    spec: {source: {path: apps/\(name)}, destination: {name: \(destination)}}
    """
  }

  private static func set(_ ring: String) -> String {
    """
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: web}
    spec:
      generators: [{clusters: {}}]
      template:
        metadata: {name: "web-{{name}}"}
        spec: {source: {path: apps/\(ring)}, destination: {server: "{{server}}"}}
    """
  }

  @Test func theOverlayForDevelopmentDoesNotGoToProduction() {
    let files = [
      ("argo/overlays/dev/kustomization.yaml", "resources: [set.yaml]"),
      ("argo/overlays/dev/set.yaml", Self.set("early")),
      ("argo/overlays/production/kustomization.yaml", "resources: [set.yaml, a.yaml, b.yaml]"),
      ("argo/overlays/production/set.yaml", Self.set("late")),
      ("argo/overlays/production/a.yaml", Self.application("a", to: "prod-eu")),
      ("argo/overlays/production/b.yaml", Self.application("b", to: "prod-us")),
    ]
    let apps = ["a", "b", "early", "late"].map { ("apps/\($0)/map.yaml", Self.map($0)) }
    #expect(read(files + apps).clusters == ["prod-eu": ["a", "late"], "prod-us": ["b", "late"]])
  }
}
