import Testing
import Text

@testable import Assessment

@Suite struct EvidenceFileTests {
  private func problem(_ text: String, _ content: EvidenceContent) -> String? {
    EvidenceFile(SourceFile(path: "f", text: text)).problem(content, now: Made.now)
  }

  @Test(arguments: ["Restore etcd so.\n", "# Title\n\n1. Stop the API servers.\n", "a"])
  func runbooksSaySomething(_ text: String) { #expect(problem(text, .runbook) == nil) }

  @Test(arguments: ["# Title\n## Part\n---\n\n", "=====\n", "\n  \n"])
  func headingsAreNoRunbook(_ text: String) {
    #expect(problem(text, .runbook) == "contains only headings")
  }

  @Test func whatIsNoTextIsThereAndSaysNothing() {
    #expect(problem("%PDF-1.7\u{0}\u{1}", .runbook) == nil)
    #expect(problem("%PDF-1.7\u{0}\u{1}", .restore)?.contains("cannot be read") == true)
  }

  @Test(arguments: [
    "2026-10-12: restored.\nResult: complete after 2 h\n", "date: 2026-10-12\nresult: passed\n",
    "| Date | 2026-10-12 |\n| --- | --- |\n| **Result** | OK |\n",
    "{\"date\": \"2026-10-12\",\n \"status\": \"Succeeded\"}\n",
  ])
  func restoresHaveADateAndAResult(_ text: String) { #expect(problem(text, .restore) == nil) }

  @Test(arguments: [
    ("Result: passed\n", "contains no date such as 2026-11-20"),
    ("2026-12-24\nResult: passed\n", "contains only dates in the future"),
    ("2026-10-12: it went well\n", "contains no result (a line such as `result: passed`)"),
    ("2026-10-12\nresult: failed\n", "reports the result failed for the restore on 2026-10-12"),
    (
      "2026-01-10\nresult: passed\n2026-10-12\nresult: aborted\n",
      "reports the result aborted for the restore on 2026-10-12"
    ),
  ])
  func restoresWithoutEitherDoNotCount(_ text: String, _ reason: String) {
    #expect(problem(text, .restore) == reason)
  }

  @Test(arguments: [
    "Date: 2026-11-01\nResult: passed\nFollow-up, opened 2026-11-02\nStatus: open\n",
    "Date: 2026-11-01\nResult: passed\nFollow-up, opened 2026-11-02\nStatus: in progress\n",
    "result: passed\ndate: 2026-11-01\n\nresult: failed\ndate: 2026-10-01\n",
  ])
  func otherResultsDoNotSpoilAGoodRestore(_ text: String) {
    #expect(problem(text, .restore) == nil)
  }

  @Test(arguments: [
    "Follow-up, opened 2026-11-02\nStatus: open\n", "Last updated: 2026-11-02\n",
    "## Follow-ups\n- 2026-11-02: wrote the runbook\n",
  ])
  func otherDatesDoNotRenewARestore(_ rest: String) {
    let file = SourceFile(path: "f", text: "Date: 2025-11-20\nResult: passed\n" + rest)
    #expect(
      EvidenceFile(file).problem(.restore, now: Made.now, maxAge: 90)
        == "reports a restore 365 days ago, but the maximum is 90")
  }

  @Test(arguments: [
    "name,type,value\napi.example.com,A,192.0.2.1\n", "10.0.0.1 cp-1\n10.0.0.0/24 nodes\n",
    "# plan\n\nfd00::1  api ; comment\n", "- api.example.com: 192.0.2.1\n- *.example.com\n",
  ])
  func listsHaveAnAddressOrANameOnEachLine(_ text: String) {
    #expect(problem(text, .addresses) == nil)
  }

  @Test(arguments: [
    ("to be done\n", "contains no IP addresses or DNS names"),
    ("", "contains no IP addresses or DNS names"),
    ("10.0.0.1\n10.0.0.2\nsomething\n", "has no IP address or DNS name on line 3"),
  ])
  func otherTextsAreNoLists(_ text: String, _ reason: String) {
    #expect(problem(text, .addresses) == reason)
  }
}
