import Engine
import Inventory

/// What changed between two audits of a cluster.
public final class Comparison: Sendable {
  /// A finding that only one of the audits could make, since the other could not run its check or
  /// has a worse finding in its place.
  public struct Incomparable: Sendable {
    public let finding: Finding
    /// Whether the old audit made it.
    public let isOld: Bool
  }

  public let old: Audit
  public let new: Audit
  /// Open findings that were not there.
  public let appeared: [Finding]
  /// Findings that are gone, although their check still runs.
  public let fixed: [Finding]
  public let incomparable: [Incomparable]
  /// How many findings are in both.
  public let same: Int
  /// How many findings are waived that were open or absent before.
  public let newlyWaived: Int
  /// The other clusters with new findings that fail the gate, if the reported cluster has none.
  public let failingOthers: [String]
  private let gate: Gate

  /// `gate` is for what is new.
  public init(from old: Audit, to new: Audit, gate: Gate) {
    self.gate = gate
    self.old = old
    self.new = new
    let baseline = Baseline(of: [old] + old.others).following(
      ([new] + new.others).compactMap(\.context.environment))
    let now = ([new] + new.others).map { $0.marked(by: baseline) }
    let open = Self.once(now.map { $0.findings.filter { $0.state == .open } })
    // An entry without a cluster is missed in each of several.
    var gone = Set(now.flatMap { $0.fixed ?? [] }.map(\.id))
    gone.subtract(now.flatMap(\.findings).map(\.id))
    let missed = Self.once(([old] + old.others).map { $0.findings.filter { gone.contains($0.id) } })
    // In a repository, a rule has nothing to judge until the first object of its kind is added.
    // A dump may leave out a whole kind, unless one of its clusters had it.
    let outcomes: [RuleResult] = ([old] + old.others).flatMap(\.outcomes)
    let asked = Set(
      outcomes.filter { !new.context.isDump || $0.status != .notAssessed }.map(\.rule.id))
    func isNew(_ finding: Finding, _ before: Checks) -> Bool {
      before.ran(finding.rule) || finding.object != nil && asked.contains(finding.rule.id)
    }
    // Where less was read, only what is still seen can be fixed.
    let readLess = new.readLess(than: old)
    let seen = Set(now.flatMap(\.findings).map(\.subject))
    let hidden = HiddenFindings(by: now.flatMap(\.findings))
    func isFixed(_ finding: Finding, _ after: Checks) -> Bool {
      // One cluster without a name may be any of the former ones.
      if !old.others.isEmpty, new.context.environment == nil { return false }
      if hidden.contains(finding.rule.id, of: finding.subject) { return false }
      return readLess
        ? after.judged.contains(finding.rule.id) && seen.contains(finding.subject)
        : after.ran(finding.rule)
    }
    let added: [[Finding]] = now.map { cluster in
      let before = Checks(of: cluster, in: old)
      return cluster.findings.filter { $0.state == .open && isNew($0, before) }
    }
    let addedIDs = Set(added.flatMap { $0.map(\.id) })
    for cluster in [old] + old.others {
      let after = Checks(of: cluster, in: new)
      for finding in cluster.findings where gone.contains(finding.id) && !isFixed(finding, after) {
        gone.remove(finding.id)
      }
    }
    appeared = Self.once(added)
    fixed = missed.filter { gone.contains($0.id) }
    incomparable =
      open.filter { !addedIDs.contains($0.id) }.map { Incomparable(finding: $0, isOld: false) }
      + missed.filter { !gone.contains($0.id) }.map { Incomparable(finding: $0, isOld: true) }
    same = now.reduce(0) { $0 + $1.count(.baseline) }
    newlyWaived = new.waivedIDs.subtracting(old.waivedIDs).count
    var failing: [String] = []
    for (index, audit) in now.enumerated() {
      var counts: [Severity: Int] = [:]
      for finding in added[index] {
        counts[finding.severity, default: 0] += 1
      }
      if gate.failures(score: new.shownScore, coverage: new.score.coverage, counts: counts).isEmpty
      {
        continue
      }
      if index == 0 { break }
      failing.append(audit.context.environment ?? "")
    }
    failingOthers = failing
  }

  /// The findings of several clusters, without what an earlier one has from the same place and
  /// with the same severity.
  private static func once(_ clusters: [[Finding]]) -> [Finding] {
    var seen: [Severity: Set<Finding.Origin>] = [:]
    return clusters.flatMap { findings in
      let new = findings.filter { seen[$0.severity]?.contains($0.origin) != true }
      for finding in new { seen[finding.severity, default: []].insert(finding.origin) }
      return new
    }
  }

  /// The conditions that the new findings, the new score and the new coverage do not meet.
  public var gateFailures: [String] {
    var counts: [Severity: Int] = [:]
    for finding in appeared { counts[finding.severity, default: 0] += 1 }
    return gate.failures(score: new.shownScore, coverage: new.score.coverage, counts: counts)
  }
}

extension Audit {
  fileprivate var waivedIDs: Set<String> {
    let all: [Finding] = ([self] + others).flatMap(\.findings)
    return Set(all.filter { $0.state == .waived }.map(\.id))
  }

  /// How many kustomizations cannot be built, in all clusters.
  private var unbuilt: Int {
    ([self] + others).flatMap(\.findings).count {
      $0.rule.id.hasPrefix("input/buildable-") || $0.rule.id == "input/deployable-paths"
    }
  }

  /// Whether files or hosts that the old audit read may be unread in this one.
  fileprivate func readLess(than old: Audit) -> Bool {
    let (now, then) = (context.inputs, old.context.inputs)
    if now.unreadable.count > then.unreadable.count { return true }
    if now.templates.count > then.templates.count || now.excluded > then.excluded { return true }
    if now.deployment.missing.count > then.deployment.missing.count { return true }
    if unbuilt > old.unbuilt { return true }
    if old.context.hosts.isEmpty { return false }
    return now.files < then.files || !Set(old.context.hosts).isSubset(of: context.hosts)
  }
}

/// Which rules could judge anything in an audit.
private struct Checks {
  private let ran: Set<String>
  /// Those that had subjects.
  let judged: Set<String>

  /// Those of the cluster with the same name in another report, or else of its first cluster.
  init(of cluster: Audit, in report: Audit) {
    let audit =
      report.others.first { $0.context.environment == cluster.context.environment } ?? report
    judged = Set(audit.outcomes.filter { $0.passed > 0 || $0.failed > 0 }.map(\.rule.id))
    ran = Set(audit.outcomes.filter { $0.status != .notAssessed }.map(\.rule.id))
  }

  func ran(_ rule: Rule) -> Bool { ran.contains(rule.id) }
}
