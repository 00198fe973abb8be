import Assessment
import Inventory
import Rules
import Testing
import Text

/// A finding that stands for several containers or entries needs a waiver for each.
@Suite struct WaivedPartsTests {
  private static let pod = """
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop, annotations: {}}
    spec:
      containers:

    """

  private func audit(_ text: String, _ rule: String) -> Audit {
    let file = SourceFile(path: "a.yaml", text: text)
    var options = AuditOptions()
    options.selection = Selection(included: [rule])
    options.waivers = InlineWaivers.comments(in: [file])
    return Auditor.audit(Made.cluster([file]), in: Catalog.areas, options)
  }

  private func expectNeedsBoth(_ rule: String, _ start: String, _ one: String, _ other: String) {
    let late = " # kready:waive \(rule) until=2027-06-30 needed"
    let early = " # kready:waive \(rule) until=2027-03-31 needed"
    for (first, second) in [(late, ""), ("", early)] {
      let half = audit("\(start)  - \(one)\(first)\n  - \(other)\(second)\n", rule)
      #expect(half.findings.map(\.state) == [.open], "\(rule)")
      #expect(half.waivers.first?.problem?.contains("also about") == true, "\(rule)")
    }
    let both = audit("\(start)  - \(one)\(late)\n  - \(other)\(early)\n", rule)
    #expect(both.findings.first?.waiver?.until?.date == "2027-03-31", "\(rule)")
    #expect(both.waivers.map(\.findings) == [1, 1], "\(rule)")
  }

  @Test(arguments: [
    ("pods/no-privileged", "securityContext: {privileged: true}"),
    ("quotas/memory-limits", "resources: {}"),
  ])
  func eachContainerNeedsAComment(_ rule: String, _ field: String) {
    expectNeedsBoth(
      rule, Self.pod, "{name: a, image: a, \(field)}", "{name: b, image: b, \(field)}")
  }

  @Test(arguments: [3, 4]) func containersCountThatTheMessageOmits(_ count: Int) {
    let names = ["a", "b", "c", "d"]
    let waivers: [String] = names.prefix(count).map {
      "kready.dev/waive.quotas.memory-limits.\($0): so"
    }
    var text: String = Self.pod.replacing("{}", with: "{\(waivers.joined(separator: ", "))}")
    for name in names { text += "  - {name: \(name), image: a}\n" }
    let state: Finding.State = count == 4 ? .waived : .open
    #expect(audit(text, "quotas/memory-limits").findings.map(\.state) == [state])
  }

  @Test func eachEntryOfAPodNeedsAComment() {
    let volumes: String = Self.pod + "  - {name: a, image: a}\n  volumes:\n"
    expectNeedsBoth(
      "pods/no-host-paths", volumes, "{name: a, hostPath: {path: /data/a}}",
      "{name: b, hostPath: {path: /data/b}}")
    for (rule, field) in [
      ("pods/no-host-ports", "ports: [{containerPort: 80, hostPort: 80}]"),
      ("pods/no-literal-credentials", "env: [{name: DB_PASSWORD, value: k8Hq2xVw9zLp}]"),
    ] { eachContainerNeedsAComment(rule, field) }
  }

  @Test func eachRuleOfARoleNeedsAComment() {
    expectNeedsBoth(
      "rbac/no-wildcard-roles",
      "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}\nrules:\n",
      "{apiGroups: [''], resources: ['*'], verbs: ['*']}",
      "{apiGroups: ['*'], resources: ['*'], verbs: ['*']}")
  }

  @Test(arguments: [
    ("pods.secrets-as-files", "envFrom: [{secretRef: {name: db}}]"),
    ("pods.no-shared-mounts", "volumeMounts: [{name: v, mountPropagation: Bidirectional}]"),
    ("objects.accepted-workloads", "imagePullPolicy: Often"),
    ("workloads.restart-policy", "restartPolicy: Always"),
    ("pods.proc-mount", "securityContext: {procMount: Unmasked}"),
    ("pods.no-login-servers", "command: [sshd]"),
    ("pods.unconfined-seccomp", "securityContext: {seccompProfile: {type: Unconfined}}"),
    ("quotas.memory-limits", "resources: {limits: {memory: 0}}"),
  ])
  func anAnnotationWaivesOnlyItsContainer(_ key: String, _ field: String) {
    let rule: String = key.replacing(".", with: "/")
    var text: String = Self.pod.replacing(
      "{}", with: "{kready.dev/waive.\(key).a: until=2027-03-31 needed}")
    let node = """
      ---
      {apiVersion: v1, kind: Node, metadata: {name: a}, status: {nodeInfo: {kubeletVersion: v1.33.0}}}
      """
    text += "  - {name: a, image: a, \(field)}\n"
    #expect(audit(text + node, rule).findings.map(\.state) == [.waived])
    text += "  - {name: b, image: b, \(field)}\n"
    let states = audit(text + node, rule).findings.map(\.state)
    // Each rejected field is a finding of its own.
    let waived: Int = rule == "objects/accepted-workloads" ? 1 : 0
    #expect(states.filter { $0 != .waived } == [.open])
    #expect(states.count == waived + 1)
  }

  @Test(arguments: [
    ("pods/root-user", "securityContext: {runAsUser: 0, runAsNonRoot: true}"),
    ("pods/node-parameters", "command: [sysctl, -w, vm.a=1], securityContext: {privileged: true}"),
  ])
  func theFirstContainerHidesNoOther(_ rule: String, _ field: String) {
    let key: String = rule.replacing("/", with: ".")
    var text: String = Self.pod.replacing(
      "{}", with: "{kready.dev/waive.\(key).a: until=2027-03-31 needed}")
    for name in ["a", "b"] { text += "  - {name: \(name), image: a, \(field)}\n" }
    #expect(audit(text, rule).findings.map(\.state) == [.open])
  }

  @Test func eachBroadGroupNeedsAComment() {
    let binding = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: a}
      roleRef: {kind: ClusterRole, name: edit}
      subjects:

      """
    expectNeedsBoth(
      "rbac/no-broad-groups", binding, "{kind: Group, name: 'system:serviceaccounts:a'}",
      "{kind: Group, name: 'system:serviceaccounts:b'}")
  }

  @Test func eachHostProcessNeedsAComment() {
    eachContainerNeedsAComment(
      "pods/no-host-process", "securityContext: {windowsOptions: {hostProcess: true}}")
  }
}
