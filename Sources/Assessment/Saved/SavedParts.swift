import Engine
import Inventory
import Kubernetes
import Text
import YAML

extension Audit {
  /// Takes the results as they were computed that day, perhaps by another version.
  mutating func restore(_ saved: Node?) {
    readiness = saved.word("verdict") ?? readiness
    let scoring = saved["scoring"]
    score = Score(
      uncapped: scoring["average"].amount(upTo: 100) ?? saved["score"].amount(upTo: 100),
      cappedBy: scoring.word("cappedBy"), weight: scoring["weight"].amount() ?? 0,
      coverage: saved["coverage"].amount(upTo: 100) ?? 0)
    if let counts = saved["counts"] { self.counts = [Severity: Int](saved: counts) }
    if let gate = saved["gate"] { gateFailures = gate["failed"].texts }
    areas = areas.map { area in
      let own = saved["areas"].items.first { $0["id"]?.text == area.id }
      return own.map { AreaScore(saved: $0, worst: area.worst) } ?? area
    }
    if let steps = saved["nextSteps"] {
      let rules = Dictionary(outcomes.map { ($0.rule.id, $0.worst) }) { first, _ in first }
      savedSteps = steps.items.compactMap { step in
        rules[step["rule"]?.text ?? ""].map {
          NextStep(
            rule: $0, findings: step["findings"].amount() ?? 0,
            gain: step["gain"].amount(upTo: 100) ?? 0,
            scoreAfter: step["scoreAfter"].amount(upTo: 100) ?? 0)
        }
      }
    }
  }
}

extension [Severity: Int] {
  init(saved node: Node?) {
    self = [:]
    for severity in Severity.allCases { self[severity] = node[severity.rawValue].amount() }
  }
}

extension Rule {
  /// A rule that judges nothing, as a report described it; `current` has what reports leave out.
  convenience init(saved node: Node, why: String?, like current: Rule?) {
    self.init(
      node["id"]?.text ?? "", title: node["title"]?.text ?? "",
      problem: node["problem"]?.text ?? "", severity: Optional(node).word("severity") ?? .info,
      urgency: current?.urgency, why: why ?? current?.why ?? "", fix: current?.fix ?? "",
      aliases: current?.aliases ?? [], traits: current?.traits ?? [],
      examples: "", judging: { (_: Cluster) -> [Object] in [] }, { _, _ in .passes })
  }
}

extension RuleChoice {
  init(saved node: Node?) {
    self.init()
    run = node["run"].amount() ?? 0
    all = max(run, node["all"].amount() ?? 0)
    changes = node["changes"].items.compactMap { saved in
      guard let rule = saved["rule"]?.text else { return nil }
      return RuleChange(
        rule: rule, usual: Optional(saved).word("usual") ?? .info,
        severity: Optional(saved).word("severity"))
    }
  }
}

extension Waiver {
  convenience init?(saved node: Node, of rule: String) {
    guard let location = Location(saved: node["location"]) else { return nil }
    self.init(
      rule: rule, reason: node["reason"]?.text ?? "", until: Optional(node).time("until"),
      owner: node["owner"]?.text, location: location, severity: Optional(node).word("severity"))
  }
}

extension WaiverUse {
  init?(saved node: Node) {
    guard let waiver = Waiver(saved: node, of: node["rule"]?.text ?? "") else { return nil }
    self.init(
      waiver: waiver, problem: node["problem"]?.text, findings: node["findings"].amount() ?? 0,
      daysLeft: node["daysLeft"]?.int)
  }
}

extension Statement {
  init?(saved node: Node) {
    guard let record = EvidenceRecord(saved: node) else { return nil }
    let isValid = node["holds"]?.bool == true
    self.init(
      record: record, item: nil,
      problem: isValid ? nil : node["reason"]?.text ?? "is not valid",
      daysLeft: node["daysLeft"]?.int)
  }
}

extension ObjectReference {
  init?(saved node: Node) {
    guard let kind = node["kind"]?.text else { return nil }
    self.init(
      apiVersion: node["apiVersion"]?.text ?? "", kind: kind, namespace: node["namespace"]?.text,
      name: node["name"]?.text ?? "")
  }
}

extension Fix.Step {
  init?(saved node: Node) {
    if let name = node["set"]?.text {
      self = .set(name, to: node["to"]?.text)
    } else if let name = node["remove"]?.text {
      self = .remove(name)
    } else if let path = node["write"]?.text {
      self = .write(path, as: node["as"]?.text ?? "")
    } else if let manifest = node["create"]?.text {
      self = .create(manifest)
    } else if let command = node["run"]?.text {
      self = .run(command)
    } else {
      return nil
    }
  }
}

extension Baseline.Entry {
  init?(saved node: Node) {
    guard let id = node["id"]?.text else { return nil }
    self.init(
      id: id, rule: node["rule"]?.text ?? "", cluster: nil, subject: node["subject"]?.text ?? "",
      message: nil)
  }
}
