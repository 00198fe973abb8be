public import Engine
import Flags
public import Inventory
import Kubernetes
import Text
import YAML

/// The options of an audit.
public struct AuditOptions: Sendable {
  public var clusterName: String?
  /// The folder that was named, if it was one: ids of findings do not depend on how it was typed.
  public var root: String?
  /// The name of this cluster, when the inputs describe several.
  public var environment: String?
  /// Whether it is for staging or development, and another cluster of the report decides the verdict.
  public var isBesideProduction = false
  /// What the audits of the clusters that decide have found.
  public var reported = ReportedFindings()
  public var selection = Selection()
  /// The rules with another severity, and those that are switched off.
  public var changes: [RuleChange] = []
  public var gate = Gate()
  /// The checklists to report. They do not limit which rules run; `onlyRules` does.
  public var checklists: [Checklist] = []
  /// If not nil, only these rules run, and only if the selection contains them.
  public var onlyRules: Set<String>?
  /// The ids of the checklist items that each rule decides.
  public var itemsByRule: [String: [String]] = [:]
  /// The checklist items that evidence records can refer to.
  public var knownItems: [ChecklistItem] = []
  /// The waivers of named files, and those in comments.
  public var waivers: [Waiver] = []
  /// Whether annotations of objects can waive findings.
  public var readsAnnotations = true
  /// Where to learn who has to act.
  public var owners: Owners?

  public init() {}
}

/// Runs rules over a cluster.
public enum Auditor {
  /// Runs all rules of the areas.
  public static func audit(
    _ cluster: Cluster, in areas: [any Area.Type], _ options: AuditOptions
  ) -> Audit {
    audit(
      cluster, rules: areas.flatMap { $0.rules }, areas: areas.map { ($0.id, $0.title) }, options)
  }

  public static func audit(
    _ cluster: Cluster, rules: [Rule], areas: [(id: String, title: String)],
    _ options: AuditOptions
  ) -> Audit {
    let (chosen, choice) = options.chosen(of: rules)
    var outcomes = chosen.judge(cluster)
    // Most rules have only numbers to report.
    let places = outcomes.indices.filter { !outcomes[$0].judgements.isEmpty }
    let results = places.map { outcomes[$0] }
    let copies = Copies(in: cluster)
    let annotations = options.readsAnnotations ? InlineWaivers.annotations(in: cluster) : []
    let waivers = options.waivers + annotations
    let mitigations = Mitigations(cluster, options)
    let book = WaiverBook(
      waivers, rules: waivers.isEmpty ? [] : rated(rules, as: chosen), chosen: chosen,
      now: cluster.now, mitigations: mitigations)
    let owners = OwnerFinder(options.owners, in: cluster)
    let leads = Leads(results, book)
    let inherited = InheritedSettings(cluster)
    let judged = each(results, of: cluster) { result in
      let inScope = copies.removed(from: inherited.removed(from: result.judgements))
        .filter {
          !cluster.inputs.leavesOut($0.location) && !mitigations.isUpToProvider($0, of: result.rule)
        }
      let own = inScope.filter {
        !options.isBesideProduction || !options.reported.has($0, of: result.rule, in: cluster)
      }
      let judgements = leads.removed(from: own, of: result.rule, mitigations)
      var outcome = result
      outcome.keep(judgements)
      // With no subjects but those that production reports, a rule has nothing to judge here.
      let onlyRepeats = outcome.passed == 0 && judgements.count == own.count
      let covered: Int = onlyRepeats ? 0 : inScope.count { $0.failure != nil }
      // A rule without findings does not pass if other findings cover its failures.
      if outcome.failed == 0, covered > 0 || inScope.contains(where: \.verdict.isReportedElsewhere)
      {
        outcome.withholdPass(coveredFailures: covered)
      }
      outcome.mitigated = judgements.count { mitigations.reason(for: $0, of: result.rule) != nil }
      return (
        outcome: outcome,
        findings: Self.findings(
          result.rule, judgements, cluster, book, owners, mitigations, leads, below: options.root)
      )
    }
    for index in places.indices { outcomes[places[index]] = judged[index].outcome }
    for index in chosen.indices {
      outcomes[index].items = options.itemsByRule[chosen[index].id] ?? []
    }
    let findings = worstFirst(judged.flatMap(\.findings))
    var audit = Audit(
      context: context(cluster, options), gate: options.gate, areas: areas, outcomes: outcomes,
      findings: findings,
      checklists: options.checklists.isEmpty
        ? [] : options.checklists.map(ItemJudge(outcomes: outcomes, cluster: cluster).result),
      statements: cluster.evidence.isEmpty
        ? []
        : RecordJudge(now: cluster.now).statements(
          cluster.evidence, options.knownItems + options.checklists.flatMap(\.items)))
    audit.waivers = book.uses(by: findings, of: outcomes)
    audit.choice = choice
    return audit
  }

  /// All rules, each with the severity that it has among the chosen ones.
  private static func rated(_ rules: [Rule], as chosen: [Rule]) -> [Rule] {
    let byID = Dictionary(chosen.map { ($0.id, $0) }) { first, _ in first }
    return rules.map { byID[$0.id] ?? $0 }
  }

  private static func each<Item: Sendable, Value: Sendable>(
    _ items: [Item], of cluster: Cluster, _ body: @Sendable (Item) -> Value
  ) -> [Value] {
    if !cluster.isLarge { return items.map(body) }
    return concurrently(items.count) { body(items[$0]) }
  }

