public import Assessment
import Inventory
import Text

// What the formats say beside the verdict.
extension Audit {
  /// What the input lacks. Without a blocking problem, the headlines say it.
  var caveat: String? {
    if blockingProblems.isEmpty { return nil }
    let gap = context.gap.map { $0 + " This report covers only what was audited." }
    // A dump has the objects of its releases.
    guard context.isWhole, context.hosts.isEmpty || context.inputs.deployment.isGitOps,
      context.inputs.deployment.missing.contains(where: {
        [.chart, .localChart, .remote].contains($0.kind)
      })
    else { return gap }
    return (gap.map { $0 + " " } ?? "")
      + "Objects of charts or remote bases count as missing unless they are in the input."
  }

  /// Whether the coverage may stand beside the verdict. It leaves out checks that have nothing to
  /// judge, so it can be high although most of the cluster is missing.
  var showsCoverage: Bool {
    readiness != .notAudited && (context.gap == nil || score.coverage < Readiness.leastCoverage)
  }

  /// The coverage is rounded down, but findings show that some checks ran.
  var isBarelyCovered: Bool { score.coverage == 0 && !findings.isEmpty }

  /// The percentages of the checks that could run and that could not.
  var shares: (checked: String, unchecked: String) {
    isBarelyCovered
      ? ("under 1", "over 99") : ("\(score.coverage)", "\(100 - score.coverage)")
  }

  /// Why the audit passes although one of the other clusters would not.
  var noteOnExitCode: String? {
    let failing = others.filter { !$0.gateFailures.isEmpty }
    guard gateFailures.isEmpty, !failing.isEmpty else { return nil }
    let names = failing.map { $0.context.environment ?? "other" }
    let subject =
      names.count == 1 ? "\(names[0]) does" : "\(names.shortList(1, separator: " and ")) do"
    return
      "Only production decides the exit code, and \(subject) not count as production. To gate on another cluster, use --cluster NAME."
  }

  /// The worst problem of each of the first two other clusters, where the report would otherwise name
  /// nothing that blocks go-live.
  func problemsOfOthers(below root: String?) -> [String] {
    var texts: [String] = []
    if !blockingProblems.isEmpty { return texts }
    var named: Set<String> = []
    for other in others where texts.count < 2 {
      guard let problem = other.blockingProblems.first else { continue }
      let place = problem.place(below: root).0
      if !named.insert(place).inserted { continue }
      texts.append(
        "In \(other.context.environment ?? "another cluster"): \(problem.sentence(below: root)) (\(place))"
      )
    }
    return texts
  }

  /// Why the audit fails, where no finding says so.
  public func failuresBesideFindings(_ style: Style) -> [String] {
    if readiness == .notAudited { return headlines.map(\.text) }
    let figures =
      (shownScore.map { "score \($0)" } ?? "no score") + ", coverage \(score.coverage) %"
    let showsFindings: Bool = openCounts.keys.contains { $0 >= style.minSeverity }
    return gateFailures.filter { !showsFindings || !$0.hasPrefix("--fail-on") }.map {
      "The audit fails the gate \($0) (\(figures))."
    }
  }

  /// The rules and files that options took out of the audit, as sentences.
  var omissions: [String] {
    let notes = choice.notes(most: 5)
    var sentences: [String] = notes.isEmpty ? [] : ["Rules: \(notes.joined(separator: "; "))."]
    if let excluded = context.inputs.exclusion() { sentences.append(excluded + ".") }
    return sentences.map { visible($0) }
  }

  /// What a list of findings does not show, for formats without a verdict.
  var warnings: [String] {
    let lack =
      readiness == .incomplete
      ? "INCOMPLETE. " + (context.gap ?? "Only \(score.coverage) % of the checks could run.")
      : caveat
    let notes: [String] = [lack, noteOnExitCode].compactMap { $0.map { visible($0) } }
    return notes + omissions
  }
}

extension Inputs {
  /// How many files were excluded, with `quote` around the names of the causes; nil if none were.
  func exclusion(quote: String = "") -> String? {
    if excluded == 0 { return nil }
    let causes = "\(quote).kreadyignore\(quote) or \(quote)--exclude-path\(quote)"
    return "\(counted(excluded, "file")) excluded by \(causes)"
  }
}
