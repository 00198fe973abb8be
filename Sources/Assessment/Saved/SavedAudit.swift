public import Engine
import Inventory
import Text
public import YAML

/// Makes an audit again of what `-o json` wrote of it, so that every format can be written later.
public struct SavedReport {
  private let node: Node?
  private let rules: [String: Rule]
  private let known: [String: Checklist]

  /// `rules` and `checklists` are those of which more is known than reports keep.
  public init(_ node: Node, rules: [Rule], checklists: [Checklist] = []) {
    self.node = node
    known = Dictionary(checklists.map { ($0.name, $0) }) { first, _ in first }
    let current = Dictionary(rules.map { ($0.id, $0) }) { first, _ in first }
    var reasons: [String: String] = [:]
    for finding in node["findings"].items {
      if let id = finding["rule"]?.text, reasons[id] == nil { reasons[id] = finding["why"]?.text }
    }
    var rules: [String: Rule] = [:]
    // Texts and severities are those of that day.
    for saved in node["rules"].items {
      guard let id = saved["id"]?.text else { continue }
      rules[id] = Rule(saved: saved, why: reasons[id], like: current[id])
    }
    self.rules = rules
  }

  /// nil if it is no report.
  public var audit: Audit? {
    guard node["kind"]?.text == "Report", let now = node.time("time") else { return nil }
    let findings = self.findings
    let names = node["clusters"].items.map { $0["name"]?.text }
    let name = names.first.flatMap { $0 }
    let cluster = node["cluster"]
    var context = Audit.Context(now: now, inputs: Inputs(saved: node["inputs"]))
    context.clusterName = cluster["name"]?.text
    context.environment = name
    context.root = node["inputs"]["root"]?.text
    context.kubernetesVersion = cluster["kubernetesVersion"]?.text
    context.installer = cluster["installer"]?.text
    context.isWhole = cluster["whole"]?.bool ?? false
    context.isOfApplications = cluster["applicationsOnly"]?.bool ?? false
    context.isDump = cluster["dump"]?.bool ?? false
    context.gap = cluster["gap"]?.text
    context.hosts = node["inputs"]["hosts"].texts
    if let plane = node["controlPlane"], !plane.isNull {
      context.controlPlane = ControlPlane(saved: plane)
    }
    context.outlook = Outlook(saved: node["survival"])
    context.connections = node["connections"].items.compactMap { Connection(saved: $0) }
    context.certificates = node["certificates"].items.compactMap { CertificateRow(saved: $0) }
    var gate = Gate()
    gate.failOn = node["gate"].word("failOn")
    let statements = node["statements"].items.compactMap { Statement(saved: $0) }
    var audit = Audit(
      context: context, gate: gate,
      areas: node["areas"].items.map { ($0["id"]?.text ?? "", $0["title"]?.text ?? "") },
      outcomes: node["rules"].items.compactMap(outcome),
      findings: findings.filter { names.isEmpty || $0.cluster == name }.map(\.finding),
      checklists: node["checklists"].items.map { checklist($0, statements) },
      statements: statements)
    audit.restore(node)
    audit.choice = RuleChoice(saved: node["selection"])
    audit.waivers = node["waivers"].items.compactMap { WaiverUse(saved: $0) }
    if let baseline = node["baseline"], !baseline.isNull {
      audit.fixed = baseline["fixed"].items.compactMap { Baseline.Entry(saved: $0) }
    }
    audit.others = node["clusters"].items.dropFirst().map { saved in
      var context = Audit.Context(now: now, inputs: Inputs())
      context.environment = saved["name"]?.text
      context.isBesideProduction = saved["besideProduction"]?.bool ?? false
      context.certificates = saved["certificates"].items.compactMap { CertificateRow(saved: $0) }
      let own = findings.filter { $0.cluster == context.environment }.map(\.finding)
      var other = Audit(
        context: context, gate: gate, areas: [], outcomes: outcomes(of: saved, own), findings: own,
        checklists: [])
      other.areas = saved["areas"].items.map { AreaScore(saved: $0, worst: nil) }
      other.restore(saved)
      return other
    }
    return audit
  }

