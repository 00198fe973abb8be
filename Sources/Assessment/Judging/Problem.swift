public import Engine
import Text

/// One thing to fix: the findings of one rule, with what they cause.
public struct Problem: Sendable {
  public let rule: Rule
  /// In the order of the report, at least one.
  public let findings: [Finding]
  /// Failed rules that this one explains.
  public let effects: [Rule]

  public var severity: Severity { rule.severity }
  /// The hosts on which it stands.
  public var hosts: [String] {
    var hosts: [String] = []
    for finding in findings {
      if let host = finding.host, !hosts.contains(host) { hosts.append(host) }
    }
    return hosts
  }

  /// The problems behind the findings, in the order in which they hurt.
  public static func list(_ findings: [Finding]) -> [Problem] {
    var order: [Rule] = []
    var groups: [String: [Finding]] = [:]
    for finding in findings {
      if groups[finding.rule.group] == nil { order.append(finding.rule) }
      groups[finding.rule.group, default: []].append(finding)
    }
    let failed = Set(groups.keys)
    var effects: [String: [Rule]] = [:]
    var roots: [Rule] = []
    for rule in order {
      let root = Causes.root(of: rule.id, among: failed)
      // Nothing hides behind what is less severe.
      let isHidden = order.contains { $0.group == root && $0.severity >= rule.severity }
      if root == rule.id || !isHidden {
        roots.append(rule)
      } else {
        effects[root, default: []].append(rule)
      }
    }
    let ranks = roots.map(rank)
    let ranked = roots.enumerated().sorted { a, b in
      if a.element.severity != b.element.severity {
        return a.element.severity > b.element.severity
      }
      return ranks[a.offset] == ranks[b.offset]
        ? a.offset < b.offset : ranks[a.offset] < ranks[b.offset]
    }
    return ranked.map { _, rule in
      Problem(rule: rule, findings: groups[rule.group] ?? [], effects: effects[rule.group] ?? [])
    }
  }

  /// The place of a rule among those of its severity; lower ones come first.
  private static func rank(of rule: Rule) -> (Urgency, Int) {
    // Other rules miss the object that a lost `---` swallows.
    if rule.id == "input/separated-documents" { return (rule.urgency, -1) }
    // The outage of a cache or a side job comes after the risks of the main workloads.
    let isMinor = rule.isMitigated && rule.severity == .medium && rule.urgency == .fragile
    return (rule.urgency, isMinor ? 1 : 0)
  }
}
