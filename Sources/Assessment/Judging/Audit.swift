public import Engine
public import Inventory
public import Text

/// The complete result of an audit; all reports are generated from it.
public struct Audit: Sendable {
  public struct Context: Sendable {
    /// The time at which the cluster was audited.
    public var now: Timestamp
    public var clusterName: String?
    /// The environment or cluster among those that the inputs describe; nil when there is one.
    public var environment: String?
    public var kubernetesVersion: String?
    /// The official name of the tool that installed the cluster.
    public var installer: String?
    /// Whether it is for staging or development, so that some findings are less severe.
    public var isBesideProduction = false
    /// Whether the inputs contain all objects of the cluster.
    public var isWhole = false
    /// Whether the inputs are those of applications, so that hosts and nodes are not missed.
    public var isOfApplications = false
    /// Whether the objects were collected from a running cluster, so that whole kinds may be left out.
    public var isDump = false
    /// Why the inputs show too little for a verdict, as a sentence; nil if they show enough.
    public var gap: String?
    @inlinable public var inputs: Inputs {
      get { boxedInputs.value }
      set { boxedInputs = Box(newValue) }
    }
    @usableFromInline var boxedInputs: Box<Inputs>
    /// The folder or file that was named, if it was one.
    public var root: String?
    public var hosts: [String] = []
    /// Where the control plane runs; nil if the inputs do not show it.
    public var controlPlane: ControlPlane?
    /// What survives when something fails; nil if the inputs do not show it.
    public var outlook: Outlook?
    /// The connections of the control plane and their protection.
    public var connections: [Connection] = []
    /// All certificates, sorted by expiry date.
    public var certificates: [CertificateRow] = []

    public init(now: Timestamp, inputs: Inputs) {
      self.now = now
      boxedInputs = Box(inputs)
    }
  }

  @inlinable public var context: Context { boxedContext.value }
  @usableFromInline let boxedContext: Box<Context>
  public let gate: Gate
  /// The outcomes of the rules, in the order of the catalog.
  public let outcomes: [RuleResult]
  /// Sorted by severity, then in the order of the catalog, then by location.
  public let findings: [Finding]
  public let checklists: [ChecklistResult]
  /// The evidence records, in the order of the inputs.
  public let statements: [Statement]

  public internal(set) var score: Score
  public internal(set) var areas: [AreaScore]
  /// The number of all findings of each severity.
  public internal(set) var counts: [Severity: Int]
  /// The number of those that count for the gate.
  public let openCounts: [Severity: Int]
  public internal(set) var gateFailures: [String]
  public internal(set) var readiness: Readiness
  /// The steps that a saved report has; they are worked out otherwise, where a report shows them.
  var savedSteps: [NextStep]?
  private let listedProblems = Once<[Problem]>()
  /// The audits of the other clusters that the inputs describe.
  public var others: [Audit] = []
  /// Which rules ran, and with which severity.
  public var choice = RuleChoice()
  /// What became of each waiver.
  public var waivers: [WaiverUse] = []
  /// The entries of the baseline that have no finding any more; nil without a baseline.
  public var fixed: [Baseline.Entry]?

  /// Computes the score, the gate result and the verdict from the outcomes of the rules.
  public init(
    context: Context, gate: Gate, areas: [(id: String, title: String)], outcomes: [RuleResult],
    findings: [Finding], checklists: [ChecklistResult], statements: [Statement] = []
  ) {
    boxedContext = Box(context)
    self.gate = gate
    self.outcomes = outcomes
    self.findings = findings
    self.checklists = checklists
    self.statements = statements
    var scored: [RuleResult] = []
    for index in outcomes.indices where outcomes[index].status != .notApplicable {
      if !context.isOfApplications || !outcomes[index].isOfHosts { scored.append(outcomes[index]) }
    }
    score = Score(scored)
    var byArea: [String: [RuleResult]] = [:]
    var rest = outcomes.indices
    // The rules of an area follow one another, so it is looked up once for all of them.
    while let first = rest.first {
      let area = outcomes[first].rule.area
      let run = rest.prefix { outcomes[$0].rule.area == area }
      byArea[area, default: []] += outcomes[run]
      rest = run.upperBound..<rest.upperBound
    }
    self.areas = areas.compactMap { area in
      byArea[area.id].map { AreaScore(id: area.id, title: area.title, outcomes: $0) }
    }
    var counts: [Severity: Int] = [:]
    for finding in findings { counts[finding.severity, default: 0] += 1 }
    self.counts = counts
    var open: [Severity: Int] = [:]
    var accepted: [Severity: Int] = [:]
    for finding in findings {
      if finding.state == .open { open[finding.severity, default: 0] += 1 }
      if finding.state == .waived { accepted[finding.severity, default: 0] += 1 }
    }
    openCounts = open
    let (score, isPartial) = (score, context.gap != nil)
    func verdict(_ failures: [String]) -> Readiness {
      Readiness(
        score: score, failures: failures, counts: counts, accepted: accepted, isPartial: isPartial)
    }
    // A score that is not shown neither meets --min-score nor changes the verdict.
    var withoutScore = gate
    withoutScore.minScore = nil
    let first = verdict(withoutScore.failures(score: nil, coverage: score.coverage, counts: open))
    let shown = score.value(beside: first)
    gateFailures = gate.failures(score: shown, coverage: score.coverage, counts: open)
    readiness = shown == nil ? first : verdict(gateFailures)
  }

  /// The score as reports show it: none where too few checks ran for it to mean anything.
  public var shownScore: Int? { score.value(beside: readiness) }

  public var nextSteps: [NextStep] { savedSteps ?? NextStep.steps(outcomes) }

  /// The most severe problems, two at most.
  public var headlines: [Headline] { Headline.sentences(self) }

  /// The open findings by what has to be fixed, in the order in which they hurt.
  public var problems: [Problem] {
    listedProblems.value { Problem.list(findings.filter { $0.state == .open }) }
  }

  public func count(_ severity: Severity) -> Int { counts[severity, default: 0] }

  /// How many findings have a state.
  public func count(_ state: Finding.State) -> Int { findings.count { $0.state == state } }
}
