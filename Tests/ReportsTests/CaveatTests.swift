import Assessment
import Inventory
import Reports
import Rules
import Testing
import Text

/// No format hides why an audit fails, or how little it has seen.
@Suite struct CaveatTests {
  private static let map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}}"
  private static let pod =
    "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: a, ports: [{containerPort: 99999}]}]}}"

  private func audit(_ text: String, minScore: Int? = nil, name: String? = nil) -> Audit {
    var options = AuditOptions()
    (options.gate.minScore, options.environment) = (minScore, name)
    let cluster = ClusterReader.read(
      [SourceFile(path: "a.yaml", text: text)], options: ReadingOptions(now: Timestamp(seconds: 0)))
    return Auditor.audit(cluster, in: Catalog.areas, options)
  }

  private func expect(_ words: String, about audit: Audit, in formats: [Format]) {
    for format in formats {
      let report = format.report(audit).split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(report.contains(words), "\(format.name)")
    }
  }

  @Test(arguments: [1, 100]) func withoutAScoreNoMinimumIsMet(_ least: Int) {
    let empty = audit(Self.map, minScore: least)
    #expect(empty.readiness == .incomplete && empty.shownScore == nil)
    #expect(empty.gateFailures == ["--min-score \(least)"])
    expect("--min-score", about: empty, in: [.text, .markdown, .html, .github, .junit, .sarif])
    expect("INCOMPLETE", about: audit(Self.map), in: [.github, .sarif])
    #expect(!Format.markdown.report(audit(Self.map)).contains("blocks go-live"))
  }

  @Test func whatIsMissingStandsBesideTheProblems() {
    expect(
      "covers only what was audited", about: audit(Self.pod),
      in: [.text, .markdown, .html, .github, .sarif])
  }

  @Test func aFailingClusterThatDoesNotDecideIsNamed() {
    var first = audit(Self.map, name: "prod")
    first.others = [audit(Self.pod, name: "tools")]
    expect(
      "tools does not count as production", about: first,
      in: [.text, .markdown, .html, .github, .sarif])
  }
}
