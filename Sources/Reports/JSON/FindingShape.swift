import Assessment
import Engine
import Inventory
import Text

/// A finding, with the cluster that it is in where there are several.
struct PlacedFinding {
  let finding: Finding
  let cluster: String?
}

extension Shape<PlacedFinding> {
  /// A problem that a rule has found at one subject.
  static let finding = Shape(
    "finding", nil,
    [
      .text(
        "id", "stable id: the same problem has the same id in every run", pattern: "^[0-9a-f]{16}$"
      ) { $0.finding.id },
      .optionalText("cluster", "one of clusters, when there are several") { $0.cluster },
      .rule { $0.finding.rule },
      .choice("severity") { $0.finding.severity },
      .flag("mitigated", "whether it is one level less severe than its rule; message says why") {
        $0.finding.rule.isMitigated
      },
      .text("area") { $0.finding.rule.area },
      .choice("state", "only open findings affect the gate") { $0.finding.state },
      .optionalObject("waiver", "why the finding was accepted", .reason) { $0.finding.waiver },
      .text("subject") { $0.finding.subject },
      .optionalObject("object", .object) { $0.finding.object },
      .optionalText("host") { $0.finding.host },
      .optionalText("owner", "who has to act, as --owners says") { $0.finding.owner },
      .object("location", .location) { $0.finding.location },
      .objects("related", .related) { $0.finding.related },
      .text("message") { $0.finding.message.withPlaceholdersAsWritten },
      .textsIfAny("details", "its faults, as a baseline compares them") { $0.finding.details },
      .text("why") { $0.finding.why },
      .text("fix") { $0.finding.fix },
      .optionalText("setting", "the line of fix that says where the installer sets the options") {
        $0.finding.advice.setting
      },
      .objects("steps", "the fix as steps for programs", .step) { $0.finding.advice.steps },
    ])
}

extension Shape<ObjectReference> {
  fileprivate static let object = Shape(
    nil, nil,
    [
      .text("apiVersion") { $0.apiVersion },
      .text("kind") { $0.kind },
      .optionalText("namespace") { $0.namespace },
      .text("name") { $0.name },
    ])
}

extension Shape<Related> {
  fileprivate static let related = Shape(
    nil, nil, [.text("message") { $0.message }, .object("location", .location) { $0.location }])
}

extension Shape<Location> {
  static let location = Shape(
    "location",
    "a position in an input file; line and column start at 1, columns count Unicode scalars",
    [
      .text("file") { $0.path.shownPath },
      .number("line", from: 1) { $0.position.line },
      .number("column", from: 1) { $0.position.column },
      .number("endColumn", "where it ends on its first line, exclusive", from: 1) {
        Place($0, Style()).end.column
      },
      .sometimes("template", "the Helm chart template that the text was rendered from") {
        $0.template.map { $0 }
      },
      .flagIfSet("generated", "whether a program writes the file") {
        $0.outermost.file.isGenerated
      },
    ])
}

extension Shape<Fix.Step> {
  fileprivate static let step = Shape(
    nil, nil,
    [
      .sometimes("set", "a flag to set to the value `to`") {
        if case .set(let name, _) = $0 { name } else { nil }
      },
      .sometimes("to", "left out where the value depends on the cluster") {
        if case .set(_, let value) = $0 { value } else { nil }
      },
      .sometimes("remove", "a flag to remove") {
        if case .remove(let name) = $0 { name } else { nil }
      },
      .sometimes("write", "a field to set to the value `as`") {
        if case .write(let path, _) = $0 { path } else { nil }
      },
      .sometimes("as", "a value in YAML") {
        if case .write(_, let value) = $0 { value } else { nil }
      },
      .sometimes("create", "an object to create") {
        if case .create(let manifest) = $0 { manifest } else { nil }
      },
      .sometimes("run", "a command to run") {
        if case .run(let command) = $0 { command } else { nil }
      },
    ])
}

extension Shape<Waiver> {
  fileprivate static let reason = Shape(
    nil, nil,
    [
      .text("reason") { $0.reason },
      .optionalText("until", "the last day on which it applies, such as 2027-03-31") {
        $0.until?.date
      },
      .optionalText("owner") { $0.owner },
      .object("location", .location) { $0.location },
    ])
}

extension Shape<WaiverUse> {
  static let waiver = Shape(
    nil, nil,
    [
      .text("rule", "as it was written") { $0.waiver.rule },
      .text("reason") { $0.waiver.reason },
      .optionalText("until") { $0.waiver.until?.date },
      .optionalNumber("daysLeft", "negative if it has expired", from: nil) { $0.daysLeft },
      .sometimes("severity", "the highest severity that it accepts") { use in
        use.waiver.severity.map { Optional($0.rawValue) }
      },
      .optionalText("owner") { $0.waiver.owner },
      .number("findings", "how many findings it accepts") { $0.findings },
      .optionalText("problem", "why it waives nothing, such as a past expiry date") {
        $0.problem
      },
      .object("location", .location) { $0.waiver.location },
    ])
}

extension Shape<(known: Int, fixed: [Baseline.Entry])> {
  static let baseline = Shape(
    nil, nil,
    [
      .number("known", "findings that were there when it was written") { $0.known },
      .objects("fixed", "entries without a finding", .entry) { $0.fixed },
    ])
}

extension Shape<Baseline.Entry> {
  fileprivate static let entry = Shape(
    nil, nil,
    [.text("id") { $0.id }, .text("rule") { $0.rule }, .text("subject") { $0.subject }])
}

extension Key {
  static func optionalObject<Value>(
    _ name: String, _ shape: Shape<Value>, _ value: @escaping @Sendable (Thing) -> Value?
  ) -> Key {
    .optionalObject(name, nil, shape, value)
  }
}
