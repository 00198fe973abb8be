import Inventory
import Rules
import Testing
import Text

@testable import Assessment

@Suite struct BaselineTests {
  private func rule(_ things: [Thing], _ message: String = "is bad") -> Rule {
    Made.rule("one/a", .high, things.map { ($0, .fails("\(message)")) })
  }

  private func states(_ audit: Audit) -> [Finding.State] { audit.findings.map(\.state) }

  @Test func theGateLooksAtNewFindings() {
    let old = Made.audit([rule([Thing("x", host: "a")])])
    #expect(old.gateFailures == ["--fail-on high"])
    let baseline = Baseline(of: [old])
    let same = old.since(baseline)
    #expect(states(same) == [.baseline] && same.gateFailures.isEmpty && same.fixed?.isEmpty == true)
    #expect(same.readiness == .notReady, "the cluster is no better")
    let more = Made.audit([rule([Thing("x", host: "a"), Thing("y", host: "a")])]).since(baseline)
    #expect(states(more) == [.baseline, .open] && more.gateFailures == ["--fail-on high"])
    let none = Made.audit([rule([])]).since(baseline)
    #expect(none.fixed?.map(\.subject) == ["x"])
  }

  @Test func eachEntryCountsOnce() {
    let twice = [Thing("x", host: "a"), Thing("x", at: 3, host: "a")]
    let one = Baseline(of: [Made.audit([rule([Thing("x", host: "a")])])])
    #expect(Set(states(Made.audit([rule(twice)]).since(one))) == [.baseline, .open])
  }

  @Test func renamedFilesAreKnownByWhatIsSaid() {
    let renamed = SourceFile(path: "new.yaml", text: "made: here\n")
    let baseline = Baseline(of: [Made.audit([rule([Thing("made.yaml")])])])
    let now = rule([Thing("new.yaml", in: renamed)])
    #expect(states(Made.audit([now]).since(baseline)) == [.baseline])
    let other = rule([Thing("new.yaml", in: renamed)], "is worse")
    #expect(states(Made.audit([other]).since(baseline)) == [.open])
  }

  @Test func oneMoreContainerIsNew() {
    let lists = ["container a", "containers a and b", "containers a, b and 2 more"]
    let audits = lists.map { Made.audit([rule([Thing("x", host: "a")], "runs \($0) as root")]) }
    let baseline = Baseline(of: [audits[1]])
    #expect(audits.flatMap { states($0.since(baseline)) } == [.baseline, .baseline, .open])
  }

  /// The audit of a pod with one container for each security context.
  private func pod(_ contexts: [String], _ spec: String = "", mounts: String = "") -> Audit {
    let containers = contexts.indices.map {
      "{name: c\($0), image: a, securityContext: {\(contexts[$0])}, volumeMounts: [\(mounts)]}"
    }
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {\(spec)containers: [\(containers.joined(separator: ", "))]}
      """
    var options = AuditOptions()
    options.selection = Selection(included: ["pods"])
    let cluster = Made.cluster([SourceFile(path: "pod.yaml", text: text)])
    return Auditor.audit(cluster, in: Catalog.areas, options)
  }

  /// Each audit is new after the one before it, and known after the one behind it.
  private func expectGrowth(of rule: String, _ audits: [Audit]) {
    func found(_ audit: Audit, after old: Audit) -> [Finding.State] {
      audit.since(Baseline(of: [old])).findings.filter { $0.rule.id == rule }.map(\.state)
    }
    for (less, more) in zip(audits, audits.dropFirst()) {
      #expect(found(more, after: less) == [.open], "\(rule)")
      #expect(found(less, after: more) == [.baseline], "\(rule)")
    }
  }

  @Test func containersAreCountedAsRulesNameThem() {
    let audits = (1...5).map { pod(Array(repeating: "privileged: true", count: $0)) }
    expectGrowth(of: "pods/no-privileged", audits)
  }

  @Test func moreAccessToTheNodeIsNew() {
    let added = ["SYS_TIME", "SYS_TIME, SYS_ADMIN", "ALL"]
    expectGrowth(
      of: "pods/no-dangerous-capabilities", added.map { pod(["capabilities: {add: [\($0)]}"]) })
    let shared = ["hostNetwork: true, ", "hostNetwork: true, hostPID: true, "]
    expectGrowth(of: "pods/no-host-namespaces", shared.map { pod([""], $0) })
    func mounting(_ paths: [String], readOnly: Bool = true) -> Audit {
      let volumes = paths.indices.map { "{name: v\($0), hostPath: {path: \(paths[$0])}}" }
      let mounts = paths.indices.map { "{name: v\($0), mountPath: /m\($0), readOnly: \(readOnly)}" }
      return pod(
        [""], "volumes: [\(volumes.joined(separator: ", "))], ",
        mounts: mounts.joined(separator: ", "))
    }
    let three = ["/proc", "/sys", "/boot"]
    expectGrowth(
      of: "pods/no-sensitive-host-paths",
      [
        mounting(three), mounting(three + ["/etc/ssh"]), mounting(three + ["/etc"]),
        mounting(three + ["/etc"], readOnly: false),
      ])
    expectGrowth(
      of: "pods/no-host-paths",
      [mounting(["/a", "/b", "/c"]), mounting(["/a", "/b", "/c", "/d"])])
  }

  @Test func anEntryWithoutAMessageStaysValid() throws {
    let audit = pod([""], "hostNetwork: true, ")
    let entries = audit.findings.map { "{id: '\($0.id)', rule: \($0.rule.id)}" }
    let text = "kind: Baseline\nfindings: [\(entries.joined(separator: ", "))]"
    let baseline = try Baseline(reading: SourceFile(path: "b.yaml", text: text))
    #expect(Set(states(audit.since(baseline))) == [.baseline])
  }

  @Test func whatAWorseFindingHidesIsNotFixed() {
    let (plain, privileged) = (pod([""]), pod(["privileged: true"]))
    let rule = "pods/restricted-context"
    let worse = Comparison(from: plain, to: privileged, gate: Gate())
    #expect(worse.fixed.isEmpty && worse.incomparable.map(\.finding.rule.id) == [rule])
    #expect(privileged.since(Baseline(of: [plain])).fixed?.isEmpty == true)
    let beside = Comparison(from: pod(["privileged: true", ""]), to: privileged, gate: Gate())
    #expect(beside.fixed.map(\.rule.id) == [rule], "the other container was privileged before")
  }

  @Test func theTablesNameRules() {
    let table = HiddenFindings.table
    let named = Grants.rules.union(table.keys).union(table.values.joined())
    #expect(named.subtracting(Catalog.rules.map(\.id)).isEmpty)
  }

  @Test func whatWasNotCheckedIsNotFixed() {
    let baseline = Baseline(of: [Made.audit([rule([Thing("x")])])])
    #expect(Made.audit([Made.rule("two/b", .high)]).since(baseline).fixed?.isEmpty == true)
  }

  @Test func waivedFindingsStayOut() {
    let waiver = Waiver(
      rule: "one/a", reason: "so", until: Timestamp(year: 2027, month: 1, day: 1),
      location: Made.file.location())
    let audit = Made.audit([rule([Thing("x")])]) { $0.waivers = [waiver] }
    #expect(Baseline(of: [audit]).entries.isEmpty)
  }

  @Test func otherDocumentsAreRefused() {
    for text in [
      "kind: Pod\nfindings: []", "kind: Baseline", "- 1", "kind: Baseline\nfindings: [{}]",
    ] {
      #expect(throws: InvalidDocument.self) {
        try Baseline(reading: SourceFile(path: "b.yaml", text: text))
      }
    }
  }
}
