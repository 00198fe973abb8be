import Assessment
import Engine
import Inventory
import Text

extension Shape<RuleResult> {
  static let rule = Shape(
    nil, nil,
    [
      .rule("id") { $0.rule },
      .text("title", "the required state") { $0.rule.title },
      .text("problem", "the problem if the rule fails") { $0.rule.problem },
      .choice("severity") { $0.rule.severity },
      .text("area") { $0.rule.area },
      .choice("status") { $0.status },
      .texts("items", "the ids of the checklist items that the rule decides") { $0.items },
      .object("subjects", .subjects) { $0 },
      .texts("missing", "the missing inputs") { $0.missing.map(\.input) },
      .objects(
        "missingInputs", "the missing inputs, each with a command that prints it, if there is one",
        .need
      ) { $0.missing },
      .optionalText("reason", "why the rule is not applicable, if this is not obvious") {
        $0.reason
      },
    ])

  static let unchecked = Shape(
    nil, nil, [.rule { $0.rule }, .texts("inputs") { $0.missing.map(\.input) }])

  private static let subjects = Shape(
    nil, nil,
    [
      .number("passed") { $0.passed }, .number("failed") { $0.failed },
      .number("mitigated", "those of failed that are one level less severe") { $0.mitigated },
      .number("notAssessed") { $0.unassessed },
    ])
}

extension Shape<RuleChoice> {
  static let choice = Shape(
    nil, "which rules ran: others are not in the report",
    [
      .number("run") { $0.run },
      .number("all", "the number of rules in the catalog") { $0.all },
      .objects("changes", "rules with another severity, or switched off", .change) { $0.changes },
    ])
}

extension Shape<RuleChange> {
  fileprivate static let change = Shape(
    nil, nil,
    [
      .text("rule") { $0.rule },
      .choice("usual", "the severity in the catalog") { $0.usual },
      .optionalText("severity", "null if the rule is off") { $0.severity?.rawValue },
    ])
}

extension Shape<Need> {
  fileprivate static let need = Shape(
    nil, nil, [.text("input") { $0.input }, .optionalText("command") { $0.command }])
}

extension Shape<ChecklistResult> {
  static let checklist = Shape(
    nil, nil,
    [
      .text("name") { $0.checklist.name },
      .text("title") { $0.checklist.title },
      .objects("items", .item) { $0.items },
    ])
}

extension Shape<ItemResult> {
  fileprivate static let item = Shape(
    nil, nil,
    [
      .text("id") { $0.item.id },
      .text("says") { $0.item.says },
      .choice("status") { $0.status },
      .optionalText("reason") { $0.reason },
      .texts("rules") { $0.item.rules },
    ])
}

extension Shape<Statement> {
  static let statement = Shape(
    "statement", "a record of an Evidence document; kready does not verify its statement",
    [
      .text("item", "the id of the checklist item") { $0.record.item },
      .optionalText("part") { $0.record.part },
      .text("title") { $0.record.title },
      .optionalText("by") { $0.record.by },
      .optionalText("on", "a date such as 2026-11-20") { $0.record.on?.date },
      .optionalText("until") { $0.record.until?.date },
      .optionalText("file") { $0.record.file },
      .flag("holds", "whether the record is valid") { $0.holds },
      .optionalText("reason", "why it is not valid") { $0.problem },
      .optionalNumber(
        "daysLeft", "days until it must be renewed; negative if it has expired", from: nil
      ) { $0.daysLeft },
      .object("location", .location) { $0.record.location },
    ])
}
