import Survival

/// What is left of a cluster when some of it fails, and what comes back by itself.
public struct Outlook: Sendable {
  /// Something that everybody needs, or a workload.
  public struct Column: Sendable {
    /// `API`, `DNS`, `ingress`, or the name of a workload.
    public let name: String
    /// `3/3`: what runs now, and what is to run.
    public let now: String

    public init(name: String, now: String) {
      self.name = name
      self.now = now
    }
  }

  /// What a loss does to a column.
  public enum Cell: Sendable, Hashable {
    case same
    /// `2/3`
    case less(String)
    case down
    /// Nothing lets its pods go.
    case stuck
  }

  /// Things that can fail, each with the same result.
  public struct Row: Sendable {
    /// `node`, `zone`, the kind of a declared domain, or `drain` for what is no failure.
    public let kind: String
    public fileprivate(set) var names: [String]
    /// The nodes and hosts inside, where it is more than one.
    public let inside: [String]
    /// One for each column.
    public let cells: [Cell]
    /// `6 min: DNS cart · never: web`; empty if nothing changes.
    public let back: String
    /// Whether the API, DNS, ingress and every workload run on or come back by themselves; nil if that
    /// depends on what is not known.
    public let survives: Bool?

    public init(
      kind: String, names: [String], inside: [String], cells: [Cell], back: String,
      survives: Bool?
    ) {
      self.kind = kind
      self.names = names
      self.inside = inside
      self.cells = cells
      self.back = back
      self.survives = survives
    }
  }

  public let columns: [Column]
  /// The worst first.
  public let rows: [Row]
  /// `You may lose any node, and zone b, not zone a.`
  public let summary: String
  /// Where the control plane stands; nil if not all of it is known and running.
  public let ladder: HostLadder?
  /// What the answers rest on.
  public let assumptions: [String]

  public init(
    columns: [Column], rows: [Row], summary: String, ladder: HostLadder? = nil,
    assumptions: [String]
  ) {
    self.columns = columns
    self.rows = rows
    self.summary = summary
    self.ladder = ladder
    self.assumptions = assumptions
  }
}

extension Outlook {
  private struct Result: Hashable {
    let kind: String
    let cells: [Cell]
    let back: String
  }

  /// The rows, with those that say the same in one.
  static func folded(_ rows: [Row]) -> [Row] {
    var places: [Result: Int] = [:]
    var folded: [Row] = []
    for row in rows {
      let key = Result(kind: row.kind, cells: row.cells, back: row.back)
      if row.inside.isEmpty, let place = places[key] {
        folded[place].names += row.names
        continue
      }
      if row.inside.isEmpty { places[key] = folded.count }
      folded.append(row)
    }
    return folded
  }
}
