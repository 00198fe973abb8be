import Assessment
import Engine
import Inventory
import Text

extension Shape<Audit> {
  static let report = Shape(
    nil, nil,
    [
      .constant("apiVersion", Product.reportVersion),
      .constant("kind", "Report"),
      .object("tool", .tool) { _ in },
      .text("time", "the time of the audit, as in RFC 3339") { $0.context.now.description },
      .object("cluster", .cluster) { $0.context },
      .objects(
        "clusters", "each cluster or environment, when the input describes several", .verdict
      ) { $0.others.isEmpty ? [] : [$0] + $0.others },
      .choice("verdict") { $0.readiness },
      .texts("headline", "the most severe problems") { $0.headlines.map(\.text) },
      .optionalNumber("score", "null if too little could be checked", to: 100) { $0.shownScore },
      .object("scoring", .scoring) { $0.score },
      .number(
        "coverage", "percentage of the applicable checks, by weight, that could run", to: 100
      ) { $0.score.coverage },
      .object("counts", .counts) { $0.counts },
      .object("gate", .gate) { $0 },
      .objects("areas", .area) { $0.areas },
      .objects(
        "problems", "what has to be fixed, in order of impact; only open findings",
        .problem
      ) { $0.problems },
      .objects("rules", .rule) { $0.outcomes },
      .checked, .failed,
      .object("selection", .choice) { $0.choice },
      .objects("findings", .finding) { audit in
        ([audit] + audit.others).flatMap { each in
          each.findings.map { PlacedFinding(finding: $0, cluster: each.context.environment) }
        }
      },
      .objects("waivers", "each waiver, with what became of it", .waiver) {
        $0.waiversOfAllClusters
      },
      .optionalObject("baseline", "null if the audit had none", .baseline) { audit in
        audit.fixed.map { (known: audit.count(.baseline), fixed: $0) }
      },
      .objects("nextSteps", "sorted by severity, the most severe first", .nextStep) {
        $0.nextSteps
      },
      .optionalObject("controlPlane", .controlPlane) { $0.context.controlPlane },
      .optionalObject("survival", .outlook) { $0.context.outlook },
      .objects("connections", .connection) { $0.context.connections },
      .objects("certificates", "sorted by expiry date", .certificate) { $0.context.certificates },
      .objects("checklists", .checklist) { $0.checklists },
      .objects(
        "statements", "evidence records, separate from the results of the rules", .statement
      ) { $0.statements },
      .object("inputs", .inputs) { $0.context },
    ])

  fileprivate static let verdict = Shape(
    "clusterVerdict", nil,
    [
      .optionalText("name") { $0.context.environment }, .choice("verdict") { $0.readiness },
      .flag("besideProduction", "whether it is judged less strictly than production") {
        $0.context.isBesideProduction
      },
      .optionalNumber("score", to: 100) { $0.shownScore },
      .number("coverage", to: 100) { $0.score.coverage },
      .object("counts", .counts) { $0.counts },
      .object("gate", .gate) { $0 },
      .objects("areas", .area) { $0.areas },
      .objects("problems", .problem) { $0.problems },
      .rules("passed", .passed), .rules("notAssessed", .notAssessed),
      .rules("notApplicable", .notApplicable), .checked, .failed,
      .objects("missing", "what each rule of notAssessed needs", .unchecked) { audit in
        audit.outcomes.filter { $0.status == .notAssessed }
      },
      .objects("certificates", .certificate) { $0.context.certificates },
    ])

  fileprivate static let gate = Shape(
    "gate", "what decides the exit code; of several clusters, that of the first does",
    [
      .flag("passed") { $0.exitCode == .passed },
      .texts("failed", "the flags whose condition is not met") { $0.gateFailures },
      .optionalText("failOn", "the lowest severity that fails; null for none") {
        $0.gate.failOn?.rawValue
      },
      .object("counts", "the open findings, which are those that count", .counts) { $0.openCounts },
    ])
}

extension Key<Audit> {
  /// For `kready fleet`, which takes several times as long if it reads `rules`.
  fileprivate static var checked: Key<Audit> {
    .ids("checked", "ids of the rules that were selected and had their inputs") {
      $0 != .notAssessed
    }
  }

  fileprivate static var failed: Key<Audit> {
    .ids("failed", "ids of the rules with findings, also waived or baselined ones") {
      $0 == .failed
    }
  }

