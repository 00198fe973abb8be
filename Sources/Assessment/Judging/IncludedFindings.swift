import Engine
import Text

/// Which findings are part of another one, by `Causes.parts`.
struct IncludedFindings {
  private var wholes: [String: [Finding]] = [:]

  init(_ findings: [Finding]) {
    for finding in findings where Causes.parts[finding.rule.id] != nil {
      wholes[finding.subject, default: []].append(finding)
    }
  }

  /// The finding about the same subject that is at least as severe, and also points to the place of
  /// this one and to the first place that it rests on.
  func whole(of part: Finding) -> Finding? {
    for whole in wholes[part.subject] ?? []
    where whole.severity >= part.severity
      && Causes.parts[whole.rule.id]?.contains(part.rule.id) == true
    {
      var places: [String] = [whole.location.description]
      for related in whole.related { places.append(related.location.description) }
      let basis: Location = part.related.first?.location ?? part.location
      if places.contains(part.location.description), places.contains(basis.description) {
        return whole
      }
    }
    return nil
  }
}
