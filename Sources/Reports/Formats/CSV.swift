import Assessment
import Engine
import Text

extension Format {
  /// One row for each finding (RFC 4180).
  public static let csv = Format(
    name: "csv", summary: "one row per finding, for spreadsheets", isOnlyList: true
  ) { audit, style, out in
    out += csvRow([
      "severity", "state", "rule", "problem", "cluster", "subject", "kind", "namespace", "name",
      "host", "file", "line", "column", "message", "fix", "owner", "reason", "until", "waived by",
      "id",
    ])
    for (finding, cluster) in audit.findings(style) {
      let place = Place(finding.location, style)
      out += csvRow([
        finding.severity.rawValue, finding.state.rawValue, finding.rule.id, finding.rule.problem,
        cluster ?? audit.named.first?.name ?? "", finding.subject, finding.object?.kind ?? "",
        finding.object?.namespace ?? "", finding.object?.name ?? "", finding.host ?? "",
        place.path, "\(place.start.line)", "\(place.start.column)",
        finding.sentence(naming: place.path),
        finding.fix.replacing("\n", with: " "), finding.owner ?? "", finding.waiver?.reason ?? "",
        finding.waiver?.until?.date ?? "", finding.waiver?.owner ?? "", finding.id,
      ])
    }
  }
}
