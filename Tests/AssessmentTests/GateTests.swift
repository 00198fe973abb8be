import Assessment
import Rules
import Testing

@Suite struct GateTests {
  private func audit(_ rules: [Rule], _ change: (inout Gate) -> Void = { _ in }) -> Audit {
    var gate = Gate()
    change(&gate)
    return Made.audit(rules) { $0.gate = gate }
  }

  @Test func allGoodIsReady() {
    let audit = audit([Made.rule("one/a", .critical, passed: 1, failed: 0)])
    #expect(audit.readiness == .ready)
    #expect(audit.gateFailures.isEmpty)
  }

  @Test func lowFindingsLeaveItReady() {
    let audit = audit([Made.rule("one/a", .low, passed: 1, failed: 1)])
    #expect(audit.readiness == .ready)
  }

  @Test func mediumFindingsAreRisks() {
    let audit = audit([Made.rule("one/a", .medium, passed: 1, failed: 1)])
    #expect(audit.readiness == .readyWithRisks)
  }

  @Test func highFindingsFailTheDefaultGate() {
    let rules = [Made.rule("one/a", .high, passed: 1, failed: 1)]
    #expect(audit(rules).readiness == .notReady)
    #expect(audit(rules).gateFailures == ["--fail-on high"])
    let mild = audit(rules) { $0.failOn = .critical }
    #expect(mild.readiness == .notReady)
    #expect(mild.gateFailures.isEmpty)
  }

  @Test func aCriticalFindingIsNeverReady() {
    let audit = audit([Made.rule("one/a", .critical, passed: 99, failed: 1)]) { $0.failOn = nil }
    #expect(audit.readiness == .notReady)
    #expect(audit.gateFailures.isEmpty)
  }

  @Test func theLeastScoreIsAGate() {
    let rules = [Made.rule("one/a", .low, passed: 1, failed: 1)]
    #expect(audit(rules) { $0.minScore = 99 }.gateFailures.isEmpty)
    let strict = audit(rules) { $0.minScore = 100 }
    #expect(strict.gateFailures == ["--min-score 100"])
    #expect(strict.readiness == .notReady)
  }

  @Test func whatWasHardlyLookedAtIsIncomplete() {
    #expect(audit([]).readiness == .notAudited)
    let half = [
      Made.rule("one/a", .high, passed: 1, failed: 0),
      Made.rule("one/b", .high, passed: 0, failed: 0, unassessed: 1),
    ]
    #expect(audit(half).readiness == .ready)
    #expect(audit(half) { $0.minCoverage = 50 }.readiness == .ready)
    let strict = audit(half) { $0.minCoverage = 51 }
    #expect(strict.readiness == .incomplete)
    #expect(strict.gateFailures == ["--min-coverage 51"])
    #expect(strict.headlines.first?.text.hasSuffix("That fails --min-coverage 51.") == true)
  }

  @Test(arguments: [(4, true), (5, false)])
  func aScoreNeedsSomeCoverage(_ missing: Int, _ isShown: Bool) {
    let others = (0..<missing).map {
      Made.rule("one/b\($0)", .high, passed: 0, failed: 0, unassessed: 1)
    }
    let audit = audit([Made.rule("one/a", .high, passed: 0, failed: 1)] + others)
    #expect(audit.readiness == .notReady)
    #expect((audit.shownScore != nil) == isShown)
  }
}
