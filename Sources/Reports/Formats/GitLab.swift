import Assessment
import Engine
import Text

extension Format {
  /// The report on code quality that GitLab shows in merge requests.
  ///
  /// https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format
  public static let gitlab = Format(
    name: "gitlab", summary: "code quality report for merge requests on GitLab", isOnlyList: true
  ) { audit, style, out in
    var writer = JSONWriter()
    writer.array { json in
      for annotation in audit.annotations(style) {
        let excuse = annotation.findings.first?.excuse.map { " (\(clipped(visible($0), 300)))" }
        json.row { json in
          json.string("description", annotation.sentence + (excuse ?? ""))
          json.string("check_name", annotation.rule.id)
          json.string("fingerprint", annotation.fingerprint)
          json.string(
            "severity", annotation.state == .waived ? "info" : annotation.rule.severity.quality)
          json.object("location") { json in
            json.string("path", visible(annotation.place.path))
            json.object("lines") { json in json.number("begin", annotation.place.start.line) }
          }
        }
      }
    }
    out += writer.text
    out += "\n"
  }
}

extension Severity {
  fileprivate var quality: String {
    switch self {
    case .critical: "blocker"
    case .high: "critical"
    case .medium: "major"
    case .low: "minor"
    case .info: "info"
    }
  }
}
