import Engine
import Inventory
import Text

/// Decides checklist items from the outcomes of rules and from evidence records. An item passes only
/// if all its rules and all the evidence that it asks for do; so does each part of an item that
/// joins others.
struct ItemJudge {
  /// A result is large and several items name it, so they share one copy.
  private final class Outcome {
    let result: RuleResult
    let status: RuleResult.Status

    init(_ result: RuleResult) { (self.result, status) = (result, result.status) }
  }

  private let outcomes: [String: Outcome]
  let records: [String: [EvidenceRecord]]
  let now: Timestamp
  let hasUnreadableFiles: Bool
  let isWhole: Bool
  let showsOnlyApplications: Bool

  init(outcomes: [RuleResult], cluster: Cluster) {
    self.outcomes = Dictionary(outcomes.map { ($0.rule.id, Outcome($0)) }) { first, _ in first }
    records = Dictionary(grouping: cluster.evidence) { $0.item.lowercased() }
    now = cluster.now
    hasUnreadableFiles = cluster.inputs.unreadable.contains {
      !cluster.inputs.leavesOut($0.location)
    }
    isWhole = cluster.isWhole
    showsOnlyApplications = cluster.showsOnlyApplications
  }

  func result(_ checklist: Checklist) -> ChecklistResult {
    ChecklistResult(checklist: checklist, items: checklist.items.map(result))
  }

  func result(_ item: ChecklistItem) -> ItemResult {
    let answers = item.parts.isEmpty ? [answer(item)] : item.parts.map(answer)
    let status =
      answers.count == 1
      ? answers[0].status
      : ItemResult.Status.worstFirst.first { status in answers.contains { $0.status == status } }
    return ItemResult(
      item: item, status: status ?? .notAssessed, reason: reason(answers, status),
      records: statements(of: item))
  }

  private func statements(of item: ChecklistItem) -> [Statement] {
    if records.isEmpty { return [] }
    let parts = item.parts.isEmpty ? [item] : item.parts
    return RecordJudge(now: now).statements(
      parts.flatMap { records[$0.id.lowercased()] ?? [] }, parts)
  }

  /// What the rules and records say about one part of an item.
  private struct Answer {
    let id: String
    var status: ItemResult.Status
    /// The reasons for the status, which several parts can share.
    var reasons: [String] = []
    /// Whether a record is missing.
    var needsRecord = false
  }

  private func answer(_ part: ChecklistItem) -> Answer {
    var decided: [Outcome] = []
    decided.reserveCapacity(part.rules.count)
    for rule in part.rules { if let outcome = outcomes[rule] { decided.append(outcome) } }
    // Recommendations can pass, but never fail an item or leave it open.
    let binding = decided.lazy.filter { $0.result.rule.severity > .info }
    if binding.contains(where: { $0.status == .failed }) {
      return Answer(id: part.id, status: .failed)
    }
    if binding.isEmpty, let first = decided.first(where: { $0.status == .failed }) {
      return Answer(
        id: part.id, status: .notAssessed,
        reasons: ["recommended, but not followed: \(first.result.rule.id)"])
    }
    var unproved: [Outcome] = []
    for id in part.proofs {
      if let own = outcomes[id], own.status != .passed { unproved.append(own) }
    }
    let applies = decided.contains { $0.status == .passed }
    let hasPassed = applies && unproved.isEmpty
    var answer = Answer(id: part.id, status: hasPassed ? .passed : .notApplicable)
    var missing: [String] = []
    if let reason = part.notYet {
      missing = [reason]
    } else if decided.count < part.rules.count {
      missing = ["rules that this audit did not run"]
    } else {
      // An item speaks of all objects, so those that passed do not answer for the others.
      for outcome in binding where outcome.status == .notAssessed || outcome.result.unassessed > 0 {
        for input in outcome.result.missing.lazy.map(\.input) where !missing.contains(input) {
          missing.append(input)
        }
      }
    }
    // If one proof passes, the item applies and needs the others too.
    let isPartlyProved = unproved.count < part.proofs.count
    if applies || showsOnlyApplications, missing.isEmpty,
      let proof = unproved.first(where: { isPartlyProved || !isKnownNotToApply($0) })
    {
      missing = ["input that proves it (see kready explain \(proof.result.rule.id))"]
    }
    // Such a file may contain what a rule would report.
    if missing.isEmpty, hasUnreadableFiles,
      decided.contains(where: { $0.result.rule.needs.contains(.manifests) })
    {
      missing = [Need.readableFiles.input]
    }
    if part.acceptsRecords {
      let stated = stated(part)
      if stated?.status == .failed { return stated ?? answer }
      answer.needsRecord = stated == nil
      if let stated, !hasPassed { answer.status = stated.status }
      answer.reasons = stated?.reasons ?? []
    }
    if !missing.isEmpty || answer.needsRecord {
      answer.status = .notAssessed
      answer.reasons = missing
    }
    return answer
  }

  /// Only an input with all objects shows that a rule about workloads applies to none of them.
  private func isKnownNotToApply(_ outcome: Outcome) -> Bool {
    isWhole && outcome.status == .notApplicable && outcome.result.rule.needs.contains(.manifests)
  }

  /// The answer of the records for a part; nil if it has no records.
  private func stated(_ part: ChecklistItem) -> Answer? {
    guard !records.isEmpty, let named = records[part.id.lowercased()], let first = named.first
    else { return nil }
    let judge = RecordJudge(now: now)
    let demand = part.evidence ?? EvidenceDemand()
    if let (problem, record) = judge.problem(named, of: demand) {
      return Answer(id: part.id, status: .failed, reasons: ["\(problem) (\(record.location))"])
    }
    if demand.parts.count > 1 {
      let oldest = named.compactMap(\.on).min().map { ", the oldest from \($0.date)" } ?? ""
      return Answer(
        id: part.id, status: .stated, reasons: ["stated in \(named.count) records\(oldest)"])
    }
    let record = named.first { judge.problem($0, demand) == nil } ?? first
    let by = record.by.map { " by \(visible($0))" } ?? ""
    let on = record.on.map { " on \($0.date)" } ?? ""
    return Answer(id: part.id, status: .stated, reasons: ["stated\(by)\(on)"])
  }

  private func reason(_ answers: [Answer], _ status: ItemResult.Status?) -> String? {
    if answers.allSatisfy({ $0.reasons.isEmpty && !$0.needsRecord }) { return nil }
    // Records support an item that passed too.
    let counted = answers.filter {
      $0.status == status || status == .passed && $0.status == .stated
    }
    var reasons: [String] = []
    for answer in counted {
      let subject =
        status == .failed && answers.count > 1 ? "the record for \(answer.id) " : ""
      for reason in answer.reasons.map({ subject + $0 }) where !reasons.contains(reason) {
        reasons.append(reason)
      }
    }
    let unstated = counted.filter(\.needsRecord).map(\.id)
    if !unstated.isEmpty {
      let names = answers.count > 1 ? " for \(unstated.joined(separator: ", "))" : ""
      reasons.append("an evidence record\(names) (see kready init evidence)")
    }
    return reasons.isEmpty ? nil : reasons.joined(separator: "; ")
  }
}

extension ItemResult.Status {
  /// In the order in which the parts of an item decide it.
  fileprivate static let worstFirst: [Self] = [
    .failed, .notAssessed, .passed, .stated, .notApplicable,
  ]
}
