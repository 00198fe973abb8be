import Assessment
import Inventory
import Rules
import Testing
import Text

@Suite struct WaiverTests {
  private static let pod = """
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
      namespace: shop
      annotations: {ANNOTATIONS}
    spec:
      hostNetwork: true
      containers:
      - name: app
        image: registry.example/web:1.2.3
        securityContext:
          privileged: true
      - {name: logs, image: "registry.example/logs:1.0"}
    """

  private func audit(
    _ text: String, _ change: (inout AuditOptions) -> Void = { _ in }
  ) -> Audit {
    let file = SourceFile(path: "pod.yaml", text: text)
    var options = AuditOptions()
    options.selection = Selection(included: ["pods/no-privileged", "pods/no-host-namespaces"])
    options.waivers = InlineWaivers.comments(in: [file])
    change(&options)
    return Auditor.audit(Made.cluster([file]), in: Catalog.areas, options)
  }

  private func waived(_ audit: Audit) -> [String] {
    audit.findings.filter { $0.state == .waived }.map(\.rule.id)
  }

  private func pod(annotated annotations: String) -> String {
    Self.pod.replacing("ANNOTATIONS", with: annotations)
  }

  @Test func anAnnotationWaivesOneRuleOfItsObject() {
    let audit = audit(
      pod(
        annotated:
          "kready.dev/waive.pods.no-privileged: until=2027-03-31 owner=gpu needs the device"
      ))
    #expect(waived(audit) == ["pods/no-privileged"])
    let waiver = audit.findings.compactMap(\.waiver).first
    #expect(waiver?.reason == "needs the device" && waiver?.owner == "gpu")
    #expect(waiver?.until?.date == "2027-03-31")
    #expect(audit.waivers.map(\.findings) == [1])
    #expect(audit.openCounts[.high] == audit.count(.high) - 1)
  }

  @Test(arguments: [
    ("pods.no-privileged.app", 1), ("pods.no-privileged.other", 0), ("pods.no-sysctls", 0),
  ])
  func anAnnotationCanNameAContainer(_ key: String, _ count: Int) {
    let text = pod(annotated: "kready.dev/waive.\(key): until=2027-03-31 needs the device")
    #expect(waived(audit(text)).count == count)
  }

  @Test(arguments: [
    (
      "kready.dev/waive.pods.no-privileged: needs the device",
      "a waiver for a high rule needs an expiry"
    ),
    ("kready.dev/waive.pods.no-privileged: until=2027-03-31", "no reason"),
    ("kready.dev/waive.pods.no-privileged: until=2026-11-19 because", "expired on 2026-11-19"),
    ("kready.dev/waive.pods.read-only-root: until=2026-3-31 because", "the expiry date must"),
    ("kready.dev/waive.no-such: until=2027-03-31 because", "unknown rule"),
    ("kready.dev/waive.pods.read-only-root: because", "its rule did not run"),
    ("kready.dev/waive.pods.no-such: until=2027-03-31 because", "unknown rule"),
  ])
  func whatIsIncompleteWaivesNothing(_ annotation: String, _ problem: String) {
    let audit = audit(pod(annotated: annotation))
    #expect(waived(audit) == [])
    #expect(audit.waivers.first?.problem?.hasPrefix(problem) == true)
  }

  @Test func theLastDayCounts() {
    let text = "kready.dev/waive.pods.no-privileged: until=2026-11-20 because"
    #expect(waived(audit(pod(annotated: text))).count == 1)
  }

  @Test func commentsWaiveTheirLineOrTheObjectBelow() {
    let plain = pod(annotated: "")
    let mark = "# kready:waive pods/no-privileged until=2027-03-31 needs the device"
    #expect(waived(audit("\(mark)\n\(plain)")).count == 1)
    #expect(waived(audit("\(mark)\n# and more\n\n---\n\(plain)")).count == 1)
    let beside = plain.replacing("privileged: true", with: "privileged: true  \(mark)")
    #expect(waived(audit(beside)).count == 1)
    let above = plain.replacing("      privileged:", with: "      \(mark)\n      privileged:")
    #expect(waived(audit(above)).count == 1)
    let elsewhere = plain.replacing("spec:", with: "spec:  \(mark)")
    #expect(waived(audit(elsewhere)) == [])
    #expect(audit(elsewhere).waivers.map(\.findings) == [0])
    #expect(waived(audit(plain.replacing("name: web", with: "name: 'kready:waive x'"))) == [])
  }

