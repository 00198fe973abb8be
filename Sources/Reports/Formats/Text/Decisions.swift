import Assessment
import Engine
import Text

/// What people have decided about findings: waivers and the baseline.
extension Paper {
  /// The lines of the first screen.
  func decisions(_ audit: Audit) -> [(name: String, text: String)] {
    var rows: [(String, String)] = []
    let notes = audit.choice.notes(most: 3)
    if !notes.isEmpty { rows.append(("Rules", notes.joined(separator: "; "))) }
    if let fixed = audit.fixed {
      let gone = fixed.isEmpty ? "" : "; \(fixed.count) no longer reported"
      rows.append(("Baseline", "\(counted(audit.count(.baseline), "known finding"))\(gone)"))
    }
    let waived = audit.count(.waived)
    if waived > 0 {
      let next = audit.waivers.filter { $0.findings > 0 && $0.daysLeft != nil }
        .min { ($0.daysLeft ?? 0) < ($1.daysLeft ?? 0) }
      let end = next.map { "; \($0.waiver.rule) ends in \(counted($0.daysLeft ?? 0, "day"))" }
      rows.append(("Waived", counted(waived, "finding") + (end ?? "")))
    }
    let faulty = audit.waiversOfAllClusters.filter { $0.fault != nil }
    if let first = faulty.first {
      let more = othersNote(of: faulty.count)
      rows.append(
        (
          "Waivers",
          "\(first.waiver.location) \(first.waiver.rule): \(first.fault ?? "accepts nothing")\(more)"
        ))
    }
    return rows
  }

  /// Which rules did not run, or with another severity.
  mutating func choice(_ choice: RuleChoice) {
    let notes = choice.notes()
    if notes.isEmpty { return }
    line(ink(" RULES", .bold))
    for note in notes { paragraph(note, indent: 5, lead: "   ") }
    line()
  }

  /// All waivers, with what became of them.
  mutating func waivers(_ waivers: [WaiverUse]) {
    if waivers.isEmpty { return }
    line(ink(" WAIVERS (\(waivers.count))", .bold))
    for use in waivers {
      let waiver = use.waiver
      let end = waiver.until.map { " until \($0.date)" } ?? ""
      let owner = waiver.owner.map { " (\($0))" } ?? ""
      line("   " + ink(visible(waiver.location.description), .cyan) + "  " + visible(waiver.rule))
      paragraph(
        visible(use.fault ?? "\(counted(use.findings, "finding")) accepted\(end)\(owner)")
          + (waiver.reason.isEmpty ? "" : visible(": \(waiver.reason)")), indent: 7)
    }
    line()
  }
}

extension Audit {
  /// Each waiver with the findings that it accepts here, or else in another cluster: staging may need
  /// what production does not.
  var waiversOfAllClusters: [WaiverUse] {
    var used: [Location: WaiverUse] = [:]
    for use in others.reversed().flatMap(\.waivers) where use.findings > 0 {
      used[use.waiver.location] = use
    }
    return waivers.map { $0.findings > 0 ? $0 : used[$0.waiver.location] ?? $0 }
  }

  /// `payments 12, shop 3 and 2 more, no owner 7`; empty if no finding has an owner.
  var owners: String {
    let open = findings.filter { $0.state == .open }
    if !open.contains(where: { $0.owner != nil }) { return "" }
    let groups = Grouping.owner.groups(open)
    let words = groups.map { "\($0.name) \($0.findings.count)" }
    return words.shortList(4)
  }
}

extension WaiverUse {
  /// Why the waiver should be changed or removed.
  var fault: String? {
    problem ?? (findings == 0 ? "no finding matches; remove it unless another audit needs it" : nil)
  }
}

extension Finding {
  /// ` (waived until 2027-03-31)`, ` (known)`, and nothing for what is open.
  var stateNote: String {
    switch state {
    case .open: ""
    case .waived: waiver?.until.map { " (waived until \($0.date))" } ?? " (waived)"
    case .baseline: " (known)"
    }
  }
}
