import Kubernetes
import Testing
import Text

@testable import Inventory

/// What of a repository runs, and in which cluster.
@Suite struct DeploymentTests: ReadsRepository {
  @Test func environmentsOfOneBaseAreApart() {
    let found = read([
      ("base/kustomization.yaml", "resources: [a.yaml]\n"), ("base/a.yaml", Self.map("a")),
      ("overlays/prod/kustomization.yaml", "resources: [../../base]\nnameSuffix: -p\n"),
      ("overlays/staging/kustomization.yaml", "resources: [../../base]\nnameSuffix: -s\n"),
    ])
    #expect(found.clusters == ["prod": ["a-p"], "staging": ["a-s"]])
    #expect(found.decisive == ["prod"])
  }

  @Test func aListOfEnvironmentsIsNoEnvironment() {
    let overlays = ["dev", "prod"].map {
      ("overlays/\($0)/kustomization.yaml", "resources: [../../base]\nnamespace: \($0)\n")
    }
    let base = [
      ("base/kustomization.yaml", "resources: [a.yaml]\n"), ("base/a.yaml", Self.map("a")),
    ]
    let list = ("kustomization.yaml", "resources: [overlays/dev, overlays/prod]\n")
    #expect(read(base + overlays + [list]).clusters == ["dev": ["a"], "prod": ["a"]])
  }

  /// `over/all` makes the applications of `over/a` and `over/b` too.
  @Test func partsOfAWholeAreNoClusters() {
    let parts = ["a", "b"].flatMap { name in
      [
        ("base/\(name)/kustomization.yaml", "resources: [app.yaml]\n"),
        ("base/\(name)/app.yaml", Self.application(name, "svc/\(name)")),
        ("over/\(name)/kustomization.yaml", "resources: [../../base/\(name)]\n"),
        ("svc/\(name)/\(name).yaml", Self.map(name)),
      ]
    }
    let whole = ("over/all/kustomization.yaml", "resources: [../../base/a, ../../base/b]\n")
    #expect(read(parts + [whole]).clusters == ["": ["a", "b"]])
  }

  @Test func whatGoesFromOneEnvironmentToAnotherIsNone() {
    #expect(EnvironmentRank("prod-to-stage") == .unknown)
    #expect(EnvironmentRank("live/local") == .development)
    #expect(EnvironmentRank("non-prod") == .staging && EnvironmentRank("prod-eu") == .production)
  }

