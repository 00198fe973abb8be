import Inventory
import Rules
import Testing

/// A missing or wrongly indented line does not remove an object or a setting from the audit.
@Suite struct MisplacedLineTests {
  private let body = "metadata:\n  name: web\nspec:\n  ports: [{port: 80}]\n"
  private let other = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"

  @Test(arguments: [
    ("kind: Service", "has no apiVersion"), ("apiVersion:\nkind: Service", "has no apiVersion"),
    ("apiVersion: v1", "has no kind"), ("apiVersion: v1\nKind: Service", "is Kind a typo?"),
    (" apiVersion: v1\nkind: Service", "apiVersion is indented"),
  ])
  func aDamagedHeader(_ header: String, _ message: String) throws {
    let text = "-- k8s/a.yaml --\n\(other)-- k8s/b.yaml --\n\(header)\n\(body)"
    #expect(try Judged.failure("input/readable", text).message.contains(message))
  }

  @Test(arguments: ["vars/b.yaml", "k8s/port-patch.yaml"])
  func aFileThatIsNotAManifest(_ path: String) throws {
    let text = "-- k8s/a.yaml --\n\(other)-- \(path) --\nkind: Service\n\(body)"
    #expect(try Judged.failures("input/readable", text).isEmpty)
  }

  @Test func emptyMetadata() throws {
    let text = "apiVersion: v1\nkind: ConfigMap\nmetadata:\ndata: {a: b}"
    #expect(
      try Judged.failure("objects/valid-names", text).message.contains("has no metadata.name"))
  }

  @Test(arguments: [
    ("v1", "Service", "spec:\n  selector:\n  app: web", "indent it under selector"),
    (
      "rbac.authorization.k8s.io/v1", "RoleBinding",
      "roleRef: {kind: Role, name: a}\nsubjects:\n- kind: User\nname: ann",
      "indent it under subjects[0]"
    ),
    (
      "rbac.authorization.k8s.io/v1", "RoleBinding",
      "roleRef: {kind: Role, name: a}\nsubjects:\n- {kind: User, name: ann}\nnamespace: shop",
      "it belongs in metadata"
    ),
    ("v1", "ConfigMap", "data:\n  a: b\nLEVEL: info", "indent it under data"),
    ("v1", "Service", "  annotations:\n    a/b: c\n  a/d: e", "indent it under annotations"),
    (
      "helm.toolkit.fluxcd.io/v2", "HelmRelease", "spec:\n  values:\n  redis: {}",
      "indent it under values"
    ),
    ("helm.toolkit.fluxcd.io/v2", "HelmRelease", "  spec: {interval: 1h}", "at the top level"),
    ("apps/v1", "Deployment", "  spec: {template: {spec: {}}}", "at the top level"),
    (
      "apps/v1", "Deployment", "spec:\n  template: {}\n  spec: {containers: []}",
      "indent it under template"
    ),
  ])
  func aLostSetting(_ version: String, _ kind: String, _ rest: String, _ advice: String) throws {
    let text = "apiVersion: \(version)\nkind: \(kind)\nmetadata:\n  name: web\n\(rest)"
    let failure = try Judged.failure("input/known-fields", text)
    #expect(failure.message.contains(advice) && failure.mitigation == nil)
  }

  @Test func theTypeOfAFormerSecretIsNotData() throws {
    let failure = try Judged.failure("input/known-fields", other + "data: {a: b}\ntype: Opaque")
    #expect(!failure.message.contains("indent"))
  }

  @Test(arguments: ["- ", "  "])
  func aDashBeforeThePathsOfAHost(_ start: String) throws {
    let text = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        rules:
        - host: shop.example.com
        \(start)http: {paths: [{path: /, backend: {service: {name: web, port: {number: 80}}}}]}
      """
    #expect(try Judged.failures("network/ingress-backends", text).count == (start == "- " ? 1 : 0))
  }

  @Test(arguments: [
    ("hosts/a/etc/rancher/k3s/config.yaml", "node-name: a\n  debug: true", 1),
    ("controlplane.yaml", "version: v1alpha1\nmachine:\n  type: init\n   a: b\ncluster: {}", 1),
    ("group_vars/all.yml", "kube_version: v1.34.0\n  a: b", 1),
    ("group_vars/all.yml", "mail_host: a\n  a: b", 0),
    ("web/Chart.yaml", "apiVersion: v2\nname: web\n  version: 1.0.0", 1),
    (
      "hosts/a/var/lib/kubelet/config.yaml", "apiVersion: kubelet.config.k8s.io/v1beta1\nport: 1", 1
    ),
    ("hosts/a/etc/kubernetes/audit.yaml", "kind: Policy\nrules: []", 1),
    ("hosts/a/etc/kubernetes/patches/a.yaml", "kind: KubeletConfiguration\nport: 1", 0),
    ("iam/policy.yaml", "kind: Policy\nrules: []", 0),
  ])
  func aDamagedConfiguration(_ path: String, _ text: String, _ count: Int) throws {
    #expect(try Judged.failures("input/readable", "-- \(path) --\n\(text)").count == count)
  }

  @Test(arguments: [("hosts/a/etc/kubernetes/kubelet.conf", 1), ("home/config.yaml", 0)])
  func aContextThatDoesNotExist(_ path: String, _ count: Int) throws {
    let text =
      "apiVersion: v1\nkind: Config\nclusters: []\ncontexts: [{name: a}]\ncurrent-context: b"
    #expect(try Judged.failures("input/valid-kubeconfigs", "-- \(path) --\n\(text)").count == count)
  }

  @Test(arguments: [
    ("- --v=2", "objects/runnable-commands"),
    ("- kube-scheduler\n      --v=2", "objects/runnable-commands"),
    ("- kube-scheduler\n    - --kubeconfig=/a.conf\n      --v=2", "versions/valid-options"),
  ])
  func theCommandOfAStaticPod(_ command: String, _ rule: String) throws {
    let text = """
      -- hosts/a/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler, namespace: kube-system}
      spec:
        containers:
        - name: kube-scheduler
          image: registry.k8s.io/kube-scheduler:v1.35.0
          command:
          \(command)
      -- web.yaml --
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a}]}}
      """
    #expect(try Judged.failures(rule, text).count == 1)
  }

  @Test func anErrorInTheFileOfAnInstallerHasNoExcerpt() {
    let text =
      "version: v1alpha1\nmachine: {}\ncluster:\n  kind: Policy\n  key: a\nrestOfTheKey\n  id: b"
    let errors = Judged.cluster(text).inputs.unreadable
    #expect(errors.count == 1 && errors.first?.excerpt == nil)
  }
}
