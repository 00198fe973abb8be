import Engine
import RuleSupport
import Testing

@Suite struct RepeatedFaultsTests {
  @Test func aTargetCountsOnce() {
    var faults = Faults()
    for name in ["a", "a", "b"] {
      faults.add(Verdict.fails("lacks \(name)"), as: name, cause: name)
    }
    var details: [String] = []
    if case .fails(let failure)? = faults.verdict { details = failure.details }
    #expect(details == ["a", "b"])
  }

  @Test func aWorseEffectOfOneCauseCountsOnce() {
    var faults = Faults()
    faults.add(Verdict.fails("is slow").mitigated(by: "it works"), as: "port", cause: "a")
    faults.add(Verdict.fails("is down"), as: "port", cause: "a")
    var words: [String] = []
    if case .fails(let failure)? = faults.verdict { words = failure.details + [failure.message] }
    #expect(words == ["port", "is down"])
  }
}
