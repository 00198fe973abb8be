/// The requirements that a valid evidence record has to meet.
public struct EvidenceDemand: Sendable {
  /// The maximum age of the record in days.
  public var maxAge: Int?
  public var needsFile = false
  /// Whether the record must have an expiry date.
  public var needsUntil = false
  /// Further fields that the record must have.
  public var asks: [EvidenceField] = []
  /// The required content of the file; checked in text files only.
  public var holds: EvidenceContent?
  /// The parts that each need a record; empty if one record is enough.
  public var parts: [EvidencePart] = []

  public init(maxAge: Int? = nil, needsFile: Bool = false, needsUntil: Bool = false) {
    self.maxAge = maxAge
    self.needsFile = needsFile
    self.needsUntil = needsUntil
  }
}

/// A field that an item can require in its records.
public enum EvidenceField: String, Sendable, CaseIterable {
  /// Recovery time objective and recovery point objective, as durations.
  case rto, rpo
  /// The date of the last test.
  case tried
  /// The result of that test: `passed`, or any other text for a failure.
  case result

  /// An example value with a comment, for templates.
  public var example: String {
    switch self {
    case .rto: "4h  # maximum recovery time"
    case .rpo: "1h  # maximum time span of lost data"
    case .tried: "2026-10-01  # date of the last test"
    case .result: "passed  # passed, or what went wrong"
    }
  }
}

/// The required content of a file that a record refers to.
public enum EvidenceContent: String, Sendable, CaseIterable {
  /// Any text that is not a heading.
  case runbook
  /// The report of a restore, with a date and a result.
  case restore
  /// A list of IP addresses or DNS names, one per line.
  case addresses

  public var words: String {
    switch self {
    case .runbook: "a document with instructions, not only headings"
    case .restore: "a report of a restore, with its date and result"
    case .addresses: "a list of IP addresses or DNS names, one per line"
    }
  }
}

/// One of several parts of an item that each need a record.
public struct EvidencePart: Sendable {
  /// The name that records use for it, such as `dns-records`.
  public let name: String
  public var holds: EvidenceContent?

  public init(name: String, holds: EvidenceContent? = nil) {
    self.name = name
    self.holds = holds
  }
}
