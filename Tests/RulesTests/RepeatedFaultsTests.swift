import Engine
import Testing

@testable import Rules

@Suite struct RepeatedFaultsTests {
  @Test func aTargetCountsOnce() {
    var faults = Faults(joiningRepeats: true)
    for name in ["a", "a", "b"] { faults.add(Verdict.fails("lacks \(name)"), as: name) }
    var details: [String] = []
    if case .fails(let failure)? = faults.verdict { details = failure.details }
    #expect(details == ["a", "b"])
  }
}
