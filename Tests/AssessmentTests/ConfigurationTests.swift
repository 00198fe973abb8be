import Assessment
import Inventory
import Rules
import Testing
import Text

@Suite struct ConfigurationTests {
  private static let keys: [Configuration.Key] = [
    .init("exclude", .words, "x"), .init("complete", .toggle, "true"),
    .init("kubernetes-version", .word, "1.34"),
  ]

  private func read(_ text: String) throws(InvalidDocument) -> (set: [String], [RuleChange]) {
    var set: [String] = []
    let file = SourceFile(path: "c.yaml", text: "apiVersion: kready/v1\nkind: Config\n\(text)")
    let read = try Configuration(reading: file, keys: Self.keys, rules: Catalog.rules) {
      key, word in
      if word == "bad" { return "\(word) is bad" }
      set.append("\(key.name)=\(word)")
      return nil
    }
    return (set, read.changes)
  }

  private func problem(_ text: String) -> String {
    do {
      _ = try read(text)
      return "none"
    } catch {
      return error.description
    }
  }

  @Test func theIDOfARuleOverrulesAnAlias() throws {
    let rule = "network/narrow-load-balancers"
    let (_, changes) = try read("rules: {\(rule): critical, exposed-services: off}\n")
    #expect(changes.count > 1 && changes.filter { $0.rule == rule }.map(\.severity) == [.critical])
  }

  @Test func wordsAreTakenAsTheyAreWritten() throws {
    let (set, changes) = try read(
      "exclude: [a, b]\nkubernetes-version: 1.30\ncomplete: yes\nrules: {images/pinned-tags: off}\n"
    )
    #expect(set == ["exclude=a", "exclude=b", "complete=", "kubernetes-version=1.30"])
    #expect(changes.map(\.rule) == ["images/pinned-tags"] && changes.first?.severity == nil)
    #expect(try read("exclude: a\ncomplete: false\n").set == ["exclude=a"])
  }

  @Test(arguments: [
    ("exclud: a", "c.yaml:3:1: unknown key exclud; did you mean exclude?"),
    ("exclude: [a, bad]", "c.yaml:3:14: bad is bad"),
    ("complete: 1", "c.yaml:3:11: complete must be true or false"),
    ("kubernetes-version: [1.30]", "c.yaml:3:21: kubernetes-version must be a word"),
    (
      "rules: {images/pined-tags: low}",
      "c.yaml:3:9: unknown rule images/pined-tags; did you mean images/pinned-tags?"
    ),
    (
      "rules: {images/pinned-tags: lo}",
      "c.yaml:3:29: the severity must be one of critical, high, medium, low, info, off"
    ),
    ("rules: [images]", "c.yaml:3:8: rules must be a mapping such as images/pinned-tags: medium"),
  ])
  func everyMistakeHasItsPlace(_ text: String, _ expected: String) {
    #expect(problem(text) == expected)
  }

  private func audit(_ change: (inout AuditOptions) -> Void) -> Audit {
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "web:1", securityContext: {privileged: true}}]
      """
    var options = AuditOptions()
    options.selection.included = ["pods"]
    change(&options)
    return Auditor.audit(
      Made.cluster([SourceFile(path: "pod.yaml", text: pod)]), in: Catalog.areas, options)
  }

  @Test func aChangedSeverityCountsEverywhereAndIsTold() throws {
    let changes = try read("rules: {pods/no-privileged: low, pods/no-host-aliases: off}").1
    let audit = audit { $0.changes = changes }
    #expect(audit.findings.first { $0.rule.id == "pods/no-privileged" }?.severity == .low)
    #expect(!audit.outcomes.contains { $0.rule.id == "pods/no-host-aliases" })
    let told = audit.choice.changes.map {
      "\($0.rule) \($0.usual) \($0.severity.map { "\($0)" } ?? "off")"
    }
    #expect(told == ["pods/no-privileged high low", "pods/no-host-aliases info off"])
    #expect(audit.choice.notChosen > 100)
  }

  @Test func excludedRulesAreToldToo() {
    let audit = audit { $0.selection.excluded = ["pods/no-p*"] }
    #expect(audit.choice.changes.contains { $0.rule == "pods/no-privileged" && $0.severity == nil })
  }
}
