import Inventory
import Rules
import Testing
import Text

@testable import Assessment

@Suite struct PullRequestBaselineTests {
  @Test func oneMoreMistakeIsNew() {
    let endings: [String] = ["", ", and 1 more mistake", ", and 2 more mistakes"]
    let audits: [Audit] = endings.map { (ending: String) -> Audit in
      Made.audit([Made.rule("one/a", .high, [(Thing("made.yaml"), .fails("is bad\(ending)"))])])
    }
    let baseline = Baseline(of: [audits[1]])
    let states: [Finding.State] = audits.flatMap { $0.since(baseline).findings.map(\.state) }
    #expect(states == [.baseline, .baseline, .open])
  }

  @Test(arguments: [
    (["dev", "production"], "production"), (["dev", "prod", "tokyo"], "prod"),
    (["dev", "tokyo"], "prod"), (["dev", "prod-staging"], "prod"),
  ])
  func onlyARenamedClusterGetsTheEntries(_ clusters: [String], _ expected: String) {
    let entries: [Baseline.Entry] = ["dev", "prod"].map { (name: String) -> Baseline.Entry in
      Baseline.Entry(id: "1", rule: "one/a", cluster: name, subject: "x", message: nil)
    }
    let names: [String] = Baseline(entries).following(clusters).entries.compactMap(\.cluster)
    #expect(names == ["dev", expected])
  }
}