  @Test(arguments: [0, 1, 2])
  func aCommentWaivesInsideAScript(_ line: Int) {
    var script = ["- |2-", "  cd /srv", "  apk add curl"]
    let mark = "# kready:waive images/no-installs-at-start it has a mirror"
    script.insert(line == 0 ? mark : "  " + mark, at: line)
    let pod = """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: a}
      spec:
        selector: {matchLabels: {app: a}}
        template:
          metadata: {labels: {app: a}}
          spec:
            containers:
            - name: a

      """
    let command = (["command:", "- sh", "- -c"] + script).map { "        \($0)\n" }.joined()
    let found = audit(pod + command) {
      $0.selection = Selection(included: ["images/no-installs-at-start"])
    }.findings
    #expect(found.map(\.location.position.line) == [17])
    #expect(found.map(\.state) == [line == 1 ? .open : .waived])
  }

  @Test func aCommentInAScriptDoesNotWaiveItsOtherLines() {
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers:
        - name: a
          args:
          - |
            # kready:waive pods/no-literal-credentials until=2027-03-31 for the demo
            export DB_PASSWORD=Xk29fLq7vB3m
            curl https://root:Re4lPr0dPw77@prod.example/x

      """
    let found = audit(pod) { $0.selection = Selection(included: ["pods/no-literal-credentials"]) }
    #expect(found.findings.map(\.state) == [.open])
  }

  @Test func aCommentAboveACommandWaivesItsContinuedLines() {
    let file = SourceFile(path: "install.sh", text: "helm install \\\n  --set a=b\nhelm install\n")
    func state(at offset: Int) -> [Finding.State] {
      let verdict = Verdict.fails("is bad", at: file.location(at: offset))
      let waiver = Waiver(
        rule: "one/a", reason: "so", until: nil, location: file.location(),
        scope: .line(path: file.path, number: 1))
      return Made.audit([Made.rule("one/a", .medium, [(Thing("thing"), verdict)])]) {
        $0.waivers = [waiver]
      }.findings.map(\.state)
    }
    #expect(state(at: 20) == [.waived])
    #expect(state(at: 30) == [.open])
  }

  @Test func annotationsCanBeSwitchedOff() {
    let text = pod(annotated: "kready.dev/waive.pods.no-privileged: until=2027-03-31 because")
    #expect(waived(audit(text) { $0.readsAnnotations = false }) == [])
  }

  @Test func criticalFindingsNeedAFile() throws {
    let rule = Made.rule("one/a", .critical, [(Thing("thing"), .fails("is bad"))])
    let until = Timestamp(year: 2027, month: 1, day: 1)
    func state(_ scope: Waiver.Scope) -> [Finding.State] {
      let waiver = Waiver(
        rule: "one/a", reason: "so", until: until, location: Made.file.location(), scope: scope)
      return Made.audit([rule]) { $0.waivers = [waiver] }.findings.map(\.state)
    }
    #expect(state(.matching(.init())) == [.waived])
    #expect(state(.line(path: "made.yaml", number: 1)) == [.open])
  }

  @Test func filesMatchByWhatAFindingIsAbout() throws {
    for (match, count) in [
      ("{kind: Pod, namespace: shop, name: 'w*'}", 1), ("{name: db}", 0), ("{container: app}", 1),
      ("{container: a}", 0), ("{file: '*.yaml'}", 1), ("{host: cp-1}", 0), ("{}", 1),
    ] {
      let file = SourceFile(
        path: "waivers.yaml",
        text: """
          apiVersion: kready/v1
          kind: Waivers
          waivers:
          - {rule: CKV_K8S_16, match: \(match), reason: so, until: 2027-01-01}
          """)
      let waivers = try WaiversReader.read(file, rules: Catalog.rules)
      #expect(waived(audit(pod(annotated: "")) { $0.waivers = waivers }).count == count, "\(match)")
    }
  }

  @Test(arguments: [(", until: 2027-01-01", 2), ("", 1)])
  func anotherToolsIDStandsForAllItsRules(_ end: String, _ count: Int) throws {
    let rules = [("one/a", Severity.medium), ("one/b", Severity.high)].map { id, severity in
      Rule(
        id, title: "T", problem: "P", severity: severity, why: "So.", fix: "Do it.",
        aliases: ["CIS 1.2"], examples: "", judging: { _ in [Thing("x")] },
        { _, _ in .fails("is bad") })
    }
    let text = "kind: Waivers\nwaivers: [{rule: cis-1.2, reason: so\(end)}]"
    let waivers = try WaiversReader.read(SourceFile(path: "w.yaml", text: text), rules: rules)
    let audit = Made.audit(rules) { $0.waivers = waivers }
    #expect(waived(audit).count == count && audit.waivers.first?.problem == nil)
  }

  private func file(matching match: String) -> SourceFile {
    let waiver = "{rule: one/a, match: \(match), reason: so, until: 2027-01-01}"
    return SourceFile(path: "waivers.yaml", text: "kind: Waivers\nwaivers:\n- \(waiver)\n")
  }

  @Test func pathsCanBeginAtTheAuditedFolder() throws {
    let thing = Thing("x", in: SourceFile(path: "cluster/hosts/a.yaml", text: "a: b\n"))
    let rules = [Made.rule("one/a", .high, [(thing, .fails("is bad"))])]
    let waivers = try WaiversReader.read(
      file(matching: "{file: 'hosts/*'}"), rules: rules, root: "cluster")
    #expect(waived(Made.audit(rules) { $0.waivers = waivers }) == ["one/a"])
  }

  @Test func aMatchWithoutAValueIsAnError() {
    #expect(throws: InvalidDocument.self) {
      try WaiversReader.read(file(matching: "{name: null}"), rules: [Made.rule("one/a", .high)])
    }
  }

  @Test func mistakesInFilesAreErrors() {
    let file = SourceFile(
      path: "waivers.yaml",
      text: """
        kind: Waivers
        waivers:
        - {rule: pods/no-privilege, reason: so}
        - {rule: pods/no-privileged, reason: so}
        - {rule: pods/no-privileged, until: soon, reason: so, mach: {}}
        - {rule: pods/no-privileged, until: 2027-01-01}
        """)
    do {
      _ = try WaiversReader.read(file, rules: Catalog.rules)
      Issue.record("it was read")
    } catch {
      #expect(
        error.problems.map(\.message) == [
          "unknown rule pods/no-privilege; did you mean pods/no-privileged?",
          "until is missing: findings of pods/no-privileged can be high",
          "until must be a date such as 2027-03-31",
          "unknown key mach; did you mean match?", "reason is missing",
        ])
    }
  }

  @Test(arguments: [
    ("until 2026-06-01 so", 0), ("Expires=2026-06-01 so", 0), ("so (until: 2026-06-01)", 0),
    ("until the next release, agreed on 2026-06-01", 1), ("support expired 2024-01-01", 1),
  ])
  func aMisspelledEndDoesNotWaiveForEver(_ remark: String, _ count: Int) {
    let text = "# kready:waive quotas/requests \(remark)\n" + pod(annotated: "")
    let result = audit(text) { $0.selection = Selection(included: ["quotas/requests"]) }
    #expect(waived(result).count == count)
  }

  @Test func theWaiverOfARemovedObjectDoesNotGoToTheNext() {
    let mark = "# kready:waive pods/no-privileged until=2027-03-31 needs the device"
    let text = "\(mark)\n# apiVersion: v1\n# kind: Pod\n---\n" + pod(annotated: "")
    #expect(waived(audit(text)) == [])
  }

  @Test func aCommentInOneContainerDoesNotCoverAnother() {
    let mark = "# kready:waive pods/no-privileged until=2027-03-31 needs the device"
    let both = pod(annotated: "")
      .replacing("name: logs,", with: "name: logs, securityContext: {privileged: true},")
    let result = audit(both.replacing("privileged: true\n", with: "privileged: true \(mark)\n"))
    #expect(waived(result) == [])
    #expect(result.waivers.first?.problem?.contains("also about pod.yaml:14:") == true)
    #expect(waived(audit("\(mark)\n\(both)")) == ["pods/no-privileged"])
  }

  @Test func anOldVersionInACommentIsNoRemovedObject() {
    let mark = "# kready:waive pods/no-privileged until=2027-03-31 needs the device"
    let text = "\(mark)\n# apiVersion: v1beta3\n" + pod(annotated: "")
    #expect(waived(audit(text)) == ["pods/no-privileged"])
  }
}
