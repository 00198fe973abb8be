import Testing
import Text

/// Findings that depend on who creates or uses an object, each beside the nearest input without one.
@Suite struct ObjectOriginTests {
  @Test(arguments: [
    "⟨replicas: [{name: ingress-nginx-controller, count: 2}]¦⟩",
    "replicas: [{name: ingress-nginx-controller, count: ⟨2¦1⟩}]",
    "⟨patches: [{target: {kind: Deployment}, patch: '[{op: add, path: /spec/replicas, value: 2}]'}]¦⟩",
  ])
  func aRemoteIngressControllerHasOneReplica(_ change: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      ha/replicated-ingress-charts partial
      -- edge/kustomization.yaml --
      resources: ["https://github.com/kubernetes/ingress-nginx/deploy/static/provider/cloud?ref=main"]
      \(change)
      """)
  }

  @Test(arguments: [
    "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: ⟨shop¦bank⟩}}",
    "{apiVersion: v1, kind: ⟨PersistentVolume¦ConfigMap⟩, metadata: {name: a, namespace: bank}}",
  ])
  func aProjectLimitsTheNamespacesOfObjects(_ object: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      objects/permitted-applications
      -- apps/web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, source: {path: web}, destination: {name: in-cluster, namespace: shop}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop}
      spec: {destinations: [{name: in-cluster, namespace: shop}]}
      -- web/a.yaml --
      \(object)
      """)
  }

  @Test(arguments: [
    "set {\n name = \"controller.replicaCount\"\n value = ⟨2¦1⟩\n}",
    "set {\n value = ⟨var.count¦\"1\"⟩\n name = \"controller.replicaCount\"\n}",
    "set = [{ name = \"controller.replicaCount\", value = ⟨2¦1⟩ }, { name = \"a\", value = 3 }]",
    "set {\n name = \"⟨${var.name}¦labels.a\\\\.io/b⟩\"\n value = 2\n}",
    "⟨count = var.enabled ? 1 : 0¦⟩", "⟨values = [yamlencode(local.values)]¦⟩",
    "⟨set {\n value = \"${var.count}\"\n name = \"controller.replicaCount\"\n}¦⟩",
    "set = [{ name = \"controller.autoscaling.enabled\", value = ⟨var.on¦\"False\"⟩ }]",
    "set = [{ name = \"a\", value = 1 }⟨, local.replicas¦⟩]",
    "}\n-- edge/override.tf --\nresource \"helm_release\" \"edge\" {\n⟨values = [var.all]¦⟩",
    "values = [yamlencode({ controller = ⟨var.all¦{}⟩ })]\n set = [{ name = \"controller.a\", value = 1 }]",
    "values = [var.env == \"a\" ? \"{}\" : \"{}\"]\n}\nvariable \"env\" {\n default = \"⟨dev¦prod⟩\"",
    "}\n-- ⟨dev¦prod⟩/main.tf --\nmodule \"edge\" {\n source = \"../edge\"",
    "⟨lifecycle {\n ignore_changes = all\n}¦⟩",
  ])
  func terraformNeedsNoFileOfValues(_ attributes: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      ha/replicated-ingress-charts partial
      -- edge/main.tf --
      resource "helm_release" "edge" {
        repository = "https://kubernetes.github.io/ingress-nginx"
        chart = "ingress-nginx"
        \(attributes)
      }
      """)
  }

  @Test func unknownAnnotationsMayAskForALogin() throws {
    try Variants.expectOnlySecondToFail(
      """
      network/guarded-consoles partial
      -- main.tf --
      resource "helm_release" "a" {
        chart = "longhorn"
        values = [yamlencode({ ingress = { enabled = true, annotations = ⟨var.login¦{}⟩ } })]
        set = [{ name = "ingress.annotations.a", value = "b" }]
      }
      """)
  }

  private static func nginx(_ version: String, setting name: String = "a", to value: String = "1")
    -> String
  {
    """
    resource "helm_release" "edge" {
      name = var.name
      repository = "https://kubernetes.github.io/ingress-nginx"
      chart = "ingress-nginx"
      version = "\(version)"
      set = [{ name = "controller.\(name)", value = \(value) }]
    }

    """
  }

  @Test(arguments: [
    nginx("4.12.0", setting: "image.tag", to: "\"v1.12.⟨1¦0⟩\""),
    nginx("4.12.0", setting: "image.tag", to: "⟨var.tag¦\"v1.12.0\"⟩"),
    nginx("4.12.0", setting: "⟨image.tag¦annotations.tags⟩", to: "var.tag"),
    nginx("4.12.1") + nginx("4.12.⟨1¦0⟩"),
  ])
  func terraformTellsTheImageOfEachRelease(_ text: String) throws {
    try Variants.expectOnlySecondToFail(
      "versions/patched-ingress-nginx partial\n-- main.tf --\n\(text)")
  }

  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/accepted-workloads
    -- job.yaml --
    apiVersion: v1
    items:
    - apiVersion: batch/v1
      kind: Job
      metadata:
        name: a
        ownerReferences: [⟨{apiVersion: batch/v1, kind: CronJob, name: a, uid: b, controller: true}¦⟩]
      spec:
        selector: {matchLabels: {controller-uid: c}}
        template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}
    kind: List

    workloads/readiness-probe mitigated
    -- Deployment --
    spec.template.spec.containers: [{name: web, image: "shop:1", ports: [{containerPort: 8080}]}]
    -- Service --
    spec.ports: [{port: 8080}]
    -- nodes.yaml --
    {apiVersion: v1, kind: Node, metadata: {name: a, labels: {node-role.kubernetes.io/control-plane: ""}}}
    ---
    ⟨¦{apiVersion: v1, kind: Node, metadata: {name: b}}⟩

    network/dns-allowed mitigated
    -- policy.yaml --
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: a, namespace: shop}
    spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 443}, {port: ⟨6443¦80⟩}]}]}

    tls/verified-kubeconfigs mitigated
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: ⟨dashboard¦kube-proxy⟩, namespace: kube-system}
    data:
      kubeconfig.conf: |
        apiVersion: v1
        kind: Config
        clusters: [{name: a, cluster: {server: "https://10.0.0.1", insecure-skip-tls-verify: true}}]

    pods/no-credentials-in-values
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: a}
    spec: {values: {api_key: "⟨envRef:MODEL_KEY¦k8Zq2LmP0vTr7Yw1⟩"}}

    pods/no-default-passwords
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: a}
    spec: {chart: {spec: {chart: harbor}}, values: {secretKey: not-a-secure-key, existingSecretSecretKey: "⟨a¦⟩"}}
    """
}
