import Assessment
import Engine
import Text

extension Format {
  /// One line for each place, as compilers print them, for grep and editors.
  public static let lines = Format(
    name: "lines", summary: "one line per finding, for grep and editors", isOnlyList: true
  ) { audit, style, out in
    var seen: Set<String> = []
    for (finding, _) in audit.findings(style) {
      let subject = finding.subject == finding.location.path.shownPath ? "" : "\(finding.subject) "
      let text =
        visible("\(subject)\(finding.message)\(finding.stateNote)")
        + finding.location.templateNote
      let place = visible(finding.location.description)
      let line = "\(place): \(finding.severity.rawValue): \(text) [\(finding.rule.id)]\n"
      // Overlays of one base have the same finding at the same place.
      if audit.others.isEmpty || seen.insert(line).inserted { out += line }
    }
  }
}
