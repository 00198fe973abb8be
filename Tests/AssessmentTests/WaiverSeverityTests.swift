import Assessment
import Inventory
import Rules
import Testing
import Text

@Suite struct WaiverSeverityTests {
  private func audit(_ file: SourceFile, _ waivers: [Waiver], isLowered: Bool) -> Audit {
    let verdict: Verdict = Verdict.fails("is bad").mitigated(by: isLowered ? "it is unused" : nil)
    let rules = [Made.rule("one/a", .high, [(Thing("x", in: file), verdict)])]
    return Made.audit(rules) { $0.waivers = waivers }
  }

  @Test(arguments: [
    ("severity=medium", true, 1), ("severity=medium", false, 0), ("severity=high", true, 1),
    ("severity=low", true, 0), ("severity=meduim", true, 0), ("", false, 1),
    ("needed severity=medium", false, 0), ("we page on severity=critical", false, 1),
  ])
  func aCommentAcceptsNothingAboveItsSeverity(_ limit: String, _ isLowered: Bool, _ count: Int) {
    let file = SourceFile(
      path: "a.yaml", text: "a: b # kready:waive one/a until=2027-03-31 \(limit) so\n")
    let result = audit(file, InlineWaivers.comments(in: [file]), isLowered: isLowered)
    #expect(result.waivers.map(\.findings) == [count])
  }

  @Test func aWaiverInAFileSaysWhyItNoLongerApplies() throws {
    let text =
      "kind: Waivers\nwaivers: [{rule: one/a, reason: so, until: 2027-03-31, severity: medium}]"
    let file = SourceFile(path: "w.yaml", text: text)
    let waivers = try WaiversReader.read(file, rules: [Made.rule("one/a", .high)])
    #expect(audit(file, waivers, isLowered: true).findings.map(\.state) == [.waived])
    let worse = audit(file, waivers, isLowered: false)
    #expect(worse.findings.map(\.state) == [.open])
    #expect(worse.waivers.first?.problem == "it accepts only findings up to medium")
  }
}
