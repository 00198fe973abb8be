import Flags
import Kubernetes
import Testing
import Text

@testable import Inventory

/// What scripts, people and older tools add to the files of a repository.
@Suite struct DeployScriptsTests: ReadsRepository {
  private static let web = [
    ("web/kustomization.yaml", "resources: [a.yaml]"), ("web/a.yaml", deployment("web", 2)),
  ]

  @Test(arguments: [
    ("deploy.sh", "kustomize edit set image a=registry.example/a:$TAG", true),
    ("deploy.sh", "kustomize edit set image a:latest", false),
    ("deploy.sh", "kustomize edit set image b=b:$TAG", false),
    ("deploy.sh", "# kustomize edit set image a=a:$TAG", false),
    ("deploy.sh", "cd overlays/dev && kustomize edit set image a=a:$TAG", false),
    ("README.md", "kustomize edit set image a=a:$TAG", false),
    (".github/actions/deploy/action.yml", "run: kustomize edit set image a=a:$TAG", true),
  ])
  func aPipelineSetsTags(_ path: String, _ line: String, _ isSet: Bool) throws {
    let cluster = try #require(clusters(Self.web + [(path, line)])[""])
    #expect(cluster.isRewritten(ImageReference("a:1")) == isSet)
  }

  @Test(arguments: [
    (
      "install.sh", "helm -n a upgrade --install cache \\\n -f conf/values acme/redis", ["redis"]
    ),
    ("install.sh", "helm install a oci://ghcr.io/acme/charts/shop:1.2.0", ["shop"]),
    ("main.tf", "resource \"helm_release\" \"a\" {\n  chart = \"loki\"\n}", ["loki"]),
    ("roles/a/tasks/main.yml", "- helm:\n    chart_ref: grafana/loki", ["loki"]),
    ("install.sh", "# helm install a bitnami/redis", []),
    ("install.sh", "helm install a deploy/shop --ca-file certs/ca", []),
    ("install.sh", "kind create cluster\nhelm install a bitnami/redis", []),
    ("hack/install.sh", "helm install a bitnami/redis", []),
    ("install-dev.sh", "helm install a bitnami/redis", []),
    (".github/workflows/deploy.yml", "run: helm upgrade -i a bitnami/redis", ["redis"]),
    (".github/workflows/a.yml", "uses: helm/kind-action\nrun: helm upgrade -i a bitnami/redis", []),
  ])
  func chartsOfScriptsAreNamed(_ path: String, _ text: String, _ charts: [String]) throws {
    let cluster = try #require(
      clusters(Self.web + [(path, text), ("README.md", "helm repo add acme URL")])[""])
    #expect(cluster.inputs.deployment.missing.map(\.name) == charts)
  }

  @Test(arguments: [
    ("shop", "", true), ("registry.example/shop", "", false),
    ("shop", "kubectl set image deployment/web web=shop:$TAG", false),
  ])
  func anImageThatOnlyTiltBuildsIsForDevelopment(_ image: String, _ script: String, _ isOnly: Bool)
    throws
  {
    let manifest = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: web, image: \(image)}]}}}
      """
    let files = [
      ("k8s/web.yaml", manifest), ("Tiltfile", "docker_build('\(image)', '.')"),
      ("deploy.sh", script),
    ]
    let cluster = try #require(clusters(files)[""])
    #expect(cluster.isForDevelopment(try #require(cluster.workloads.first).object) == isOnly)
  }

  @Test func imageUpdaterSetsTags() throws {
    let application = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata:
        name: web
        annotations:
          argocd-image-updater.argoproj.io/image-list: web=ghcr.io/acme/web:main, ghcr.io/acme/api
      spec: {source: {repoURL: "https://example.com/shop.git", path: web}}
      """
    let cluster = try #require(clusters(Self.web + [("apps/web.yaml", application)]).values.first)
    let areSet = ["web", "api", "db"].map {
      cluster.isRewritten(ImageReference("ghcr.io/acme/\($0)"))
    }
    #expect(areSet == [true, true, false])
  }

  @Test func aGroupOfAnsibleBelongsToTheClusterOfItsName() {
    let files = ["edge-a", "edge-b"].flatMap { name in
      [
        ("clusters/\(name)/kustomization.yaml", "resources: [a.yaml]"),
        ("clusters/\(name)/a.yaml", Self.deployment("web", 2)),
      ]
    }
    let found = clusters(files + [("group_vars/edge_a_k3s.yml", "k3s_version: v1.34.1+k3s1")])
    #expect(found.mapValues { $0.version?.minor ?? 0 } == ["edge-a": 34, "edge-b": 0])
  }

  @Test(arguments: [("echo A=$A >> ./prod/.env", 0), ("cat ./prod/.env", 1)])
  func aPipelineWritesFiles(_ line: String, _ refused: Int) {
    let found = read([
      (
        "prod/kustomization.yaml", "resources: [a.yaml]\nsecretGenerator: [{name: s, envs: [.env]}]"
      ),
      ("prod/a.yaml", Self.map("a")), ("deploy.sh", line + "\n"),
    ])
    #expect(found.notes.refused.count == refused)
  }

  @Test(arguments: [("secreturl", 0), ("aHVudGVyLTI=", 1)])
  func peopleFillInSecrets(_ value: String, _ unlisted: Int) {
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {url: \(value)}\n"
    let notes = read(Self.web + [("web/db.yaml", secret)]).notes
    #expect(notes.unlisted.count == unlisted && notes.setAside.count == 1 - unlisted)
    #expect(notes.unlisted.allSatisfy { $0.fix?.holds("overwrite") == true })
  }

  @Test(arguments: [
    ("sops edit web/db.yaml", true), ("kubectl apply -f other/db.yaml", true),
    ("sops -d web/db.yaml | kubectl apply -f -", false),
  ])
  func onlyCommandsApplyEncryptedFiles(_ line: String, _ isLeftOut: Bool) {
    let secret =
      "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {a: b}\nsops: {mac: a}\n"
    let notes = read(Self.web + [("web/db.yaml", secret), ("deploy.sh", line)]).notes
    #expect((notes.unlistedObjects.path(of: "Secret", "db", in: nil) != nil) == isLeftOut)
    #expect(notes.unlisted.isEmpty)
  }

  @Test func plainPathsInPatchesAreReportedAndApplied() throws {
    let overlay = [
      ("prod/kustomization.yaml", "resources: [../web]\npatches: [more.yaml]"),
      ("prod/more.yaml", Self.deployment("web", 5)),
    ]
    let cluster = try #require(clusters(Self.web + overlay)[""])
    #expect(cluster.workloads.map(\.declaredReplicas) == [5])
    #expect(
      cluster.inputs.deployment.refused.map(\.fix) == [
        "Write each entry as a mapping, such as - path: more.yaml"
      ])
  }

  @Test func aMissingFileCostsNeitherPatchesNorOtherGenerators() throws {
    let overlay = """
      resources: [../web]
      patches: [{path: gone.yaml}, {path: more.yaml}]
      configMapGenerator: [{name: a, files: [a.conf]}, {name: b, literals: [b=1]}]
      generatorOptions: {disableNameSuffixHash: true}
      """
    let files = [
      ("prod/kustomization.yaml", overlay), ("prod/more.yaml", Self.deployment("web", 5)),
    ]
    let cluster = try #require(clusters(Self.web + files)[""])
    #expect(cluster.workloads.map(\.declaredReplicas) == [5])
    #expect(cluster.objects("ConfigMap").map(\.name).sorted() == ["a", "b"])
    #expect(cluster.inputs.deployment.refused.count == 1)
  }

  @Test(arguments: [
    ("Then run `kubectl apply -f manifests`.", true),
    ("If you have not run `kubectl apply -f manifests` yet, do so.", true),
    ("**Never** run `kubectl apply -f manifests`.", false),
    ("Don't use `kubectl apply -f manifests`.", false),
  ])
  func aReadmeForbidsACommand(_ text: String, _ isApplied: Bool) {
    let files = [("manifests/a.yaml", Self.map("a")), ("README.md", text)].map {
      SourceFile(path: $0, text: $1)
    }
    let tree = InputTree(files, named: ["."], outside: nil)
    #expect(Instructions(files).filesOfReadmes(in: tree).isEmpty != isApplied)
  }

  @Test(arguments: [
    ("kubectl apply -f a.yaml  # first", true), ("envsubst < a.yaml | kubectl apply -f -", true),
    ("echo start && kubectl apply -f a.yaml", true), ("echo kubectl apply -f a.yaml", false),
    ("# kubectl apply -f a.yaml", false), ("kubectl --context lab apply -f a.yaml", false),
    ("kubectl apply -f a.yaml; kubectl delete -f a.yaml", false),
    ("kubectl apply -f a.yaml; cat a.yaml | kubectl delete -f -", false),
    ("envsubst < a.yaml > /tmp/b.yml && kubectl apply -f /tmp/b.yml", true),
    ("bash -c 'kubectl apply -f a.yaml; sleep 2'", true), ("kubectl apply -f a.yaml -n echo", true),
    ("echo 'cd . && kubectl apply -f a.yaml'", false),
  ])
  func aScriptAppliesAFile(_ text: String, _ isApplied: Bool) {
    let files = [("a.yaml", Self.map("a")), ("deploy.sh", text)].map {
      SourceFile(path: $0, text: $1)
    }
    let tree = InputTree(files, named: ["."], outside: nil)
    #expect(
      Instructions(files).appliedFiles(in: tree).contains { $0.hasSuffix("a.yaml") } == isApplied)
  }

  @Test func aLongPipeKeepsFewFiles() {
    let text = String(repeating: "cat a | kubectl apply -f - | ", count: 500) + "true"
    let script = SourceFile(path: "deploy.sh", text: text)
    let commands = KubectlCommand.all(
      in: script, of: InputTree([script], named: ["."], outside: nil))
    #expect(commands.count == 500 && commands.allSatisfy { $0.files.count < 10 })
  }

  @Test func anApplicationThatTheListLeavesOutIsOff() {
    let names = ["a", "b", "c", "d", "e"]
    let files = names.flatMap {
      [("argo/\($0).yaml", Self.application($0, $0)), ("\($0)/map.yaml", Self.map($0))]
    }
    let list = ("argo/kustomization.yaml", "resources: [a.yaml, b.yaml, c.yaml, d.yaml]")
    let found = read(files + [list])
    #expect(found.clusters == ["": ["a", "b", "c", "d"]])
    #expect(found.notes.undeployed.contains("e/map.yaml"))
  }

  @Test func theOnlyClusterMayBeAnExample() {
    let sync = Self.flux(to: "apps/example").1.replacing(
      "name: apps/example", with: "name: flux-system")
    let found = read([
      ("clusters/example/flux-system/gotk-sync.yaml", sync),
      ("apps/example/kustomization.yaml", "resources: [../base]\nnamePrefix: my-"),
      ("apps/base/kustomization.yaml", "resources: [a.yaml, b.yaml]"),
      ("apps/base/a.yaml", Self.map("a")), ("apps/base/b.yaml", Self.deployment("web", 2)),
    ])
    #expect(found.clusters == ["": ["my-a"]])
  }

  @Test(arguments: [
    ("kubectl apply --server-side -k dns/eu", true), ("kubectl apply -k dns", true),
    ("kubectl apply -k dns/${CLUSTER}/", true), ("cd dns\nkubectl create -k eu", true),
    ("kustomize build --enable-helm dns/eu |\n  kubectl apply -f -", true),
    ("kustomize build dns/eu | less", false), ("kubectl delete -k dns/eu", false),
    ("kubectl apply --dry-run=server -k dns/eu", false),
    ("kubectl apply -k dns/eu  # preview with --dry-run=server", true),
    ("kubectl diff --dry-run -k dns/eu && kubectl apply -k dns/eu", true),
    ("cd dns\nkubectl apply -k eu && cd ..", true),
    ("To create a change, run kustomize build dns/eu | kubeconform", false),
    ("# kustomize build dns/eu | kubectl apply -f -", false),
    ("kustomize build dns/eu 2>&1 | sed 's/a/b/; s/c/d/' | \r\n kubectl apply -f -", true),
    ("kustomize build dns/eu || kubectl create namespace dns", false),
    ("kubectl delete job a; kustomize build dns/eu | envsubst '$A' | kubectl apply -f -", true),
    ("| DNS | kustomize build dns/eu | do not apply by hand |", false),
  ])
  func aReadmeAppliesAnOverlay(_ command: String, _ isApplied: Bool) {
    let files: [(String, String)] = [
      ("argocd/web.yaml", Self.application("web", "web")), ("web/a.yaml", Self.map("a")),
      ("dns/base/kustomization.yaml", "resources: [b.yaml]"), ("dns/base/b.yaml", Self.map("b")),
      ("dns/eu/kustomization.yaml", "resources: [../base]"), ("README.md", command),
    ]
    #expect(read(files).clusters == ["": isApplied ? ["a", "b"] : ["a"]])
  }

  @Test(arguments: [
    ("manifests", true), ("manifests/b.yaml", false), ("other", false),
    ("manifests\n## Uninstall\nkubectl delete -f manifests", true),
    ("manifests\nkubectl delete -f manifests", false), ("manifests --kubeconfig laptop", false),
  ])
  func aReadmeAppliesManifests(_ path: String, _ isApplied: Bool) {
    let files: [(String, String)] = [
      ("argocd/web.yaml", Self.application("web", "web")), ("web/a.yaml", Self.map("a")),
      ("dns/manifests/b.yaml", Self.map("b")), ("dns/README.md", "kubectl apply -f \(path)"),
    ]
    #expect(read(files).clusters == ["": isApplied ? ["a", "b"] : ["a"]])
  }

  @Test(arguments: [
    ("fill a.yaml OWN_NAMESPACE x | kubectl apply -f -", 0), ("echo OWN_NAMESPACE", 1),
  ])
  func aPipeFillsInMarkers(_ command: String, _ mistakes: Int) throws {
    let manifest = "apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: a\n  OWN_NAMESPACE\n"
    let cluster = try #require(clusters([("a.yaml", manifest), ("deploy.sh", command)])[""])
    #expect(cluster.inputs.unreadable.count == mistakes)
  }

  @Test(arguments: [("deploy-production", true), ("deploy-qa", false)])
  func aJobSetsImagesInItsOwnEnvironment(_ job: String, _ isSet: Bool) throws {
    let workflow = """
      jobs:
        \(job):
          run: kubectl set image deployment/web a=a:$TAG
        check-production:
          run: kubectl apply -f web
      """
    let cluster = try #require(clusters(Self.web + [(".github/workflows/a.yml", workflow)])[""])
    let web = try #require(cluster.workloads.first)
    #expect(web.template.containers.map { cluster.isSetByPipeline($0, of: web) } == [isSet])
  }

  @Test(arguments: [
    ("shop", false, true), ("blog", false, false), ("${{ inputs.app }}", true, true),
    ("${{ inputs.app }}", false, false),
  ])
  func aWorkflowReleasesToAnOverlay(_ folder: String, _ hasProject: Bool, _ isJudged: Bool) {
    let project = "apiVersion: argoproj.io/v1alpha1\nkind: AppProject\nmetadata: {name: shop}\n"
    let files = [
      ("app.yaml", Self.application("tools", "tools")), ("tools/a.yaml", Self.map("tools")),
      ("tools/kustomization.yaml", "resources: [a.yaml]"),
      ("shop/overlays/prod/kustomization.yaml", "resources: [a.yaml]\nimages: [{name: a}]"),
      ("shop/overlays/prod/a.yaml", Self.map("shop")),
      (".github/workflows/a.yml", "cd \(folder)/overlays/prod\nkustomize edit set image a=a:$TAG"),
    ]
    let found = read(files + (hasProject ? [("project.yaml", project)] : []))
    #expect(found.clusters[""] == (isJudged ? ["shop", "tools"] : ["tools"]))
  }

  @Test func aChartOfApplicationsTellsWhatIsDeployedAndWhere() throws {
    let files = (0..<10).flatMap { index in
      let spec = "  destination:\n    namespace: n\(index)\n  source:\n    path: app\(index)\n"
      return [
        ("apps/templates/\(index).yaml", "kind: Application\nspec:\n  project: {{ .a }}\n" + spec),
        ("app\(index)/a.yaml", Self.map("a")),
      ].map { ($0, $0.hasPrefix("apps/") ? "apiVersion: argoproj.io/v1alpha1\n" + $1 : $1) }
    }
    let others = [("apps/Chart.yaml", "name: apps"), ("spare/a.yaml", Self.map("spare"))]
    let cluster = try #require(clusters(files + others)[""])
    #expect(cluster.objects("ConfigMap").map(\.namespace) == (0..<10).map { "n\($0)" })
  }

  @Test func filesOfKptAreNoManifests() {
    let local = "metadata: {name: a, annotations: {config.kubernetes.io/local-config: \"true\"}}"
    let files = [
      ("web/Kptfile", "apiVersion: kpt.dev/v1\nkind: Kptfile\nmetadata: {name: a}"),
      ("web/setters.yaml", "apiVersion: v1\nkind: ConfigMap\n" + local),
    ]
    #expect(read(Self.web + files).notes.unlisted.isEmpty)
  }

  @Test func aFolderForDevelopersWithTheStemOfProductionIsNotPartOfIt() {
    let overlays = ["shop-prd", "shop-test"].flatMap {
      [("\($0)/kustomization.yaml", "resources: [a.yaml]"), ("\($0)/a.yaml", Self.map("a"))]
    }
    let found = read(
      overlays + [("shop-dev/b.yaml", Self.map("b")), ("dev-portal/c.yaml", Self.map("c"))])
    #expect(found.clusters == ["shop-prd": ["a", "c"], "shop-test": ["a", "b", "c"]])
  }
}
