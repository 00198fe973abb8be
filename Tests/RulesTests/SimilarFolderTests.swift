import Inventory
import Rules
import Testing

/// Which folders with similar objects are audited.
@Suite struct SimilarFolderTests {
  private func application(_ name: String, in folder: String, path: String) -> String {
    """
    -- r/\(folder)/ks.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: \(name), namespace: flux-system}
    spec: {path: ./\(path), sourceRef: {kind: GitRepository, name: flux-system}}
    -- r/\(folder)/app/kustomization.yaml --
    configMapGenerator: [{name: \(name), literals: [a=b]}]

    """
  }

  @Test(arguments: [("parked", false), ("clusters/edge", true)])
  func applicationsThatWereMovedAwayAreNotDeployed(_ folder: String, _ isJudged: Bool) {
    let text =
      application("apps", in: "flux", path: "k8s/apps")
      + application("web", in: "k8s/apps/shop/web", path: "k8s/apps/shop/web/app")
      + application("web", in: "\(folder)/shop/web", path: "k8s/apps/shop/web/app")
      + application("wiki", in: "\(folder)/shop/wiki", path: "k8s/apps/shop/wiki/app") + """
        -- r/k8s/apps/shop/kustomization.yaml --
        resources: [web/ks.yaml]
        -- r/\(folder)/shop/kustomization.yaml --
        resources: [web/ks.yaml, wiki/ks.yaml]
        """
    var found = FoundInputs()
    found.files = MarkedText(text).files
    found.named = ["r"]
    let options = ReadingOptions(now: ExampleTests.now)
    let mistakes = ClusterReader.clusters(in: found, options: options).flatMap(
      \.found.deployment.undeployable)
    #expect(mistakes.count == (isJudged ? 1 : 0))
  }

  @Test func applicationsWithTheirOwnBasesAreNotVariants() throws {
    let text = ["shop", "wiki"].map { name in
      """
      -- r/\(name)/base/kustomization.yaml --
      resources: [pod.yaml]
      -- r/\(name)/base/pod.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: a, image: \(name)}]}
      -- r/\(name)/overlays/dev/kustomization.yaml --
      resources: [../../base]

      """
    }
    #expect(try Judged.failures("images/pinned-tags", text.joined()).count == 2)
  }
}
