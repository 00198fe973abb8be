public import Engine
import Text

/// Many clusters beside one another: which problems they share, and which only some have.
public struct Fleet: Sendable {
  public struct Problem: Sendable {
    public let rule: String
    public let problem: String
    public let severity: Severity
    /// The number of findings in each cluster that has the problem, by its place in `clusters`.
    public let findings: [Int: Int]
    /// The places of the clusters in which the rule did not run, or has findings that do not count here.
    public let unchecked: [Int]
  }

  /// The least ready first.
  public let clusters: [ReportOutline]
  /// Those that only some clusters have, then those of all; the most severe first.
  public let problems: [Problem]

  public init(_ reports: [ReportOutline]) {
    func isWorse(_ a: ReportOutline, _ b: ReportOutline) -> Bool {
      let isBlocked: Bool = a.verdict == .notReady
      if isBlocked != (b.verdict == .notReady) { return isBlocked }
      if a.hasPassed != b.hasPassed { return b.hasPassed }
      let (first, second) = (a.score ?? 101, b.score ?? 101)
      return (first, a.name, a.path) < (second, b.name, b.path)
    }
    let clusters = reports.sorted(by: isWorse)
    self.clusters = clusters
    var order: [String] = []
    var found: [String: (of: ReportOutline.Problem, findings: [Int: Int])] = [:]
    for (index, cluster) in clusters.enumerated() {
      for problem in cluster.problems {
        let group = "\(problem.rule) \(problem.severity.rawValue)"
        if found[group] == nil {
          order.append(group)
          found[group] = (problem, [:])
        }
        found[group]?.findings[index] = problem.findings
      }
    }
    let count = clusters.count
    problems = order.compactMap { found[$0] }.map { problem, findings -> Problem in
      let unchecked: [Int] = clusters.indices.filter {
        findings[$0] == nil && !clusters[$0].clean.contains(problem.rule)
      }
      return Problem(
        rule: problem.rule, problem: problem.problem, severity: problem.severity,
        findings: findings, unchecked: unchecked)
    }.sorted { a, b in
      let (isShared, isOtherShared) = (a.findings.count == count, b.findings.count == count)
      if isShared != isOtherShared { return isOtherShared }
      if a.severity != b.severity { return a.severity > b.severity }
      return (-a.findings.count, a.rule) < (-b.findings.count, b.rule)
    }
  }

  /// How many of the problems not all clusters have.
  public var differences: Int { problems.count { $0.findings.count < clusters.count } }
}
