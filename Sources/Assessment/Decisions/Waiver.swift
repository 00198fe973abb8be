public import Engine
public import Text

/// The decision to live with findings for a while, by somebody, for a reason.
public final class Waiver: Sendable {
  /// Which findings of its rule it accepts.
  public enum Scope: Sendable {
    /// Those that match an entry of a `kind: Waivers` document.
    case matching(Match)
    /// Those of the object with the annotation; `container` limits it to one of its containers.
    case object(at: Location, container: String?)
    /// Those on a line with a comment, or of the object that begins there.
    case line(path: String, number: Int)
  }

  /// What a finding is about; patterns can contain `*` and `?`, and nil matches everything.
  public struct Match: Sendable {
    public var kind: String?
    public var namespace: String?
    public var name: String?
    public var container: String?
    public var host: String?
    public var file: String?
    /// The folder that is audited; `file` can begin there, as the paths in reports do.
    var root: String?

    public init() {}
  }

  /// The id of the rule, or another tool's id of it.
  public let rule: String
  public let reason: String
  /// The last day on which it holds; nil for no end.
  public let until: Timestamp?
  /// The highest severity that it accepts; nil for any.
  public let severity: Severity?
  /// Who answers for it.
  public let owner: String?
  /// Where the decision is written down.
  public let location: Location
  public let scope: Scope

  public init(
    rule: String, reason: String, until: Timestamp?, owner: String? = nil, location: Location,
    scope: Scope = .matching(Match()), severity: Severity? = nil
  ) {
    self.rule = rule
    self.reason = reason
    self.until = until
    self.severity = severity
    self.owner = owner
    self.location = location
    self.scope = scope
  }

  /// Whether it stands beside what it is about, where whoever changes that can write it.
  public var isInline: Bool {
    if case .matching = scope { false } else { true }
  }
}

/// What became of a waiver in an audit.
public struct WaiverUse: Sendable {
  public let waiver: Waiver
  /// Why it accepts nothing, such as an end that has passed.
  public let problem: String?
  /// How many findings it accepts.
  public let findings: Int
  /// Until it ends; nil if it does not.
  public let daysLeft: Int?
}
