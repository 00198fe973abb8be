import Assessment
import Engine
import Text

extension Format {
  /// One page that needs no network: its only style and script are in it, and the browser runs
  /// nothing else. Without scripts, everything but the filter is there.
  public static let html = Format(
    name: "html", summary: "report for a meeting: one page for any browser, offline and in print"
  ) { audit, style, out in
    var page = HTMLWriter()
    page.page(audit, style)
    out += page.text
  }
}

extension HTMLWriter {
  /// A whole document: one file with everything that it needs.
  mutating func document(_ title: String, _ body: (inout HTMLWriter) -> Void) {
    raw("<!DOCTYPE html>")
    element(.html, ["lang": "en"]) { html in
      html.element(.head) { $0.head(title) }
      html.element(.body) { html in
        body(&html)
        html.element(.script) { $0.raw(Script.text) }
      }
    }
    raw("\n")
  }

  fileprivate mutating func page(_ audit: Audit, _ style: Style) {
    let findings = FindingFolds(audit, style)
    let names = audit.context.names(style).joined(separator: ", ")
    let title =
      "\(audit.readiness.rawValue)\(names.isEmpty ? "" : ": ")\(names), \(audit.context.now.date)"
    document(title) { html in
      html.hatching()
      html.verdict(audit, style)
      html.element(.main) { html in
        html.clusters(audit)
        html.firstProblems(audit, style)
        html.areas(audit)
        html.controlPlane(audit.context.controlPlane)
        html.outlook(audit.context.outlook)
        html.certificates(audit.context)
        html.places(findings)
        html.findings(findings, audit, style)
        html.accepted(findings, audit)
        html.notChecked(audit, style)
        if style.showsChecklists { html.checklists(audit) }
        html.evidence(audit.statements)
        html.inputs(audit.context, style)
      }
      html.element(.footer) { $0.colophon(audit) }
    }
  }

  private mutating func head(_ title: String) {
    element(.meta, ["charset": "utf-8"])
    // https://www.w3.org/TR/CSP3/#match-element-to-source-list: the hash is of the text between the
    // tags.
    let policy = [
      "default-src 'none'", "style-src '\(Self.hash(Stylesheet.text))'",
      "script-src '\(Self.hash(Script.text))'", "base-uri 'none'", "form-action 'none'",
    ]
    element(
      .meta,
      [
        "http-equiv": "Content-Security-Policy", "content": policy.joined(separator: "; "),
      ])
    element(.meta, ["name": "viewport", "content": "width=device-width, initial-scale=1"])
    element(.meta, ["name": "color-scheme", "content": "light dark"])
    element(.meta, ["name": "referrer", "content": "no-referrer"])
    element(.meta, ["name": "generator", "content": "\(Product.name) \(Product.version)"])
    element(.title, title)
    element(.style) { $0.raw(Stylesheet.text) }
  }

  private static func hash(_ text: String) -> String {
    let digest = Base64.encode(SHA256.digest(Array(text.utf8)))
    return "sha256-" + String(decoding: digest, as: UTF8.self)
  }

  /// A part of the report with its title beside it.
  mutating func section(
    _ title: String, id: String? = nil, _ body: (inout HTMLWriter) -> Void
  ) {
    element(.section, ["id": id]) { html in
      html.element(.h2, title)
      html.element(.div, body)
    }
  }

  /// A table with a row of titles; with `hasNumbers`, all columns but the first are numbers.
  mutating func table(
    _ columns: [String], hasNumbers: Bool = false, _ body: (inout HTMLWriter) -> Void
  ) {
    element(.table, ["class": hasNumbers ? "numbers" : nil]) { html in
      html.element(.thead) { html in
        html.element(.tr) { html in
          for column in columns { html.element(.th, ["scope": "col"], column) }
        }
      }
      html.element(.tbody, body)
    }
  }

  mutating func severity(_ severity: Severity) {
    element(.span, ["class": severity.rawValue], severity.rawValue)
  }
}

extension Audit.Context {
  /// What was audited, as people call it.
  func names(_ style: Style) -> [String] {
    [clusterName ?? style.root, environment].compactMap(\.self)
  }
}
