import Assessment
import Foundation
import Reports
import Rules
import Testing
import Text

#if canImport(FoundationXML)
  import FoundationXML
#endif

/// The formats that other systems read.
@Suite struct PipelineTests {
  static let formats: [Format] = [.sarif, .github, .gitlab, .junit, .checkstyle, .csv]
  private static let endings = ["github": "txt", "junit": "xml", "checkstyle": "xml", "csv": "csv"]

  @Test(arguments: formats.map(\.name))
  func reportsAreAsReviewed(_ name: String) throws {
    let format = try #require(Format.named(name))
    let file = "\(name).\(Self.endings[name] ?? "json")"
    try Golden.expect(format.report(MadeAudit.audit()), is: file)
  }

  @Test(arguments: formats.map(\.name))
  func emptyReportsAreReadable(_ name: String) throws {
    let nothing = Audit(
      context: MadeAudit.audit().context, gate: Gate(), areas: [], outcomes: [], findings: [],
      checklists: [])
    let text = try #require(Format.named(name)).report(nothing)
    switch name {
    case "sarif":
      _ = try JSONSerialization.jsonObject(with: Data(text.utf8))
      #expect(text.contains("\"executionSuccessful\": false"))
    case "gitlab": #expect(text == "[]\n")
    // Nothing audited must not look like nothing wrong.
    case "junit": #expect(try Elements.read(text).list.contains { $0.name == "failure" })
    case "checkstyle": #expect(try Elements.read(text).list.count == 1)
    case "csv": #expect(try rows(text).count == 1)
    default: #expect(text.hasPrefix("::error title=kready::The input contains nothing"))
    }
  }

  /// Each of these in the name, the path, the message, the fix and the reason of a waiver.
  private static let hostile = [
    "<script>alert('1')</script> & \"q\"", "]]><x/>", "a\u{0}\u{1}\u{8}\u{1B}[2J\u{7F}\u{9F}b",
    "one\r\ntwo\u{2028}three\nfour", "a\u{202E}b\u{200B}c\u{FEFF}", "\u{FFFE}\u{FFFF}\u{10FFFF}",
    "=cmd|' /C calc'!A0", "@SUM(1)", "+1", "-1", "＝1", "[click](https://example.org) {0}",
    "%0A::error::x", "::add-mask::x", "##[add-mask]x", "a,b;c:d",
    String(repeating: "long ", count: 2000), String(repeating: "\u{1F680}", count: 2500), "",
  ]

  private func hostileAudit() -> Audit {
    let findings = Self.hostile.enumerated().flatMap { index, name in
      Finding.State.allCases.map { state in
        let waiver = Waiver(
          rule: MadeAudit.probe.id, reason: name, until: nil, owner: name,
          location: SourceFile(path: name, text: "").location())
        return Finding(
          id: "\(index)\(state)", rule: MadeAudit.probe, state: state,
          waiver: state == .waived ? waiver : nil, subject: name, host: name,
          location: SourceFile(path: "shop/\(name)", text: "a: b\n").location(at: 3, length: 1),
          related: [Related(name, at: SourceFile(path: "shop/\(name)", text: "a").location())],
          message: "is \(name)", advice: Advice(Fix(name)))
      }
    }
    return MadeAudit.audit(findings)
  }

