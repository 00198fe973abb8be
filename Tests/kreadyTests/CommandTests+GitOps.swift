import Foundation
import Testing

/// What a repository deploys, and in which order.
extension CommandTests {
  /// `--complete` on a repository whose charts are not rendered.
  @Test func aCompleteRepositoryKeepsItsTyposAndNeedsNoEtcd() throws {
    _ = try writeFiles(
      """
      Flux
      -- clusters/main/sync.yaml
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./clusters/main, interval: 1m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      -- clusters/main/shop.yaml
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: wiki, namespace: shop}
      spec: {interval: 1m, chart: {spec: {chart: wiki, sourceRef: {kind: HelmRepository, name: wiki}}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: checkout, namespace: shop}, spec: {ports: [{port: 80}]}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec: {defaultBackend: {service: {name: chekout, port: {number: 80}}}}
      """, to: "repository")
    let report = try run("audit", "repository", "--complete").out
    let words = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("chekout") && words.contains("count as missing"))
    #expect(!words.contains("backup/etcd-snapshots"))
  }

  @Test(arguments: [
    "for each in ⟨other¦apps⟩/*/; do",
    "ALL=$(find apps -type d ⟨| grep -v web¦| sort⟩)\nfor each in $ALL; do",
    "for each in apps/*; do\n⟨[ $each = apps/web ] && continue¦⟩",
    "for each in apps/*; do\n[ ⟨-f $each/enabled¦-d $each⟩ ] &&",
  ])
  func whatALoopAppliesIsJudgedBesideAnApplication(_ loop: String) throws {
    try expectPhraseInSecondVariant(
      """
      in privileged mode
      -- install
      #!/bin/sh
      \(loop)
        kubectl apply -k "${each}"
      done
      -- argo/blog.yaml
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: blog, namespace: argocd}
      spec: {source: {path: apps/blog}, destination: {name: in-cluster}}
      -- apps/blog/kustomization.yaml
      configMapGenerator: [{name: blog, literals: [a=b]}]
      -- apps/web/kustomization.yaml
      resources: [pod.yaml]
      -- apps/web/pod.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "web:1", securityContext: {privileged: true}}]}
      """)
  }

  @Test func aFolderOfApplicationsIsNotReadWithoutLimit() throws {
    for (name, spec) in [("parent", "{source: {path: child}}"), ("child", "{}")] {
      let all = (1...145).map {
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: \(name)\($0)}
        spec: \(spec)
        """
      }
      try write(all.joined(separator: "\n---\n"), "shop/\(name)/all.yaml")
    }
    let report = try run("audit", "shop", "-o", "json").out
    #expect(report.contains("unread GitOps path"))
  }

  @Test func aFolderThatIsDeployedTooOftenIsReportedAsUnread() throws {
    func sync(_ name: String, _ path: String) -> String {
      """
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: \(name), namespace: flux-system}
      spec: {path: ./\(path)}

      """
    }
    try write((1...101).map { sync("team-\($0)", "apps") }.joined(), "in/flux/teams.yaml")
    try write((1...200).map { sync("app-\($0)", "web") }.joined(), "in/apps/apps.yaml")
    try write("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n", "in/web/settings.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("deploy the same folder. The first is ./apps for team-101."))
    #expect(report.contains("unread GitOps path"))
  }

  @Test(arguments: [
    ("", "", true), ("", ", readyExpr: 'true'", false),
    (", healthCheckExprs: [{kind: Kustomization, current: 'true'}]", "", false),
  ])
  func anExpressionMayEndAWait(_ parent: String, _ entry: String, _ isCycle: Bool) throws {
    for (folder, name, spec) in [
      ("flux", "flux-system", "path: ./flux"),
      ("flux", "apps", "path: ./apps, wait: true\(parent)"),
      ("apps", "web", "path: ./web, dependsOn: [{name: apps\(entry)}]"),
    ] {
      let text = """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: \(name), namespace: flux-system}
        spec: {\(spec)}
        """
      try write(text, "in/\(folder)/\(name).yaml")
    }
    try write("{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}", "in/web/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("depends on itself through") == isCycle)
  }

  @Test(arguments: ["apps", "flux"])
  func aParentCannotWaitForItsChild(_ folderOfChild: String) throws {
    for (folder, name, spec) in [
      ("flux", "flux-system", "path: ./flux"),
      ("flux", "apps", "path: ./apps, dependsOn: [{name: web}]"),
      (folderOfChild, "web", "path: ./web"),
    ] {
      let text = """
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: \(name), namespace: flux-system}
        spec: {\(spec)}
        """
      try write(text, "in/\(folder)/\(name).yaml")
    }
    try write("{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}", "in/web/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("which it has to deploy first") == (folderOfChild == "apps"))
  }

  @Test(arguments: ["team", "kubernetes.io/metadata.name"])
  func nothingChangesTheNameOfANamespace(_ label: String) throws {
    let text = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: bank}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge, namespace: shop}
      spec:
        listeners:
        - name: http
          port: 80
          allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {\(label): shop}}}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: bank}
      spec: {parentRefs: [{namespace: shop, name: edge}]}
      """
    try write(text, "in/flux/a.yaml")
    let report = try run("audit", "in", "-o", "json").out
    #expect(report.contains("accepts no routes from this namespace"))
    #expect(report.contains("may label the namespace") == (label == "team"))
  }
}
