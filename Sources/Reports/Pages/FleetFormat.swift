public import Assessment
import Engine
import Text

/// How `kready fleet` writes many clusters.
public enum FleetFormat: String, CaseIterable, Sendable {
  case text, json, csv

  public func text(_ fleet: Fleet, _ style: Style = Style()) -> String {
    switch self {
    case .text:
      var paper = Paper(style)
      paper.fleet(fleet)
      return paper.text
    case .json:
      var json = JSONWriter()
      Shape.fleet.write(fleet, to: &json)
      return json.text + "\n"
    case .csv:
      var table = csvRow([
        "cluster", "verdict", "score", "severity", "rule", "problem", "findings",
      ])
      for (index, cluster) in fleet.clusters.enumerated() {
        let start: [String] = [
          cluster.name, cluster.verdict.rawValue, cluster.score.map(String.init) ?? "",
        ]
        if cluster.problems.isEmpty { table += csvRow(start + ["", "", "", ""]) }
        for problem in fleet.problems {
          guard let count = problem.findings[index] else { continue }
          table += csvRow(
            start + [problem.severity.rawValue, problem.rule, problem.problem, "\(count)"])
        }
      }
      return table
    }
  }
}

extension Paper {
  /// With more clusters than this, columns would not fit.
  private static let mostColumns = 12
  private static let mostRows = 30

  fileprivate mutating func fleet(_ fleet: Fleet) {
    let failed = fleet.clusters.count { $0.verdict == .notReady }
    let unknown = fleet.clusters.count { $0.verdict == .incomplete || $0.verdict == .notAudited }
    let more = unknown > 0 ? ", \(unknown) incomplete or not audited" : ""
    line(
      ink(
        "\(counted(fleet.clusters.count, "cluster")), \(failed) not ready\(more)", .bold))
    line()
    clusters(fleet.clusters)
    let shown = fleet.problems.filter { style.showsAll || $0.severity >= .high }
    let differences = shown.filter { $0.findings.count < fleet.clusters.count }
    problems("OPEN IN SOME CLUSTERS", differences, fleet)
    problems(
      "OPEN IN ALL CLUSTERS", shown.filter { $0.findings.count == fleet.clusters.count }, fleet)
    if shown.contains(where: { !$0.unchecked.isEmpty }) {
      line("? means not checked, waived, baselined, or part of another problem")
    }
    let rest = fleet.problems.count - shown.count
    if rest > 0 { line("\(counted(rest, "more problem")) of lower severity (--all)") }
  }

  private mutating func clusters(_ clusters: [ReportOutline]) {
    let name = min(max(clusters.map { columns(visible($0.name)) }.max() ?? 0, 7), width - 62)
    line(
      ink(
        "  #  \(fitted("CLUSTER", name))  \(fitted("VERDICT", 16))  SCORE  CRITICAL  HIGH  MEDIUM  AS OF",
        .faint))
    let shown = style.showsAll ? clusters[...] : clusters.prefix(Self.mostRows)
    for (index, cluster) in shown.enumerated() {
      func count(_ severity: Severity, _ width: Int) -> String {
        fitted("\(cluster.counts[severity, default: 0])", width, .right)
      }
      line(
        "\(fitted("\(index + 1)", 3, .right))  \(fitted(visible(cluster.name), name))  "
          + ink(fitted(cluster.verdict.rawValue, 16), cluster.verdict.ink)
          + "  \(fitted(cluster.score.map(String.init) ?? "n/a", 5, .right))  "
          + "\(count(.critical, 8))  \(count(.high, 4))  \(count(.medium, 6))  \(cluster.time.date)"
      )
    }
    if clusters.count > shown.count {
      line("     and \(counted(clusters.count - shown.count, "more cluster")) (--all)")
    }
    line()
  }

  private mutating func problems(_ title: String, _ problems: [Fleet.Problem], _ fleet: Fleet) {
    if problems.isEmpty { return }
    let count = fleet.clusters.count
    let hasColumns = count <= Self.mostColumns
    let cells =
      hasColumns
      ? (1...max(1, count)).map { fitted("#\($0)", 4, .right) }.joined() : fitted("CLUSTERS", 18)
    let room = width - 12 - columns(cells)
    line(ink(" \(fitted(title, room + 10)) \(cells)", .faint).trimmedEnd)
    let shown = style.showsAll ? problems[...] : problems.prefix(Self.mostRows)
    for problem in shown {
      let unknown = problem.unchecked.isEmpty ? "" : ", \(problem.unchecked.count) ?"
      let values =
        hasColumns
        ? (0..<count).map { index -> String in
          let sign: String = problem.unchecked.contains(index) ? "?" : "·"
          return fitted(problem.findings[index].map(String.init) ?? sign, 4, .right)
        }.joined()
        : fitted("\(problem.findings.count) of \(count)\(unknown)", 18)
      let severity = ink(fitted(problem.severity.rawValue, 8), problem.severity.ink)
      line(
        " \(severity)  \(fitted("\(problem.problem) [\(problem.rule)]", room)) \(values)".trimmedEnd
      )
    }
    if problems.count > shown.count {
      line("     and \(counted(problems.count - shown.count, "more problem")) (--all)")
    }
    line()
  }
}

extension Shape<Fleet> {
  fileprivate static let fleet = Shape(
    nil, nil,
    [
      .constant("apiVersion", Product.reportVersion),
      .constant("kind", "Fleet"),
      .objects("clusters", .outline) { $0.clusters },
      .objects("problems", .problem) { fleet in
        fleet.problems.map { (problem: $0, names: fleet.clusters.map(\.name)) }
      },
    ])
}

extension Shape<ReportOutline> {
  fileprivate static let outline = Shape(
    nil, nil,
    [
      .text("name") { $0.name },
      .text("file") { $0.path },
      .text("time") { $0.time.description },
      .optionalText("kubernetesVersion") { $0.kubernetesVersion },
      .choice("verdict") { $0.verdict },
      .optionalNumber("score") { $0.score },
      .number("coverage") { $0.coverage },
      .flag("passed") { $0.hasPassed },
      .object("counts", .counts) { $0.counts },
    ])
}

extension Shape<(problem: Fleet.Problem, names: [String])> {
  fileprivate static let problem = Shape(
    nil, nil,
    [
      .text("rule") { $0.problem.rule },
      .text("problem") { $0.problem.problem },
      .choice("severity") { $0.problem.severity },
      .objects("clusters", .count) { problem, names in
        problem.findings.sorted { $0.key < $1.key }.map { (names[$0.key], $0.value) }
      },
      .texts("notChecked") { problem, names in problem.unchecked.map { names[$0] } },
    ])
}

extension Shape<(name: String, findings: Int)> {
  fileprivate static let count = Shape(
    nil, nil, [.text("name") { $0.name }, .number("findings") { $0.findings }])
}
