public import Engine
import Inventory
public import Kubernetes
public import Text

/// The API object that a finding is about.
public struct ObjectReference: Sendable, Hashable {
  public let apiVersion: String
  public let kind: String
  public let namespace: String?
  public let name: String

  public init(apiVersion: String, kind: String, namespace: String?, name: String) {
    self.apiVersion = apiVersion
    self.kind = kind
    self.namespace = namespace
    self.name = name
  }

  public init(_ object: Object) {
    self.init(
      apiVersion: object.apiVersion, kind: object.kind, namespace: object.namespace,
      name: object.name)
  }
}

/// One problem in the cluster.
///
/// This is a class, so that findings can be sorted and grouped without copying them.
public final class Finding: Sendable {
  /// Whether the finding counts for the gate.
  public enum State: String, Sendable, CaseIterable {
    /// It does.
    case open
    /// It was accepted, for a reason.
    case waived
    /// It was there when the baseline was written.
    case baseline
  }

  private let makeID: @Sendable () -> String
  /// The ids that the copies of the object would have, where overlays build several from one base.
  let idsOfCopies: @Sendable () -> [String]
  /// Whether it is about a change since the baseline.
  let isNew: Bool
  public let rule: Rule
  public let state: State
  /// Why the finding was accepted; nil unless its state is `waived`.
  public let waiver: Waiver?
  /// `shop/Deployment/web`, `kube-apiserver on cp-1`.
  public let subject: String
  public let object: ObjectReference?
  public let host: String?
  /// Who has to act, if the audit was told where to learn it.
  public let owner: String?
  public let location: Location
  public let related: [Related]
  public let message: String
  /// The details of the failures of all copies, sorted.
  public let details: [String]
  /// The fix for this cluster.
  public let advice: Advice

  /// `id` is computed only when a report needs it.
  public init(
    id: @escaping @autoclosure @Sendable () -> String, rule: Rule, state: State = .open,
    waiver: Waiver? = nil, subject: String, object: ObjectReference? = nil, host: String? = nil,
    owner: String? = nil, location: Location,
    related: [Related] = [], message: String, advice: Advice? = nil, isNew: Bool = false,
    details: [String] = [],
    idsOfCopies: @escaping @autoclosure @Sendable () -> [String] = []
  ) {
    self.idsOfCopies = idsOfCopies
    self.isNew = isNew
    self.details = details
    makeID = id
    self.rule = rule
    self.state = state
    self.waiver = waiver
    self.subject = subject
    self.object = object
    self.host = host
    self.owner = owner
    self.location = location
    self.related = related
    self.message = message
    self.advice = advice ?? Advice(rule.fix)
  }

  /// The same finding in another state.
  public func with(_ state: State, _ waiver: Waiver? = nil, note: String = "") -> Finding {
    Finding(
      id: self.makeID(), rule: rule, state: state, waiver: waiver, subject: subject,
      object: object, host: host, owner: owner, location: location, related: related,
      message: message + note, advice: advice, isNew: isNew, details: details,
      idsOfCopies: self.idsOfCopies())
  }

  /// What is the same when several clusters have the finding from one place.
  public struct Origin: Sendable, Hashable {
    let rule: String
    let file: String
    /// Saved reports know no offsets.
    let position: Position
  }

  public var origin: Origin {
    Origin(rule: rule.id, file: location.path, position: location.position)
  }

  /// Whether the subject is a file, or a document whose kind is only kready's name for it.
  public var isAboutFile: Bool {
    subject == location.path.shownPath
      || object?.apiVersion == "" && subject == object?.kind && subject != "Kustomization"
  }

  /// `the workers` for `the workers that Talos sets up`: the report names the installer already.
  public var shownHost: String? {
    guard let host, host.hasSuffix(" sets up") else { return host }
    return host.pieces(around: " that ").first.map { String($0) }
  }

  /// What stands between subject and message. Those of parsers are no predicates: "unexpected text".
  public var separator: String { isAboutFile && rule.id == "input/readable" ? ": " : " " }

  /// The subject as a sentence names it. Ids and waivers depend on `subject`.
  public var shownSubject: String {
    if isAboutFile { return location.path.shownPath }
    let nameless = " on " + Host.nameless
    if host == Host.nameless, subject.hasSuffix(nameless) {
      return String(subject.dropLast(nameless.count))
    }
    guard let host, let short = shownHost, short != host else {
      return subject.withPlaceholdersAsWritten
    }
    // Only kubelets run in several kinds of places.
    let isNeeded = subject.hasPrefix("kubelet") && short != "the nodes"
    return subject.replacing(" on \(host)", with: isNeeded ? " on \(short)" : "")
  }

  /// The complete advice; the setting of the installer is on a separate line.
  public var fix: String { advice.whole }

  /// A stable id: the same problem of the same subject has the same id in every run, even if its
  /// line number changes.
  public var id: String { makeID() }
  public var severity: Severity { rule.severity }
  /// The consequences of the problem.
  public var why: String { rule.why }
}
