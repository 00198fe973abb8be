import Assessment
import Reports
import Testing
import Text

@Suite struct BaselinePageTests {
  @Test func whatIsWrittenCanBeRead() throws {
    let written = Baseline(of: [MadeAudit.audit()])
    #expect(written.entries.count == MadeAudit.findings.count - 1, "all but the waived one")
    let text = BaselinePage.text(written)
    let read = try Baseline(reading: SourceFile(path: "b.yaml", text: text))
    #expect(read.entries == written.entries)
    #expect(BaselinePage.text(Baseline([])).hasSuffix("findings: []\n"))
  }

  @Test func theSummaryTellsWhatChanged() {
    let whole = Baseline(of: [MadeAudit.audit()])
    let part = Baseline(Array(whole.entries.dropFirst(2)))
    #expect(BaselinePage.summary(whole, before: nil) == "9 findings")
    #expect(
      BaselinePage.summary(part, before: whole).hasSuffix(
        "0 new and 2 removed since it was last written"))
  }
}
