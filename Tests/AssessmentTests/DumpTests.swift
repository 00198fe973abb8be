import Assessment
import Engine
import Inventory
import Rules
import Testing
import Text

/// Objects as an API server gives them out.
@Suite struct DumpTests {
  private func audit(_ texts: String..., in folder: String = "") -> Audit {
    var options = AuditOptions()
    options.selection = Selection(included: [
      "pods/no-privileged", "workloads/running-apart", "rbac/no-cluster-admin-bindings",
    ])
    let files = texts.enumerated().map { SourceFile(path: "\(folder)\($0).yaml", text: $1) }
    return Auditor.audit(Made.cluster(files), in: Catalog.areas, options)
  }

  private static let addOn = "labels: {addonmanager.kubernetes.io/mode: Reconcile}"

  @Test(arguments: [
    ("namespace: kube-system, uid: a, \(addOn)", "gke.gcr.io/agent", true),
    ("namespace: kube-system, uid: a, \(addOn)", "agent", false),
    ("namespace: kube-system, uid: a, \(addOn)", "mcr.microsoft.com/azure-cli", false),
    ("namespace: kube-system, uid: a, labels: {kubernetes.azure.com/managedby: aks}", "a", false),
    ("namespace: kube-system, \(addOn)", "gke.gcr.io/agent", false),
    ("namespace: shop, uid: a, \(addOn)", "gke.gcr.io/agent", false),
    ("namespace: openshift-dns, uid: a", "quay.io/openshift-release-dev/dns", true),
    ("namespace: openshift-operators, uid: a", "agent", false),
  ]) func whatTheProviderManagesIsNamedInsteadOfReported(
    _ metadata: String, _ image: String, _ isManaged: Bool
  ) {
    let audit = audit(
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: agent, \(metadata)}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {containers: [{name: a, image: \(image), securityContext: {privileged: true}}]}
      """)
    #expect(audit.findings.isEmpty == isManaged)
    #expect(audit.context.inputs.notices.contains { $0.holds("provider manages") } == isManaged)
  }

  @Test(arguments: [
    ("User, name: clusterAdmin", 0), ("ServiceAccount, name: ci, namespace: shop", 1),
  ])
  func aSubjectAddedToTheProvidersBindingIsReported(_ subject: String, _ count: Int) {
    let audit = audit(
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: aks-cluster-admin-binding, uid: a, labels: {kubernetes.azure.com/managedby: aks}}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: \(subject)}]
      """)
    #expect(audit.findings.count == count)
  }

  @Test(arguments: [("a", 0), ("b", 1)])
  func aPodInTwoFilesIsOneReplica(_ second: String, _ count: Int) {
    func pod(_ name: String, of owner: String, on node: String) -> String {
      """
      apiVersion: v1
      kind: Pod
      metadata:
        {name: \(name), namespace: shop, uid: \(name), ownerReferences: [{kind: StatefulSet, name: \(owner)}]}
      spec:
        nodeName: \(node)
        containers: [{name: a, image: a, ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}}]
      status: {phase: Running}
      """
    }
    let audit = audit(
      pod("a", of: "web", on: "w-1"), pod(second, of: "web", on: "w-1"),
      pod("c", of: "db", on: "w-2"))
    #expect(audit.findings.count == count)
  }

  @Test(arguments: [
    ("uid: a, ", "resources/ns/a/", 1), ("", "resources/ns/a/", 0), ("uid: a, ", "web/", 0),
  ])
  func sonobuoyWritesItsObjectsAsAnArray(_ uid: String, _ folder: String, _ count: Int) {
    let spec = "spec: {containers: [{name: a, image: a, securityContext: {privileged: true}}]}"
    let array = "[{apiVersion: v1, kind: Pod, metadata: {\(uid)name: a}, \(spec)}]"
    #expect(audit(array, in: folder).findings.count == count)
  }

  private func privileged(_ kind: String, _ metadata: String, status: String = "{}") -> String {
    let pod = "{containers: [{name: a, image: a, securityContext: {privileged: true}}]}"
    return """
      apiVersion: \(kind == "Job" ? "batch/v1" : "v1")
      kind: \(kind)
      metadata: {name: setup, uid: a, resourceVersion: "1", \(metadata)}
      spec: \(kind == "Job" ? "{template: {spec: \(pod)}}" : pod)
      status: \(status)
      """
  }

  @Test(arguments: [
    ("Job", "HelmChart", "a", "{completionTime: 2025-01-01T00:00:00Z}", true),
    ("Job", "HelmChart", "a", "{active: 1}", false),
    ("Job", "ScaledJob", "a", "{completionTime: 2025-01-01T00:00:00Z}", false),
    ("Pod", "Job", "helm-install", "{phase: Succeeded}", true),
    ("Pod", "Job", "backup-29012345", "{phase: Succeeded}", false),
    ("Pod", "Job", "helm-install", "{phase: Running}", false),
  ]) func whatHasFinishedForGoodCountsLess(
    _ kind: String, _ owner: String, _ name: String, _ status: String, _ isLowered: Bool
  ) {
    let owners = "ownerReferences: [{kind: \(owner), name: \(name), controller: true}]"
    let audit = audit(privileged(kind, "namespace: shop, \(owners)", status: status))
    #expect(audit.findings.map(\.rule.isMitigated) == [isLowered])
  }

  @Test(arguments: [("{completionTime: 2025-01-01T00:00:00Z}", true), ("{}", false)])
  func aFinishedRunOfTektonCountsLess(_ status: String, _ isLowered: Bool) {
    let audit = audit(
      """
      apiVersion: tekton.dev/v1
      kind: PipelineRun
      metadata: {name: build, namespace: shop}
      spec:
        pipelineSpec:
          tasks:
          - {name: a, taskSpec: {steps: [{name: a, image: a, securityContext: {privileged: true}}]}}
      status: \(status)
      """)
    #expect(audit.findings.map(\.rule.isMitigated) == [isLowered])
  }

  @Test(arguments: [
    (["objects/available-workloads", "objects/healthy-pods"], ["db", "db-2"]),
    (["objects/healthy-pods"], ["db-0", "db-1", "db-2"]),
  ]) func anOutageStandsForThePodsWithItsCause(_ rules: [String], _ names: [String]) {
    let pods = ["CrashLoopBackOff", "CrashLoopBackOff", "ErrImagePull"].enumerated().map {
      """
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db-\($0), ownerReferences: [{kind: StatefulSet, name: db}]}
      status: {phase: Running, containerStatuses: [{name: a, state: {waiting: {reason: \($1)}}}]}

      """
    }
    let set = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      status: {observedGeneration: 1, replicas: 3}

      """
    var options = AuditOptions()
    options.selection = Selection(included: rules)
    let cluster = Made.cluster([SourceFile(path: "all.yaml", text: set + pods.joined())])
    let findings = Auditor.audit(cluster, in: Catalog.areas, options).findings
    #expect(findings.compactMap(\.object?.name) == names)
  }

  @Test(arguments: [("resources/ns/sonobuoy/", 0), ("dump/", 1)])
  func sonobuoyIsLeftOutOfItsOwnArchive(_ folder: String, _ count: Int) {
    let audit = audit(
      privileged("Pod", "namespace: sonobuoy, labels: {component: sonobuoy}"), in: folder)
    #expect(audit.findings.count == count)
    #expect(audit.context.inputs.notices.count { $0.holds("Sonobuoy") } == 1 - count)
  }

  @Test(arguments: [("openshift-dns", 0), ("openshift-debug-x7k2p", 1)])
  func aPodOfOcDebugIsNotTheProviders(_ namespace: String, _ count: Int) {
    let pod = privileged("Pod", "namespace: \(namespace)")
      .replacing("image: a", with: "image: quay.io/openshift-release-dev/tools")
    #expect(audit(pod).findings.count == count)
  }

  @Test(arguments: [("kube-system", true), ("shop", false)])
  func aWebhookIsTheProvidersOnlyIfItsServiceIs(_ namespace: String, _ isManaged: Bool) {
    let audit = audit(
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard, uid: a, \(Self.addOn)}
      webhooks: [{name: a.example.com, clientConfig: {service: {name: a, namespace: \(namespace)}}}]
      """)
    #expect(audit.context.inputs.managedObjects.isEmpty != isManaged)
  }
}
