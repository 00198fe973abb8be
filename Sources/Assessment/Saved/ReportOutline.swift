public import Engine
import Inventory
public import Text
import YAML

/// The few facts of a saved report that comparing many clusters takes.
///
/// Of a report, which can be large, only these members are read; the others are skipped.
public struct ReportOutline: Sendable {
  public struct Problem: Sendable {
    public let rule: String
    public let problem: String
    public let severity: Severity
    public let findings: Int
  }

  public let path: String
  public let name: String
  public let kubernetesVersion: String?
  public let time: Timestamp
  public let verdict: Readiness
  public let score: Int?
  public let coverage: Int
  public let counts: [Severity: Int]
  public let hasPassed: Bool
  public let problems: [Problem]
  /// The ids of the rules that ran and found nothing.
  let clean: Set<String>

  private static let members: Set<String> = [
    "kind", "cluster", "time", "verdict", "score", "coverage", "counts", "gate", "problems",
    "clusters", "checked", "failed",
  ]

  /// The clusters of a report; none if the file is no report of `-o json`.
  ///
  /// Staging and development are left out: a report omits findings that they share with production.
  public static func clusters(in file: SourceFile) -> [ReportOutline] {
    guard let text = TopMembers.extract(Self.members, of: file.bytes),
      let document = Stream(reading: SourceFile(path: file.path, bytes: text)).documents.first,
      document["kind"]?.text == "Report",
      let time = document["time"]?.text.flatMap({ Timestamp($0) })
    else { return [] }
    let last = file.path.pieces("/").last.map(String.init) ?? file.path
    let stem: String = last.hasSuffix(".json") ? String(last.dropLast(5)) : last
    let name: String = document["cluster"]["name"]?.text ?? stem
    // Older reports have only the problems of their first cluster.
    let listed: [Node] = document["clusters"].items.filter {
      $0["problems"] != nil && $0["besideProduction"]?.bool != true
    }
    guard listed.count > 1 else {
      return ReportOutline(document, named: name, path: file.path, time: time).map {
        [$0]
      } ?? []
    }
    return listed.enumerated().compactMap { index, cluster in
      let own: String = cluster["name"]?.text ?? "other"
      return ReportOutline(
        index == 0 ? document : cluster, named: "\(own) (\(name))", path: file.path,
        time: time)
    }
  }

  private init?(_ node: Node?, named name: String, path: String, time: Timestamp) {
    guard let verdict = node["verdict"]?.text.flatMap(Readiness.init(rawValue:)) else { return nil }
    self.path = path
    self.name = name
    kubernetesVersion = node["cluster"]["kubernetesVersion"]?.text
    self.time = time
    self.verdict = verdict
    score = node["score"].amount(upTo: 100)
    coverage = node["coverage"].amount(upTo: 100) ?? 0
    counts = [Severity: Int](saved: node["counts"])
    hasPassed = node["gate"]["passed"]?.bool ?? false
    problems = node["problems"].items.compactMap { problem in
      guard let rule = problem["rule"]?.text,
        let severity = problem["severity"]?.text.flatMap(Severity.init(rawValue:))
      else { return nil }
      return Problem(
        rule: rule, problem: problem["problem"]?.text ?? rule, severity: severity,
        findings: problem["findings"].amount() ?? 0)
    }
    clean =
      verdict == .notAudited ? [] : Set(node["checked"].texts).subtracting(node["failed"].texts)
  }
}
