import Foundation
import Testing

/// Leaving out a part of the input does not create findings.
extension CommandTests {
  private static let reducedDump = """
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    ---
    {apiVersion: v1, kind: Node, metadata: {name: cp-1}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-apiserver-cp-1, namespace: kube-system}
    spec:
      nodeName: cp-1
      containers: [{name: kube-apiserver, image: kube-apiserver, command: [kube-apiserver, --v=2]}]
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: files, namespace: shop, uid: a, resourceVersion: "1"}
    spec:
      nodeName: NODE
      containers: [{name: a, image: "files:1"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    status: {phase: Running}
    ---

    """

  private static let dumpWithoutPods = """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop, uid: b, resourceVersion: "1"}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: a, image: "registry.k8s.io/ingress-nginx/controller:v0.51.0"}]
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: ledger, namespace: shop, uid: c, resourceVersion: "1"}
    spec: {selector: {app: ledger}, ports: [{port: 80}]}

    """

  private func expectOnlyIfComplete(_ rule: String, in text: String) throws {
    try write(text, "part.yaml")
    let part = try run("audit", "part.yaml", "-o", "lines").out
    let whole = try run("audit", "part.yaml", "-o", "lines", "--complete").out
    #expect(!part.contains("[\(rule)]") && whole.contains("[\(rule)]"))
  }

  @Test(arguments: [("storage/existing-claims", "cp-1"), ("ha/spare-worker", "w-1")])
  func runningPodsShowWhatADumpLacks(_ rule: String, _ node: String) throws {
    let text = Self.reducedDump.replacingOccurrences(of: "NODE", with: node)
    try expectOnlyIfComplete(rule, in: text + Self.dumpWithoutPods)
  }

  @Test(arguments: ["disruption/every-workload", "network/services-match"])
  func aDumpMayLackKinds(_ rule: String) throws {
    try expectOnlyIfComplete(rule, in: Self.dumpWithoutPods)
  }

  @Test func aBudgetCountsPodsOutsideTheDump() throws {
    let text = """
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: ledger, namespace: shop}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: ledger}}}
      status: {expectedPods: 3}
      """
    try expectOnlyIfComplete("disruption/matches-something", in: Self.dumpWithoutPods + text)
  }

  @Test func aDumpMayBeOfAnOldCluster() throws {
    try write(Self.dumpWithoutPods, "part.yaml")
    #expect(try run("audit", "part.yaml", "-o", "json").out.contains("runs it may be older"))
  }

  @Test(arguments: ["ha/three-control-plane-hosts", "etcd/quorum-size"])
  func oneTalosMachineIsNotTheCluster(_ rule: String) throws {
    let text = """
      version: v1alpha1
      machine:
        type: controlplane
        network: {hostname: cp-2}
      cluster:
        controlPlane: {endpoint: "https://10.0.0.9:6443"}
      """
    try expectOnlyIfComplete(rule, in: text)
  }

  @Test func aNamedPatchIsAppliedToItsBase() throws {
    let patch = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec: {template: {spec: {containers: [{name: a, image: "web:latest"}]}}}
      """
    try write(Self.dumpWithoutPods, "shop/all.yaml")
    try write(patch, "shop/image.yaml")
    try write("resources: [all.yaml]\npatches: [{path: image.yaml}]\n", "shop/kustomization.yaml")
    let lines = try run("audit", "shop/image.yaml", "-o", "lines").out
    #expect(lines.contains("web:latest") && !lines.contains("[input/required-fields]"))
  }

  @Test(arguments: ["base", "prod"])
  func overlaysMayCompleteABase(_ folder: String) throws {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: a}]}\n"
    try write(pod, "\(folder)/pod.yaml")
    try write("resources: [pod.yaml]\n", "\(folder)/kustomization.yaml")
    let lines = try run("audit", folder, "-o", "lines").out
    #expect(lines.contains("an overlay may add it") == (folder == "base"))
  }

  @Test(arguments: [true, false])
  func aNamedWorkloadGetsItsSelectorFromItsKustomization(_ isAdded: Bool) throws {
    let workload = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec: {template: {spec: {containers: [{name: a, image: "web:1.4"}]}}}
      """
    let labels = "labels: [{pairs: {app: web}, includeSelectors: \(isAdded)}]"
    try write(workload, "shop/web.yaml")
    try write("resources: [web.yaml]\n\(labels)\n", "shop/kustomization.yaml")
    let lines = try run("audit", "shop/web.yaml", "-o", "lines").out
    #expect(lines.contains("[input/required-fields]") != isAdded)
  }

  @Test func anOverlayMaySetTheNamespaceOfASubject() throws {
    let text = """
      an overlay may add it
      -- kustomization.yaml
      resources: [a.yaml]
      -- a.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: ⟨other, namespace: shop¦robot⟩}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: robot}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: robot}]
      """
    try expectPhraseInSecondVariant(text, "--all")
  }
}