  private static func findings(
    _ rule: Rule, _ judgements: [Judgement], _ cluster: Cluster, _ book: WaiverBook,
    _ owners: OwnerFinder, _ mitigations: Mitigations, _ leads: Leads, below root: String?
  ) -> [Finding] {
    guard judgements.contains(where: { $0.failure != nil }) else { return [] }
    var inTemplates: Set<String> = []
    let failed = inOrder(
      judgements.filter { judgement in
        guard let failure = judgement.failure else { return false }
        // The charts of an ApplicationSet share the values in its template.
        return judgement.object?.kind != "ApplicationSet"
          || inTemplates.insert("\(judgement.subject) \(judgement.location) \(failure.message)")
            .inserted
      })
    let ids = Once<[String]>()
    func isForDevelopment(_ judgement: Judgement) -> Bool {
      judgement.object.map(cluster.isForDevelopment) == true
    }
    // Where go-live is at stake, production is named before its copies for developers.
    let isCopy = failed.map {
      rule.severity >= .high && (isForDevelopment($0) || $0.object?.isInTestNamespace == true)
    }
    let reasons = failed.map { mitigations.reason(for: $0, of: rule) }
    let lower = rule.mitigated
    let waivers = failed.map { book.waiver(for: rule, $0) }
    // A copy whose waiver has expired was never in a baseline, so it stands alone.
    let writtenWaivers = failed.indices.map { waivers[$0] ?? book.lapsed(for: rule, failed[$0]) }
    let groups = FindingGroups.of(failed, writtenWaivers).map { all, same in
      let severe = same.filter { reasons[$0] == nil }
      let worst = severe.isEmpty ? same : severe
      let marked =
        worst.count == 1 ? [] : worst.filter { failed[$0].object?.isMarkedForProduction == true }
      let production = marked.count < worst.count ? marked.first : nil
      let real = worst.filter { worst.count == 1 || !isForDevelopment(failed[$0]) }
      let plain = real.filter { failed[$0].object?.isNamedAsTrial != true }
      // Beside copies with a namespace of their own, that in `default` is often only their base.
      let placed = plain.filter { ![nil, "default"].contains(failed[$0].object?.namespace) }
      // `shop` is the original of `shop-canary`.
      let longer: String = placed.first.flatMap { failed[$0].object?.namespace } ?? ""
      let original = placed.first { longer.hasPrefix((failed[$0].object?.namespace ?? "") + "-") }
      let shown: Int =
        production ?? original ?? placed.first ?? plain.first ?? real.first ?? worst[0]
      return (all: all, same: same, shown: shown)
    }
    let ordered = groups.filter { !isCopy[$0.shown] } + groups.filter { isCopy[$0.shown] }
    return ordered.compactMap { all, same, shown in
      let index = same[0]
      let judgement = failed[shown]
      guard let failure = judgement.failure else { return nil }
      // Two paths can lead to the same object.
      let isBuilt =
        same.count > 1 && judgement.object?.file.origins != nil
        && judgement.object?.namespace != nil
      let count = isBuilt ? Set(same.map { failed[$0].subject }).count : same.count
      let more = count > 1 ? " (and \(count - 1) more like it)" : ""
      let change = lower.severity < rule.severity ? "lowered to " : ""
      let note =
        reasons[shown].map { "\(change)\(lower.severity.rawValue), because \($0)" }
      let waiver = waivers[shown]
      var details: Set<String> = []
      for copy in same {
        for detail in failed[copy].failure?.details ?? [] {
          details.insert(detail.withoutCredentialsInURLs)
        }
      }
      return Finding(
        id: ids.value { Fingerprint.ids(rule, failed, below: root) }[index],
        rule: reasons[shown] == nil ? rule : lower,
        state: waiver == nil ? .open : .waived, waiver: waiver,
        subject: judgement.subject + more, object: judgement.object.map(ObjectReference.init),
        host: judgement.host, owner: owners.owner(of: judgement), location: judgement.location,
        related: failure.related + ChangePlaces.of(judgement, rule, in: cluster)
          + ChangePlaces.ofCopies(same.prefix(10).map { failed[$0] }, of: judgement),
        message: note.map { failure.message.noting($0) } ?? failure.message,
        advice: Advice(
          (failure.fix ?? rule.fix).explainingWaiver(of: rule.id).adding(
            Advice.caution(aboutChangesTo: judgement, rule, in: cluster)
              ?? leads.caution(about: judgement, rule)), in: cluster,
          program: judgement.configured,
          reason: Advice.comment(on: judgement, of: rule),
          exemption: Advice.exemption(of: judgement, from: rule), judgement: judgement
        ).aimed(at: judgement, in: cluster).forEmbeddedFile(of: judgement, in: cluster),
        isNew: failure.isNew, details: details.sorted(),
        idsOfCopies: writtenWaivers[shown] != nil
          ? [] : all.map { ids.value { Fingerprint.ids(rule, failed, below: root) }[$0] })
    }
  }

  /// Sorted by location, so that the result does not depend on the order of the inputs.
  private static func inOrder(_ judgements: [Judgement]) -> [Judgement] {
    let keyed = judgements.map { judgement in
      let place = judgement.location.outermost
      return (path: place.file.path, offset: place.absoluteOffset, judgement: judgement)
    }
    let sorted = keyed.sorted { a, b in
      if a.path != b.path { return a.path < b.path }
      if a.offset != b.offset { return a.offset < b.offset }
      if a.judgement.subject != b.judgement.subject {
        return a.judgement.subject < b.judgement.subject
      }
      return a.judgement.failure?.message ?? "" < b.judgement.failure?.message ?? ""
    }
    return sorted.map(\.judgement)
  }

  /// Sorted by severity, the most severe first; the order within one severity does not change.
  private static func worstFirst(_ findings: [Finding]) -> [Finding] {
    Severity.allCases.flatMap { severity in findings.filter { $0.severity == severity } }
  }
}