  @Test func destinationsOfArgoCDAreClusters() {
    func application(_ name: String, to cluster: String) -> (String, String) {
      let spec = "spec: {source: {path: \(name)}, destination: {name: \(cluster)}}\n"
      let kind = "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
      return ("argo/\(name).yaml", kind + "metadata: {name: \(name)}\n" + spec)
    }
    let found = read([
      application("a", to: "berlin"), application("b", to: "tokyo"), application("c", to: "tokyo"),
      ("a/a.yaml", Self.map("a")), ("b/b.yaml", Self.map("b")), ("c/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["berlin": ["a"], "tokyo": ["b", "c"]])
  }

  @Test func aClusterWithOnlyAURLIsCalledAfterItsFolder() {
    let files = [("prod-eu", "a"), ("staging", "b")].flatMap { name, host in
      let destination = "}, destination: {server: 'https://\(host).eks.aws'}}\n"
      return [
        (
          "argo/\(host).yaml",
          Self.application(host, "apps/\(name)").replacing("}}\n", with: destination)
        ),
        ("apps/\(name)/a.yaml", Self.map(host)),
      ]
    }
    #expect(read(files).clusters == ["prod-eu": ["a"], "staging": ["b"]])
    #expect(read(files).decisive == ["prod-eu"])
  }

  @Test func foldersOfNamespacesAreNoEnvironments() {
    let names = ["ai", "development", "media", "tools"]
    let found = read(
      [
        ("base/kustomization.yaml", "resources: [a.yaml]\n"), ("base/a.yaml", Self.map("a")),
      ]
        + names.map {
          ("apps/\($0)/kustomization.yaml", "resources: [../../base]\nnamespace: \($0)\n")
        })
    #expect(found.clusters == ["": ["a", "a", "a", "a"]])
  }

  @Test func whatItsKustomizationLeavesOutIsOff() {
    func object(_ name: String, _ path: String) -> String {
      """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: \(name)}
      spec: {path: \(path)}

      """
    }
    let found = read([
      ("flux/apps.yaml", object("apps", "./apps")),
      ("apps/kustomization.yaml", "resources:\n- a/ks.yaml\n# - b/ks.yaml\n"),
      ("apps/a/ks.yaml", object("a", "./apps/a/app")), ("apps/a/app/a.yaml", Self.map("a")),
      ("apps/b/ks.yaml", object("b", "./apps/b/app")), ("apps/b/app/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func whatRunsStaysBesideARepository() {
    let found = read([
      Self.flux(to: "apps"), ("apps/a.yaml", Self.map("a")), ("old/b.yaml", Self.map("b")),
      ("dump.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, uid: '1'}\n"),
      ("hosts/cp-1/etc/kubernetes/manifests/d.yaml", Self.map("d")),
    ])
    #expect(found.clusters == ["": ["a", "c", "d"]])
  }

  @Test func oneMistakeDoesNotHideTheCluster() {
    let found = read([
      Self.flux(to: "apps"),
      ("apps/kustomization.yaml", "resources: [a.yaml, b.yaml, more]\nnamePrefix: x-\n"),
      ("apps/a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: *a}\n"),
      ("apps/b.yaml", Self.map("b")),
      ("apps/more/kustomization.yaml", "resources: [c.yaml, missing.yaml]\n"),
      ("apps/more/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["x-b", "x-c"]])
    #expect(found.notes.undeployable.count == 2)
  }

  @Test func partsAreBuiltWhereTheWholeCannotBe() {
    let found = read([
      ("all/kustomization.yaml", "resources: [../app, missing.yaml]\n"),
      ("app/kustomization.yaml", "resources: [a.yaml]\nnamePrefix: x-\n"),
      ("app/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["x-a"]] && found.notes.refused.count == 1)
  }

  @Test func applicationSetsFillInTheirPaths() {
    let set = """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: all}
      spec:
        generators:
        - merge:
            generators:
            - clusters: {values: {size: small}}
            - list: {elements: [{values.size: big}, {values.size: none}]}
        template: {spec: {source: {path: "apps/{{values.size}}"}}}
      """
    let found = read([
      ("set.yaml", set), ("apps/small/a.yaml", Self.map("a")), ("apps/big/b.yaml", Self.map("b")),
      ("apps/other/c.yaml", Self.map("c")),
    ])
    #expect(found.clusters == ["": ["a", "b"]])
    #expect(found.notes.missing.isEmpty && found.notes.undeployed.count == 1)
  }

  @Test func argoMayDeployItself() {
    let found = read([
      ("argocd/kustomization.yaml", "resources: [apps.yaml]\n"),
      ("argocd/apps.yaml", Self.application("apps", "envs")),
      ("envs/kustomization.yaml", "resources: [self.yaml, web.yaml]\n"),
      ("envs/self.yaml", Self.application("self", "argocd")),
      ("envs/web.yaml", Self.application("web", "web")), ("web/a.yaml", Self.map("a")),
    ])
    #expect(found.clusters == ["": ["a"]])
  }

  @Test func foldersOfClustersAreApart() {
    func cluster(_ name: String) -> (String, String) {
      (
        "clusters/\(name)/kubeadm.yaml",
        """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        controlPlaneEndpoint: \(name).example:6443
        """
      )
    }
    let found = read([
      cluster("berlin"), cluster("tokyo"), ("clusters/berlin/a.yaml", Self.map("a")),
      ("shared/b.yaml", Self.map("b")),
    ])
    #expect(found.clusters == ["berlin": ["a", "b"], "tokyo": ["b"]])
  }

  @Test(arguments: [
    ("blog", "b:1", 0), ("blog", "mirror.example/a:2", 1), ("blog-dev", "b:1", 1),
  ])
  func foldersWithOtherImagesAreOtherApplications(_ name: String, _ image: String, _ left: Int) {
    func folder(_ name: String, _ image: String) -> [(String, String)] {
      [
        ("apps/\(name)/kustomization.yaml", "resources: [web.yaml]\n"),
        ("apps/\(name)/web.yaml", Self.deployment("web", 2).replacing("a:1", with: image)),
      ]
    }
    let other = [("db/kustomization.yaml", "resources: [a.yaml]\n"), ("db/a.yaml", Self.map("a"))]
    let found = read(folder("api", "a:1") + folder(name, image) + other)
    #expect(found.notes.variants.count == left)
  }

  /// Of the targets of Fleet, the one nearest to production counts.
  @Test func overlaysOfFleetAreApplied() {
    let fleet = """
      targetCustomizations:
      - {name: dev, yaml: {overlays: [small]}}
      - {name: prod, yaml: {overlays: [large]}}
      """
    let found = read([
      ("web/fleet.yaml", fleet), ("web/a.yaml", Self.map("a")), ("web/b.yaml", Self.map("b")),
      ("web/c.yaml", Self.map("c")), ("web/overlays/small/a.yaml", Self.map("a-small")),
      ("web/overlays/large/b.yaml", Self.map("b-large")), ("web/overlays/large/c.yaml", ""),
      ("web/overlays/large/d.yaml", Self.map("d")),
      ("web/overlays/large/a_patch.yaml", "data: {size: '3'}\n"),
    ])
    #expect(found.clusters == ["": ["a", "b-large", "d"]])
    #expect(found.notes.variants == ["web/overlays/small"])
    #expect(found.notes.refused.isEmpty && found.notes.unlisted.isEmpty)
    let kustomized = read([
      ("web/fleet.yaml", "targetCustomizations: [{name: prod, kustomize: {dir: overlays/prod}}]\n"),
      ("web/overlays/prod/kustomization.yaml", "resources: [a.yaml]\n"),
      ("web/overlays/prod/a.yaml", Self.map("a")),
    ])
    #expect(kustomized.clusters == ["": ["a"]])
  }

  /// https://argo-cd.readthedocs.io/en/stable/user-guide/directory
  @Test func argoTakesOnlyTheFilesThatItsFilterNames() {
    func application(_ filter: String) -> (String, String) {
      (
        "apps/shop.yaml",
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: shop}
        spec:
          destination: {server: https://kubernetes.default.svc}
          source: {repoURL: https://example.com/shop.git, path: shop, directory: \(filter)}

        """
      )
    }
    let files = ["one", "two", "sub/three"].map { name in
      ("shop/\(name).yaml", Self.map(String(name.split(separator: "/").last ?? "")))
    }
    func taken(_ filter: String) -> [String] {
      read([application(filter)] + files).clusters.values.flatMap(\.self)
    }
    #expect(taken("{}") == ["one", "two"])
    #expect(taken("{include: one.yaml}") == ["one"])
    #expect(taken("{recurse: true, exclude: '{one.yaml,sub/*}'}") == ["two"])
    #expect(taken("{recurse: true, include: '*e.yaml'}") == ["one", "three"])
  }
}
