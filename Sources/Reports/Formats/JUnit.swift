import Assessment
import Engine
import Text

extension Format {
  /// JUnit XML: a test for each rule, and one for each subject that fails it.
  ///
  /// https://docs.gitlab.com/ci/testing/unit_test_reports/#file-format-and-size-limits
  public static let junit = Format(
    name: "junit", summary: "JUnit XML, for GitLab and Jenkins test reports"
  ) { audit, style, out in
    let findings = audit.findings(style)
    // GitLab refuses 30 MB.
    let most = 25_000
    var names: [String: Int] = [:]
    var cases = Dictionary(grouping: findings.prefix(most)) { $0.finding.rule.id }
      .mapValues { $0.map { TestCase($0.finding, in: $0.cluster, style, &names) } }
    for outcome in audit.outcomes where cases[outcome.rule.id] == nil {
      // An application has no hosts.
      if audit.context.isOfApplications, outcome.isOfHosts { continue }
      cases[outcome.rule.id] = TestCase(outcome).map { [$0] }
    }
    // Without these, passed and skipped tests would look like a success.
    var general = audit.failuresBesideFindings(style).map { TestCase($0) }
    general += audit.omissions.map { TestCase($0, fails: false) }
    let rest = findings.count - most
    if rest > 0 { general.append(TestCase("\(counted(rest, "more finding")) did not fit here.")) }
    var writer = XMLWriter()
    writer.element("testsuites", ["name": Product.name]) { xml in
      if !general.isEmpty { xml.suite(Product.name, general, audit.context.now) }
      for area in audit.areas {
        let rules = audit.outcomes.map(\.rule).filter { $0.area == area.id }
        let own = rules.flatMap { cases[$0.id, default: []] }
        if !own.isEmpty { xml.suite(area.title, own, audit.context.now) }
      }
    }
    out += writer.text
  }
}

private struct TestCase {
  enum Result {
    case passed
    case failed(type: String, message: String)
    case skipped
  }

  let suite: String
  /// GitLab drops a second test with the same name.
  let name: String
  let file: String
  let result: Result
  let text: String

  init(_ finding: Finding, in cluster: String?, _ style: Style, _ names: inout [String: Int]) {
    let place = Place(finding.location, style)
    suite = finding.rule.dottedID
    file = clipped(place.path, 200)
    let subject = finding.subject == finding.location.path.shownPath ? place.path : finding.subject
    let name = clipped(
      visible("\(finding.rule.title): \(subject)\(cluster.map { ", in \($0)" } ?? "")"), 250)
    let count = names[name, default: 0] + 1
    names[name] = count
    self.name = count == 1 ? name : "\(name) (\(count))"
    let sentence = clipped(visible(finding.sentence(naming: place.path)), 200)
    if let excuse = finding.excuse {
      result = .skipped
      text = "\(clipped(excuse, 300)): \(sentence)"
    } else {
      result = .failed(type: finding.severity.rawValue, message: sentence)
      text = """
        \(sentence)
        \(file):\(place.start.line):\(place.start.column)
        \(clipped(finding.visibleFix, 300))
        \(Product.name) explain \(finding.rule.id)
        """
    }
  }

  /// A rule without findings; nil if there was nothing to check.
  init?(_ outcome: RuleResult) {
    suite = outcome.rule.dottedID
    name = outcome.rule.title
    file = ""
    switch outcome.status {
    case .passed:
      result = .passed
      text = ""
    case .notAssessed:
      result = .skipped
      text = "not checked: needs \(outcome.missing.map(\.input).joined(separator: "; "))"
    case .failed, .notApplicable: return nil
    }
  }

  /// A failure of the audit itself, or what it has left out.
  init(_ problem: String, fails: Bool = true) {
    suite = Product.name
    name = problem
    file = ""
    result = fails ? .failed(type: "audit", message: problem) : .skipped
    text = problem
  }
}

extension XMLWriter {
  fileprivate mutating func suite(_ name: String, _ cases: [TestCase], _ time: Timestamp) {
    let failures = cases.count { if case .failed = $0.result { true } else { false } }
    let skipped = cases.count { if case .skipped = $0.result { true } else { false } }
    element(
      "testsuite",
      [
        "name": name, "tests": "\(cases.count)", "failures": "\(failures)", "errors": "0",
        "skipped": "\(skipped)", "time": "0", "timestamp": "\(time)",
      ]
    ) { xml in for each in cases { xml.testCase(each) } }
  }

  private mutating func testCase(_ test: TestCase) {
    let attributes: KeyValuePairs =
      test.file.isEmpty
      ? ["classname": test.suite, "name": test.name, "time": "0"]
      : ["classname": test.suite, "name": test.name, "file": test.file, "time": "0"]
    switch test.result {
    case .passed: element("testcase", attributes)
    case .skipped: element("testcase", attributes) { xml in xml.element("skipped", [:], test.text) }
    case .failed(let type, let message):
      element("testcase", attributes) { xml in
        xml.element("failure", ["type": type, "message": message], test.text)
      }
    }
  }
}