  private static func ids(
    _ name: String, _ meaning: String,
    where includes: @escaping @Sendable (RuleResult.Status) -> Bool
  ) -> Key<Audit> {
    .textsIfAny(name, meaning) { audit in
      var ids: [String] = []
      // A result is costly to copy.
      for index in audit.outcomes.indices where includes(audit.outcomes[index].status) {
        ids.append(audit.outcomes[index].rule.id)
      }
      return ids
    }
  }

  /// The ids of the rules with a result; those that failed have findings.
  fileprivate static func rules(_ name: String, _ status: RuleResult.Status) -> Key {
    .texts(name, "ids of rules") { audit in
      audit.outcomes.filter { $0.status == status }.map(\.rule.id)
    }
  }
}

extension Shape<Void> {
  fileprivate static let tool = Shape(
    nil, nil,
    [.text("name") { _ in Product.name }, .text("version") { _ in Product.version }])
}

extension Shape<Audit.Context> {
  fileprivate static let cluster = Shape(
    nil, nil,
    [
      .optionalText("name") { $0.clusterName },
      .optionalText("kubernetesVersion") { $0.kubernetesVersion },
      .optionalText("installer", "the tool that installed the cluster") { $0.installer },
      .flag("whole", "whether the input contains all objects of the cluster") { $0.isWhole },
      .flag("applicationsOnly", "whether the input has only applications and no control plane") {
        $0.isOfApplications
      },
      .flagIfSet("dump", "whether the input was collected from a running cluster") { $0.isDump },
      .optionalText("gap", "why the inputs show too little for a verdict") { $0.gap },
    ])
}

extension Shape<Score> {
  fileprivate static let scoring = Shape(
    nil, nil,
    [
      .number("version") { _ in Score.version },
      .optionalNumber("average", "the score before any cap", to: 100) { $0.uncapped },
      .optionalText("cappedBy", "high, or null") { $0.cappedBy?.rawValue },
      .number("weight") { $0.weight },
    ])
}

extension Shape<[Severity: Int]> {
  static let counts = Shape(
    "counts", "findings by severity",
    Severity.allCases.map { severity in
      .number(severity.rawValue) { $0[severity, default: 0] }
    })
}

extension Shape<AreaScore> {
  fileprivate static let area = Shape(
    nil, nil,
    [
      .text("id") { $0.id },
      .text("title") { $0.title },
      .optionalNumber("score", to: 100) { $0.score },
      .number("coverage", to: 100) { $0.coverage },
      .number("passed", "number of rules") { $0.passed },
      .number("failed") { $0.failed },
      .number("notAssessed") { $0.notAssessed },
      .number("notApplicable") { $0.notApplicable },
      .object("counts", .counts) { $0.counts },
    ])
}

extension Shape<Problem> {
  fileprivate static let problem = Shape(
    nil, nil,
    [
      .rule { $0.rule },
      .text("problem") { $0.rule.problem },
      .choice("severity") { $0.severity },
      .number("findings", from: 1) { $0.findings.count },
      .texts("hosts") { $0.hosts },
      .texts("causes", "failed rules that this problem explains") { $0.effects.map(\.id) },
    ])
}

extension Shape<NextStep> {
  fileprivate static let nextStep = Shape(
    nil, nil,
    [
      .rule { $0.rule },
      .choice("severity") { $0.rule.severity },
      .number("findings", from: 1) { $0.findings },
      .number("gain", "points that this step alone adds, before any cap", from: nil) { $0.gain },
      .number("scoreAfter", to: 100) { $0.scoreAfter },
    ])
}

extension Key {
  /// The id of a rule.
  static func rule(
    _ name: String = "rule", _ value: @escaping @Sendable (Thing) -> Rule
  ) -> Key {
    .text(name, pattern: "^[a-z]+(-[a-z]+)*/[a-z0-9]+(-[a-z0-9]+)*$") { value($0).id }
  }

  static func objects<Value>(
    _ name: String, _ shape: Shape<Value>, _ values: @escaping @Sendable (Thing) -> [Value]
  ) -> Key {
    .objects(name, nil, shape, values)
  }

  static func object<Value>(
    _ name: String, _ shape: Shape<Value>, _ value: @escaping @Sendable (Thing) -> Value
  ) -> Key {
    .object(name, nil, shape, value)
  }
}
