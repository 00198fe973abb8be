import Flags
public import Inventory
import Kubernetes
import Text

/// One thing a production cluster has, and how to tell whether this one has it.
///
/// A class, so that every finding can name its rule at no cost.
public final class Rule: Sendable {
  /// `area/good-state`; a promise for ever.
  public let id: String
  /// The part of the id before the slash.
  public let area: String
  /// The good state, as a sentence: "Containers behind a Service have a readiness probe".
  public let title: String
  /// What is wrong where the rule fails, as the heading of its findings: "No readiness probe".
  public let problem: String
  public let severity: Severity
  /// When it hurts; as most rules of its area, unless the rule says otherwise.
  public var urgency: Urgency { ownUrgency ?? Urgency(area: area) }
  private let ownUrgency: Urgency?
  /// Whether it stands for those findings of the rule that are one level less severe.
  public let isMitigated: Bool
  /// What breaks, and why.
  public let why: String
  public let fix: Fix
  /// The ids of the same check in other tools and benchmarks.
  public let aliases: [String]
  /// The inputs without which there is nothing to judge.
  public let needs: [Need]
  public let traits: [Trait]
  private let exampleText: StaticString
  private let further: FurtherExamples
  private let subjects: @Sendable (Cluster) -> Docket

  /// A rule that judges each of `subjects` by itself, with the cluster for context; none of those
  /// that it does not concern. `Example` says how the examples are written.
  public init<S: Subject>(
    _ id: String, title: String, problem: String, severity: Severity, urgency: Urgency? = nil,
    why: String, fix: Fix, aliases: [String] = [], needs: [Need] = [], traits: [Trait] = [],
    examples: StaticString, further: FurtherExamples = "",
    judging subjects: @escaping @Sendable (Cluster) -> [S],
    where concerns: (@Sendable (S, Cluster) -> Bool)? = nil,
    _ verdict: @escaping @Sendable (S, Cluster) -> Verdict
  ) {
    self.id = id
    var name = id
    area = name.withUTF8 { String(decoding: $0.prefix { $0 != UInt8(ascii: "/") }, as: UTF8.self) }
    self.title = title
    self.problem = problem
    self.severity = severity
    ownUrgency = urgency
    isMitigated = false
    self.why = why
    self.fix = fix
    self.aliases = aliases
    self.needs = needs
    self.traits = traits
    exampleText = examples
    self.further = further
    self.subjects = { Docket(subjects($0), of: $0, where: concerns, verdict) }
  }

  private init(_ rule: Rule, _ severity: Severity, isMitigated: Bool = false) {
    (id, area, title, problem) = (rule.id, rule.area, rule.title, rule.problem)
    (why, fix, aliases, needs) = (rule.why, rule.fix, rule.aliases, rule.needs)
    (traits, subjects) = (rule.traits, rule.subjects)
    (exampleText, further) = (rule.exampleText, rule.further)
    (self.severity, self.isMitigated, ownUrgency) = (severity, isMitigated, rule.ownUrgency)
  }

  /// The same rule for somebody who rates it otherwise.
  public func with(_ severity: Severity) -> Rule { Rule(self, severity) }

  /// The same rule for its findings that have a `Failure.mitigation`.
  public var mitigated: Rule { Rule(self, severity.lower, isMitigated: true) }

  /// What findings share that a report lists under one heading: the rule and the severity.
  public var group: String { isMitigated ? id + "/mitigated" : id }

  /// The rule's manual, read when it is asked for.
  public var examples: [Example] { Example.read(exampleText.description) }

  /// The rule's tests: its manual and, in a debug build, the further examples.
  public var allExamples: [Example] {
    let texts = [exampleText.description, further.text.description].filter { !$0.isEmpty }
    return Example.read(texts.joined(separator: "\n"))
  }

  /// What the rule says of the cluster: the needs are looked at first, then each subject.
  public func judge(_ cluster: Cluster) -> RuleResult {
    let docket = docket(cluster)
    return docket.judge(part: 0, of: 1, by: self).withoutFollowUpErrors(in: cluster)
  }

  /// What there is to judge, when the needs are met.
  func docket(_ cluster: Cluster) -> Docket {
    var unmet: [Need] = []
    for need in needs where !need.isMet(by: cluster) { unmet.append(need) }
    if unmet.isEmpty { return subjects(cluster) }
    if traits.contains(.flagsOnly),
      cluster.hostedComponents.contains(where: { $0.source == .installer })
    {
      let described = subjects(cluster)
      if described.count > 0 { return described }
    }
    if unmet.contains(where: \.isOfControlPlane), let provider = cluster.managedControlPlane {
      let reason = "\(provider.displayName) runs the control plane"
      return Docket(reason: reason)
    }
    // What charts tell of their pods is enough for some rules, without any workload.
    if unmet == [.manifests],
      !cluster.chartPods.isEmpty
        || cluster.privilegedReleases.contains(where: {
          $0.hasContainers || !$0.runtimeSockets.isEmpty || !$0.access.isEmpty
        })
    {
      let told = subjects(cluster)
      if told.count > 0 { return told }
    }
    if cluster.installer == .talos, unmet.contains(where: \.isOfControlPlaneFlags) {
      unmet = [.machineConfiguration] + unmet.filter { !$0.isOfControlPlaneFlags }
    }
    return Docket(missing: unmet)
  }
}