  @Test(arguments: formats.map(\.name))
  func namesCannotBreakOut(_ name: String) throws {
    let text = try #require(Format.named(name)).report(hostileAudit())
    #expect(text.unicodeScalars.first { $0 != "\n" && $0 != "\r" && isHidden($0) } == nil)
    var strings: [String] = []
    switch name {
    case "sarif", "gitlab":
      strings = Self.strings(in: try JSONSerialization.jsonObject(with: Data(text.utf8)))
    case "junit", "checkstyle":
      let elements = try Elements.read(text)
      strings = elements.list.flatMap { $0.attributes.values }
      #expect(elements.list.allSatisfy { !["script", "x"].contains($0.name) })
    case "csv":
      let rows = try rows(text)
      #expect(Set(rows.map(\.count)) == [20])
      #expect(rows.count == 1 + Self.hostile.count * 3)
      strings = rows.flatMap(\.self)
      #expect(strings.allSatisfy { $0.first.map { !"=+-@＝".contains($0) } ?? true })
    default:
      let lines = text.split(separator: "\n")
      #expect(lines.allSatisfy { $0.hasPrefix("::notice title=kready::") })
    }
    // Programs decode escapes, and then people read the text.
    #expect(strings.allSatisfy { !$0.unicodeScalars.contains { $0 != "\n" && isHidden($0) } })
    let most = name == "sarif" ? 1024 : 1400
    let isLong = { (text: String) in text.utf8.count > most && !text.hasPrefix("shop/") }
    if name != "csv" { #expect(!strings.contains(where: isLong)) }
  }

  private func isHidden(_ scalar: Unicode.Scalar) -> Bool {
    visible(String(scalar)) != String(scalar)
  }

  private static func strings(in value: Any) -> [String] {
    switch value {
    case let text as String: [text]
    case let list as [Any]: list.flatMap(strings)
    case let object as [String: Any]: object.values.flatMap(strings)
    default: []
    }
  }

  private func rows(_ text: String) throws -> [[String]] {
    #expect(text.hasSuffix("\r\n"))
    var rows: [[String]] = [[""]]
    var isQuoted = false
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"": isQuoted.toggle()
      case "," where !isQuoted: rows[rows.count - 1].append("")
      case "\r" where !isQuoted: break
      case "\n" where !isQuoted: rows.append([""])
      default:
        let row = rows.count - 1
        rows[row][rows[row].count - 1].unicodeScalars.append(scalar)
      }
    }
    return rows.dropLast()
  }

  @Test(.timeLimit(.minutes(1)), arguments: formats.map(\.name))
  func manyFindingsKeepToTheLimits(_ name: String) throws {
    let lines = 30_000
    let file = SourceFile(path: "all.yaml", text: String(repeating: "kind: Pod\n", count: lines))
    let rules = [MadeAudit.clients, MadeAudit.spread, MadeAudit.probe]
    let findings = (0..<lines).map { line in
      Finding(
        id: "\(line)", rule: rules[line * 3 / lines],
        subject: "production/Deployment/application-\(line)",
        location: file.location(at: line * 10, length: 4), message: "has no livenessProbe")
    }
    let text = try #require(Format.named(name)).report(MadeAudit.audit(findings))
    switch name {
    case "sarif":
      #expect(text.utf8.count < 10_000_000)
      let results = text.split(separator: "\n").filter { $0.contains("\"ruleId\"") }
      #expect(results.count == 5000)
      #expect(results.allSatisfy { $0.contains("\"rank\": 95") })
      #expect(text.contains("25000 more findings did not fit here"))
    case "github":
      #expect(text.split(separator: "\n").count == 11)
      #expect(text.contains("::notice title=kready::29990 more findings in the report\n"))
    case "junit": #expect(text.utf8.count < 30_000_000)
    default: #expect(text.utf8.count { $0 == UInt8(ascii: "\n") } >= lines)
    }
  }
}

/// The elements of an XML document, read by a parser that refuses what is not well-formed.
private final class Elements: NSObject, XMLParserDelegate {
  private(set) var list: [(name: String, attributes: [String: String])] = []

  static func read(_ text: String) throws -> Elements {
    let elements = Elements()
    let parser = XMLParser(data: Data(text.utf8))
    parser.delegate = elements
    #expect(parser.parse(), "\(String(describing: parser.parserError))")
    return elements
  }

  func parser(
    _ parser: XMLParser, didStartElement name: String, namespaceURI: String?,
    qualifiedName: String?, attributes: [String: String]
  ) {
    list.append((name, attributes))
  }
}
