import Assessment
import Engine
import Text

extension Format {
  /// The XML of Checkstyle, which Jenkins, reviewdog and many others read.
  ///
  /// https://github.com/checkstyle/checkstyle/blob/master/config/checkstyle-report-1.0.0.xsd
  public static let checkstyle = Format(
    name: "checkstyle", summary: "Checkstyle XML, for Jenkins and reviewdog", isOnlyList: true
  ) { audit, style, out in
    var files: [String] = []
    var byFile: [String: [Annotation]] = [:]
    for annotation in audit.annotations(style) {
      let path = annotation.place.path
      if byFile[path] == nil { files.append(path) }
      byFile[path, default: []].append(annotation)
    }
    var writer = XMLWriter()
    writer.element("checkstyle", ["version": "10.0"]) { xml in
      for file in files {
        xml.element("file", ["name": file]) { xml in
          for annotation in byFile[file, default: []] { xml.error(annotation) }
        }
      }
    }
    out += writer.text
  }
}

extension XMLWriter {
  fileprivate mutating func error(_ annotation: Annotation) {
    let excuse = annotation.findings.first?.excuse.map { clipped(visible($0), 300) + ": " } ?? ""
    element(
      "error",
      [
        "line": "\(annotation.place.start.line)", "column": "\(annotation.place.start.column)",
        "severity": annotation.state == .open ? annotation.rule.severity.checkstyle : "info",
        "message": excuse + annotation.text, "source": annotation.rule.dottedID,
      ])
  }
}

extension Severity {
  fileprivate var checkstyle: String {
    switch self {
    case .critical, .high: "error"
    case .medium: "warning"
    case .low, .info: "info"
    }
  }
}
