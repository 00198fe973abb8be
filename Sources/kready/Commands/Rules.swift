import Assessment
import Inventory
import Reports
import Rules
import Text

extension Command {
  static let rules = Command(
    name: .rules, aliases: [], synopsis: "[RULE|AREA|WORD…] [-o table|json|markdown]",
    summary: "List the rules with their severity.",
    examples: [
      ("kready rules", "list all rules"), ("kready rules etcd tls", "list the rules of two areas"),
      ("kready rules probe", "list the rules on a topic"),
      ("kready rules -o json", "print the rules with all details for programs"),
    ]
  ) { request in
    let selection = Selection(included: request.words)
    let unknown = selection.unknown(among: Catalog.rules)
    let rules =
      unknown.isEmpty ? Catalog.rules.filter(selection.contains) : Catalog.search(request.words)
    if rules.isEmpty, let (word, nearest) = unknown.first {
      throw UsageError(
        "no rule matches \(visible(word))", hint: nearest.map { "did you mean \($0)?" })
    }
    var style = Output.style(request)
    // Nothing is cut where a program reads it.
    if request.width == nil, !Console.isTerminal(.standardOutput) { style.width = 200 }
    switch request.targets.first?.format ?? "table" {
    case "table", "text": try Output.print(RuleList.table(rules, style))
    case "markdown": try Output.print(RuleList.markdown(rules))
    case "json":
      let items = try Checklists.library().itemsByRule
      try Output.print(RuleList.json(rules, items: items))
    case let other:
      throw UsageError(
        "unknown format \(visible(other)) (table, json, markdown)", other,
        among: ["table", "json", "markdown"])
    }
    return .passed
  }
}
