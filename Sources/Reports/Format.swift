public import Assessment

/// An output format for audits. Formats are pure functions: the same audit and style always give
/// the same bytes.
public struct Format: Sendable {
  public let name: String
  /// A short description for the help.
  public let summary: String
  /// Whether its reports always include the checklists.
  public var showsChecklists = false
  /// Whether its reports have no place for the verdict or for a failed gate.
  public var isOnlyList = false
  public let write: @Sendable (Audit, Style, inout String) -> Void

  /// In the order of the help.
  public static let all: [Format] = [
    .text, .json, .yaml, .lines, .markdown, .html, .sarif, .github, .gitlab, .junit, .checkstyle,
    .csv,
    .prometheus, .openReports,
  ]

  public static func named(_ name: String) -> Format? {
    all.first { $0.name == name.lowercased() }
  }

  public func report(_ audit: Audit, _ style: Style = Style()) -> String {
    var out = ""
    write(audit, style, &out)
    return out
  }
}
