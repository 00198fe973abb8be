import Testing

/// Advice on the Pod Security level of a namespace.
extension FixTests {
  private func namespace(_ metadata: String) -> String {
    """
    {apiVersion: v1, kind: Namespace, metadata: {name: shop, \(metadata)}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {containers: [{name: a, image: a}]}
    """
  }

  @Test func aLabelThatIsThereIsNotAskedForAgain() throws {
    let text = try fix(
      "pods/namespace-level", namespace("labels: {pod-security.kubernetes.io/warn: restricted}"))
    #expect(text.contains("/enforce=baseline") && !text.contains("/warn"))
  }

  @Test func levelsAreTriedBeforeTheyAreEnforced() throws {
    let plain = try fix("pods/namespace-level", namespace("labels: {team: shop}"))
    #expect(
      plain.hasPrefix("Add the label pod-security.kubernetes.io/warn=baseline to the Namespace."))
    let live = try fix("pods/namespace-level", namespace("labels: {team: shop}, uid: \"1\""))
    #expect(live.hasPrefix("Run kubectl label namespace shop pod-security.kubernetes.io/warn"))
  }

  @Test(arguments: [
    ("labels: {istio-injection: enabled}", "Istio", "istio-cni"),
    ("labels: {istio.io/rev: canary}", "Istio", "istio-cni"),
    ("annotations: {linkerd.io/inject: enabled}", "Linkerd", "linkerd-cni"),
  ])
  func noLevelIsEnforcedWhereAMeshAddsContainers(
    _ metadata: String, _ mesh: String, _ plugin: String
  ) throws {
    let words = try fix("pods/namespace-level", namespace(metadata))
    #expect(words.hasPrefix("Use \(plugin)") && words.contains("\(mesh) adds containers"))
    #expect(!words.contains("kubectl label"))
  }

  @Test(arguments: [
    ("labels: {istio-injection: disabled, istio.io/rev: canary}"),
    ("annotations: {linkerd.io/inject: disabled}"),
  ])
  func aMeshThatIsSwitchedOffIsNone(_ metadata: String) throws {
    #expect(try fix("pods/namespace-level", namespace(metadata)).contains("Add the label"))
  }
}
