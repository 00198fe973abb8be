import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// What findings tell to do, where that hangs on more than the rule.
@Suite struct FixTests {
  private func fix(_ id: String, _ text: String) throws -> String {
    try #require(Judged.failures(id, text).first?.fix?.text)
  }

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

  @Test func aLabelThatIsThereIsNotAskedForAgain() throws {
    let text = try fix(
      "pods/namespace-level", namespace("labels: {pod-security.kubernetes.io/warn: restricted}"))
    #expect(text.contains("/enforce=baseline") && !text.contains("/warn"))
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

  @Test func aPodSecurityPolicyIsDeletedNotCorrected() throws {
    let text = """
      -- kustomization.yaml --
      resources: [all.yaml]
      images: [{name: web, newTag: "1.4"}]
      -- all.yaml --
      {apiVersion: policy/v1beta1, kind: PodSecurityPolicy, metadata: {name: a}, spec: {volumes: [secret]}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: web, image: web}]}}
      """
    #expect(
      try fix("input/buildable-kustomizations", text).hasPrefix("Kubernetes 1.25 removed the kind"))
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

  @Test(arguments: [
    ("v1, kind: DeploymentConfig", "Set apiVersion to apps.openshift.io/v1"),
    ("v1, kind: CronJob", "Set apiVersion to batch/v1"),
    ("v1, kind: Policy, predicates: []", "Write a KubeSchedulerConfiguration"),
    ("policy/v1, kind: PodSecurityPolicy", "Remove it, and label the namespaces"),
    ("v1, kind: Thing", "Remove it"),
  ])
  func kindsAreLookedForElsewhere(_ start: String, _ words: String) throws {
    let fix = try fix("objects/known-kinds", "{apiVersion: \(start), metadata: {name: a}}")
    #expect(fix.hasPrefix(words))
  }

  @Test func anOldIngressGetsOneSentenceForEachStep() throws {
    let text = "{apiVersion: extensions/v1beta1, kind: Ingress, metadata: {name: a}}"
    #expect(
      try fix("versions/served-apis", text).contains("networking.k8s.io/v1. Move serviceName"))
  }

  @Test func messagesNameWhatTheFileNames() throws {
    let version =
      "{apiVersion: config.openshift.io/v1, kind: ClusterVersion, metadata: {name: version}, "
      + "spec: {desiredUpdate: {version: 4.9.21}}}"
    let old = try #require(Judged.failures("versions/supported", version).first)
    #expect(old.message.contains("OpenShift 4.9"))
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: "
      + "[{name: a, image: a, args: ['--ice-server=turn://shop:Zu7kkq9Lm@turn.example']}]}}"
    let leak = try #require(Judged.failures("pods/no-literal-credentials", pod).first)
    #expect(leak.message.hasSuffix("--ice-server"))
  }

  @Test func whatNothingReplacesIsRemoved() throws {
    let text =
      "{apiVersion: admissionregistration.k8s.io/v1alpha1, kind: InitializerConfiguration, "
      + "metadata: {name: a}}"
    #expect(try fix("versions/served-apis", text).hasPrefix("Remove the manifest"))
  }

  @Test func fieldsThatMovedAreNamed() throws {
    let text =
      "{apiVersion: certmanager.k8s.io/v1alpha1, kind: Certificate, metadata: {name: a}, "
      + "spec: {acme: {config: []}, keySize: 4096}}"
    #expect(
      try fix("versions/current-custom-apis", text)
        == "If the installed release does not serve the new API version yet, upgrade it first, "
        + "if possible to a release that serves both versions. "
        + "Set apiVersion to cert-manager.io/v1, move acme to the issuer's solvers "
        + "and rename keySize to privateKey.size.")
  }

  @Test func noKindOfVolumeIsProposedForAnother() throws {
    let text =
      "{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, "
      + "spec: {storageos: {secretName: b}}}"
    #expect(
      try Judged.failures("input/known-fields", text).map(\.message) == [
        "has the unknown field spec.storageos.secretName"
      ])
  }

  @Test func podsWaitForTheirKubelet() throws {
    let text =
      "{apiVersion: v1, kind: Pod, metadata: {name: a, deletionTimestamp: 2026-11-01T08:00:00Z}, "
      + "spec: {nodeName: w-1, containers: [{name: a, image: a}]}}"
    #expect(
      try Judged.failures("objects/finished-deletions", text).first?.message.hasSuffix(
        "the kubelet on w-1 has not stopped it") == true)
  }

  @Test func whatHasNoNamespaceIsTitledWithoutOne() throws {
    let text =
      "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, "
      + "metadata: {name: a, namespace: shop}}"
    let cluster = Judged.cluster(text)
    #expect(cluster.objects.map(\.title) == ["ClusterRoleBinding/a"])
  }

  @Test func aChartMayOnlyHaveFallenBackToAnOldAPI() throws {
    let text = """
      ---
      # Source: shop/templates/budget.yaml
      {apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web}}
      """
    #expect(
      try fix("versions/served-apis", text).contains("--api-versions policy/v1/PodDisruptionBudget")
    )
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
