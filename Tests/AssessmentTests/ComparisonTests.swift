import Assessment
import Rules
import Testing
import Text

@Suite struct ComparisonTests {
  private func audit(_ verdicts: [String: Verdict], _ rule: String = "one/a") -> Audit {
    let things = verdicts.sorted { $0.key < $1.key }.map { (Thing($0.key, host: "h"), $0.value) }
    return Made.audit([Made.rule(rule, .high, things)])
  }

  @Test func findingsAppearStayAndGo() {
    let old = audit(["x": .fails("is bad"), "y": .fails("is bad"), "z": .passes])
    let new = audit(["x": .passes, "y": .fails("is still bad"), "z": .fails("is bad")])
    let comparison = Comparison(from: old, to: new, gate: Gate())
    #expect(comparison.appeared.map(\.subject) == ["z"])
    #expect(comparison.fixed.map(\.subject) == ["x"])
    #expect(comparison.same == 1 && comparison.incomparable.isEmpty)
    #expect(comparison.gateFailures == ["--fail-on high"])
    #expect(Comparison(from: new, to: new, gate: Gate()).gateFailures.isEmpty)
  }

  @Test func anotherClusterThatFailsTheGateIsNamed() {
    func both(_ prod: Verdict, _ staging: Verdict) -> Audit {
      func one(_ name: String, _ verdict: Verdict) -> Audit {
        Made.audit([Made.rule("one/a", .high, [(Thing(name, host: "h"), verdict)])]) {
          $0.environment = name
        }
      }
      var audit = one("prod", prod)
      audit.others = [one("staging", staging)]
      return audit
    }
    let (old, bad) = (both(.passes, .passes), Verdict.fails("is bad"))
    #expect(
      Comparison(from: old, to: both(.passes, bad), gate: Gate()).failingOthers == ["staging"])
    #expect(Comparison(from: old, to: both(bad, bad), gate: Gate()).failingOthers.isEmpty)
  }

  @Test func whatCouldNotBeCheckedIsNotFixed() {
    let bad = audit(["x": .fails("is bad")])
    let unknown = audit(["x": .notAssessed(missing: .nodes)])
    let gone = Comparison(from: bad, to: unknown, gate: Gate())
    #expect(gone.fixed.isEmpty && gone.incomparable.map(\.isOld) == [true])
    let found = Comparison(from: unknown, to: bad, gate: Gate())
    #expect(found.appeared.isEmpty && found.incomparable.map(\.isOld) == [false])
    #expect(found.gateFailures.isEmpty)
    let otherRules = Comparison(from: audit(["x": .passes], "two/b"), to: bad, gate: Gate())
    #expect(otherRules.appeared.isEmpty && otherRules.incomparable.count == 1)
  }

  private func outline(_ text: String, _ path: String = "prod.json") -> ReportOutline? {
    ReportOutline.clusters(in: SourceFile(path: path, text: text)).first
  }

  private func report(_ name: String, _ score: Int, _ rules: [String]) -> String {
    let problems = rules.map {
      "{\"rule\": \"\($0)\", \"problem\": \"P\", \"severity\": \"high\", \"findings\": 2}"
    }
    return """
      {"kind": "Report", "rules": [{"a": "}]\\"", "b": [[{}]]}], "time": "2026-11-20T00:00:00Z",
       "cluster": {"name": \(name)}, "verdict": "NOT READY", "score": \(score), "coverage": 80,
       "counts": {"high": \(rules.count)}, "gate": {"passed": \(score > 50)},
       "problems": [\(problems.joined(separator: ","))], "inputs": null}
      """
  }

  @Test func outlinesSkipTheRest() throws {
    let outline = try #require(self.outline(report("null", 47, ["one/a"]), "x/prod.json"))
    #expect(outline.name == "prod" && outline.score == 47 && outline.counts[.high] == 1)
    #expect(outline.problems.map(\.findings) == [2] && !outline.hasPassed)
    #expect(try #require(self.outline(report("\"eu\"", 90, []))).name == "eu")
    let whole = report("null", 47, [])
    for length in stride(from: 0, to: whole.utf8.count - 1, by: 7) {
      #expect(self.outline(String(whole.prefix(length))) == nil, "cut at \(length)")
    }
    for text in ["", "{", "[1]", "{\"kind\"", "{\"kind\": \"Report\"}", "{\"a\\", "{1: 2}", "x: y"]
    {
      #expect(self.outline(text) == nil, "\(text)")
    }
  }

  @Test func fleetsShowDifferencesFirst() throws {
    let reports = [
      try #require(outline(report("\"b\"", 90, ["one/all", "one/some"]))),
      try #require(outline(report("\"a\"", 10, ["one/all"]))),
      try #require(outline(report("\"c\"", 40, ["one/all"]))),
    ]
    let fleet = Fleet(reports)
    #expect(fleet.clusters.map(\.name) == ["a", "c", "b"], "the least ready first")
    #expect(fleet.problems.map(\.rule) == ["one/some", "one/all"])
    #expect(fleet.problems.first?.findings == [2: 2] && fleet.differences == 1)
  }

  private func both(_ eu: Verdict, _ us: Verdict) -> Audit {
    func one(_ name: String, _ verdict: Verdict) -> Audit {
      Made.audit([Made.rule("one/a", .high, [(Thing(name, host: "h"), verdict)])]) {
        $0.environment = name
      }
    }
    var audit = one("eu", eu)
    audit.others = [one("us", us)]
    return audit
  }

  @Test func eachClusterIsComparedByItsOwnChecks() {
    let (bad, unknown) = (Verdict.fails("is bad"), Verdict.notAssessed(missing: .nodes))
    let lost = Comparison(from: both(.passes, bad), to: both(.passes, unknown), gate: Gate())
    #expect(lost.fixed.isEmpty && lost.incomparable.count == 1)
    let worse = Comparison(from: both(unknown, .passes), to: both(unknown, bad), gate: Gate())
    #expect(worse.appeared.count == 1 && worse.failingOthers == ["us"])
  }

  @Test func aMilderFindingInTheSamePlaceDoesNotPassTheGate() {
    let bad = Verdict.fails("is bad")
    let worse = both(bad.mitigated(by: "it is unused"), bad)
    let comparison = Comparison(from: both(.passes, .passes), to: worse, gate: Gate())
    #expect(comparison.gateFailures == ["--fail-on high"])
  }

  @Test func onlyRulesThatAReportListsCountAsChecked() {
    let checked: String = report("\"b\"", 20, []).replacing(
      #""inputs": null"#, with: #""checked": ["one/a"]"#)
    let texts: [String] = [report("\"a\"", 10, ["one/a"]), checked, report("\"c\"", 30, [])]
    let fleet = Fleet(texts.compactMap { outline($0) })
    #expect(fleet.problems.first?.unchecked == [2])
  }
}
