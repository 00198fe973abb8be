import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// What findings tell to do, where that hangs on more than the rule.
@Suite struct FixTests {
  func fix(_ id: String, _ text: String) throws -> String {
    try #require(Judged.failures(id, text).first?.fix?.text)
  }

  @Test(arguments: ["rbac/no-cluster-wide-secrets", "rbac/no-pod-creation"])
  func nothingIsMovedOutOfAWildcard(id: String) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: ci}
      rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list, create]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: ci}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ci}
      subjects: [{kind: ServiceAccount, name: ci, namespace: shop}]
      """
    #expect(try fix(id, text).contains("RBAC cannot exclude"))
  }

  @Test func webhooksForPodsGetNoAdviceOnLeases() throws {
    let text = """
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: a}
      webhooks:
      - name: guard.shop.example
        rules: [{apiGroups: [""], operations: [CREATE], resources: [pods]}]
        timeoutSeconds: 30
      """
    #expect(try fix("network/webhook-timeouts", text) == "Set timeoutSeconds to 10 or less.")
  }

  @Test func namesSettingsOfContainersThatOverrideThePod() throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: a, securityContext: {runAsNonRoot: false}}]}
      """
    #expect(try fix("pods/restricted-context", text).contains("runAsNonRoot: false"))
  }

  @Test func asksForAFieldThatIsAbsent() throws {
    let text = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: ExternalName}}"
    #expect(try fix("objects/accepted-traffic", text) == "Set spec.externalName.")
  }

  @Test(arguments: [
    ("workloads/replicas", "unhealthyPodEvictionPolicy: AlwaysAllow"),
    ("pods/no-host-paths", "sizeLimit"),
    ("tls/verified-kubelets", "on one node"),
    ("tls/encrypted-components", "--use-service-account-credentials"),
    ("nodes/graceful-node-shutdown", "shutdownGracePeriod: 30s"),
    ("ha/three-control-plane-hosts", "API server's certificate"),
    ("etcd/durable-data", "while that directory is empty"),
    ("etcd/distinct-identities", "which all hosts share"),
    ("etcd/reachable-addresses", "which all hosts share"),
    ("etcd/encrypted-clients", "etcd.local.extraArgs"),
    ("etcd/listeners", "no longer has"),
    ("etcd/quorum-size", "the printed settings"),
    ("tls/etcd-names", "advertiseAddress"),
    ("apiserver/token-issuer", "check their order"),
    ("apiserver/no-insecure-port", "--insecure-bind-address"),
  ])
  func generalFixesLeaveNoStepOut(_ id: String, _ words: String) throws {
    let rule = try #require(Catalog.rules.first { $0.id == id })
    #expect(rule.fix.text.contains(words))
  }

  @Test func kubeadmGetsTheAddressOfEachHostSeparately() throws {
    let rule = try #require(Catalog.rules.first { $0.id == "ha/distinct-advertise-addresses" })
    #expect(rule.fix.installers[.kubeadm]?.contains("localAPIEndpoint.advertiseAddress") == true)
  }

  @Test func prowIsUpgradedWithItsPodUtilities() throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: hook}
      spec: {containers: [{name: a, image: "gcr.io/k8s-prow/hook:v20210615-cf184f2204"}]}
      """
    #expect(try fix("images/updated-registries", text).contains("utility_images"))
  }

  /// What the rule says in general would break these programs.
  @Test(arguments: [
    ("pods/no-privileged", "Rook's toolbox", "rook-direct-mount", "sleep 1d"),
    ("pods/no-host-namespaces", "Rook's toolbox", "rook-direct-mount", "sleep 1d"),
    ("pods/no-privileged", "alone are not enough", "upgrades", "nsenter -t 1 -m -- apt upgrade"),
    ("pods/no-host-namespaces", "alone are not enough", "upgrades", "nsenter --target=1 -- ls"),
  ])
  func toolsOfNodesGetAFixOfTheirOwn(
    _ id: String, _ words: String, _ name: String, _ command: String
  ) throws {
    let text = """
      -- input.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: \(name)}
      spec:
        selector: {matchLabels: {app: a}}
        template:
          metadata: {labels: {app: a}}
          spec:
            hostPID: true
            containers:
            - {name: a, image: "a:1", command: [sh, -c, "\(command)"], securityContext: {privileged: true}}
      """
    #expect(try fix(id, text).contains(words))
  }

  @Test func whatDeploysEverythingKeepsItsPermissions() throws {
    let role = """
      -- input.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: argocd-application-controller}
      rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]
      """
    #expect(try fix("rbac/limited-deployers", role).contains("AppProjects"))
    let binding = """
      -- input.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: cluster-reconciler-flux-system}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: kustomize-controller, namespace: flux-system}]
      """
    #expect(try fix("rbac/limited-deployers", binding).contains("--default-service-account"))
  }

  @Test func thresholdsThatAreSetAreRepeated() throws {
    let words = try fix(
      "nodes/eviction-thresholds",
      """
      -- hosts/w-1/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      evictionHard: {imagefs.available: 20%, nodefs.available: 0%}
      """)
    #expect(
      words
        == "Set evictionHard to {imagefs.available: 20%, memory.available: 100Mi, "
        + "nodefs.available: 10%, nodefs.inodesFree: 5%}. Check the free disk space first: "
        + "a node below these values evicts pods immediately.")
  }

  @Test func theSidecarWithTheDataIsNamed() throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "web:1"}, {name: sessions, image: "redis:8.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      """
    #expect(try fix("workloads/replicas", text).contains("container sessions"))
  }
}
