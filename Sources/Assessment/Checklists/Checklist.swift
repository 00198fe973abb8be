public import Text

/// A list of requirements for a production cluster, and how each of them is decided.
public struct Checklist: Sendable {
  /// The name of the checklist on the command line.
  public let name: String
  public let title: String
  /// The source document of the items.
  public let document: String?
  public let items: [ChecklistItem]

  public init(name: String, title: String, document: String? = nil, items: [ChecklistItem]) {
    self.name = name
    self.title = title
    self.document = document
    self.items = items
  }
}

/// One requirement of a checklist.
public struct ChecklistItem: Sendable {
  public let id: String
  /// The requirement, as a statement that can be true or false.
  public let says: String
  /// The lines of the source document that contain the requirement.
  public var lines: String?
  public var weight = 1
  /// The ids of the rules that decide it.
  public var rules: [String] = []
  /// Those of `rules` that must pass. For the others, it is enough to have nothing to judge.
  public var proofs: [String] = []
  /// The requirements for evidence records of the item.
  public var evidence: EvidenceDemand?
  /// Who has to confirm the item, if no rule can decide it.
  public var statedBy: String?
  /// Why the item, or a part of it, cannot be decided yet.
  public var notYet: String?
  /// The ids of the items of other checklists that it includes.
  public var joins: [String] = []
  /// Those items, which all have to pass with their own rules and evidence.
  public var parts: [ChecklistItem] = []
  /// The public incidents that the item would have prevented.
  public var happened: [Incident] = []
  public let location: Location

  public init(id: String, says: String, location: Location) {
    self.id = id
    self.says = says
    self.location = location
  }

  /// Whether an evidence record can decide it.
  public var acceptsRecords: Bool { evidence != nil || statedBy != nil }

  /// Whether rules or records decide it, or it has a reason why not.
  public var isDecided: Bool {
    !rules.isEmpty || acceptsRecords || notYet != nil || parts.contains(where: \.isDecided)
  }
}

/// An outage that others had and reported.
public struct Incident: Sendable {
  /// The company or project.
  public let to: String
  public let year: Int
  /// What happened, as a clause that follows the name: `lost all routes when …`.
  public let what: String
  /// The address of the report.
  public let source: String

  /// `Reddit (2023)`.
  public var name: String { "\(to) (\(year))" }
}