  /// The outcomes of one of several clusters, of which reports keep the status and the missing inputs.
  private func outcomes(of cluster: Node, _ findings: [Finding]) -> [RuleResult] {
    let failed = Dictionary(grouping: findings, by: \.rule.id)
    let passed = Set(cluster["passed"].texts)
    var missing: [String: [String]] = [:]
    for id in cluster["notAssessed"].texts {
      missing[id] = ["inputs that this older report does not name"]
    }
    for each in cluster["missing"].items {
      missing[each["rule"]?.text ?? ""] = each["inputs"].texts
    }
    return node["rules"].items.compactMap { saved in
      guard let rule = rules[saved["id"]?.text ?? ""] else { return nil }
      return RuleResult(
        rule: rule, passed: passed.contains(rule.id) ? 1 : 0,
        failed: failed[rule.id]?.count ?? 0,
        mitigated: failed[rule.id]?.count(where: \.rule.isMitigated) ?? 0,
        missing: missing[rule.id, default: []].map(Need.init(input:)))
    }
  }

  private func outcome(_ saved: Node) -> RuleResult? {
    guard let rule = rules[saved["id"]?.text ?? ""] else { return nil }
    let subjects = saved["subjects"]
    return RuleResult(
      rule: rule, passed: subjects["passed"].amount() ?? 0,
      failed: subjects["failed"].amount() ?? 0,
      mitigated: subjects["mitigated"].amount() ?? 0,
      unassessed: subjects["notAssessed"].amount() ?? 0,
      missing: saved["missing"].texts.map(Need.init(input:)),
      reason: saved["reason"]?.text, items: saved["items"].texts)
  }

  private var findings: [(finding: Finding, cluster: String?)] {
    node["findings"].items.compactMap { saved in
      guard let rule = rules[saved["rule"]?.text ?? ""], let id = saved["id"]?.text,
        let location = Location(saved: saved["location"])
      else { return nil }
      let finding = Finding(
        id: id, rule: saved["mitigated"]?.bool == true ? rule.mitigated : rule,
        state: Optional(saved).word("state") ?? .open,
        waiver: saved["waiver"].flatMap { Waiver(saved: $0, of: rule.id) },
        subject: saved["subject"]?.text ?? "",
        object: saved["object"].flatMap { ObjectReference(saved: $0) },
        host: saved["host"]?.text, owner: saved["owner"]?.text, location: location,
        related: saved["related"].items.compactMap { each in
          Location(saved: each["location"]).map { Related(each["message"]?.text ?? "", at: $0) }
        },
        message: saved["message"]?.text ?? "",
        advice: Advice(
          saved: saved["fix"]?.text ?? "", setting: saved["setting"]?.text,
          steps: saved["steps"].items.compactMap { Fix.Step(saved: $0) }),
        details: saved["details"].texts)
      return (finding, saved["cluster"]?.text)
    }
  }

  private func checklist(_ saved: Node, _ statements: [Statement]) -> ChecklistResult {
    let name = saved["name"]?.text ?? ""
    let nowhere = SourceFile(path: "", bytes: []).location()
    let builtIn = Dictionary((known[name]?.items ?? []).map { ($0.id, $0) }) { first, _ in first }
    let results = saved["items"].items.map { each in
      let id = each["id"]?.text ?? ""
      var item =
        builtIn[id] ?? ChecklistItem(id: id, says: each["says"]?.text ?? "", location: nowhere)
      item.rules = each["rules"].texts
      let ids = Set([item.id] + item.parts.map(\.id)).map { $0.lowercased() }
      return ItemResult(
        item: item, status: Optional(each).word("status") ?? .notAssessed,
        reason: each["reason"]?.text,
        records: statements.filter { ids.contains($0.record.item.lowercased()) })
    }
    return ChecklistResult(
      checklist: Checklist(
        name: name, title: saved["title"]?.text ?? "", items: results.map(\.item)),
      items: results)
  }
}
