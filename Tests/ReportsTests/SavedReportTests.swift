import Assessment
import Foundation
import Inventory
import Reports
import Rules
import Testing
import Text
import YAML

@Suite struct SavedReportTests {
  private static let clusters =
    (try? FileManager.default.contentsOfDirectory(
      atPath: Golden.folder.appending(path: "../clusters").path)) ?? []

  private func saved(_ audit: Audit) throws -> Audit {
    let file = SourceFile(path: "report.json", text: Format.json.report(audit))
    let document = try #require(Stream(reading: file).documents.first)
    return try #require(SavedReport(document, rules: Catalog.rules).audit)
  }

  private static func audit(_ cluster: String) -> Audit {
    let path = Golden.folder.appending(path: "../clusters/\(cluster)").path
    let found = InputFinder.find(paths: [path], excluding: [])
    let options = ReadingOptions(now: MadeAudit.now ?? Timestamp(seconds: 0))
    var how = AuditOptions()
    how.root = path
    let all = ClusterReader.clusters(in: found, options: options).map { inputs in
      var how = how
      how.environment = inputs.name
      return Auditor.audit(ClusterReader.readOne(inputs.found, options), in: Catalog.areas, how)
    }
    var first = all[0]
    first.others = Array(all.dropFirst())
    return first
  }

  /// The formats that need no more than a report keeps; text also prints lines of unreadable files.
  private static let formats = Format.all.filter { $0.name != "text" }

  @Test(arguments: clusters)
  func aSavedReportIsWrittenAgainAsItWas(_ cluster: String) throws {
    let audit = Self.audit(cluster)
    let again = try saved(audit)
    for format in Self.formats {
      #expect(format.report(again) == format.report(audit), "\(format.name)")
    }
    #expect(again.exitCode == audit.exitCode)
  }

  @Test func theReportOfOneNamedClusterKeepsItsFindings() throws {
    var how = AuditOptions()
    how.environment = "prod"
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {hostPID: true}}"
    let cluster = ClusterReader.read(
      [SourceFile(path: "a.yaml", text: pod)], options: ReadingOptions(now: Timestamp(seconds: 0)))
    let audit = Auditor.audit(cluster, in: Catalog.areas, how)
    #expect(!audit.findings.isEmpty)
    #expect(try saved(audit).findings.count == audit.findings.count)
  }

  @Test func everyStateIsKept() throws {
    let audit = MadeAudit.audit()
    let again = try saved(audit)
    #expect(Format.json.report(again) == Format.json.report(audit))
    #expect(again.findings.map(\.state) == audit.findings.map(\.state))
  }

  @Test(arguments: [
    "{}", "[]", "{\"kind\": \"Report\"}", "{\"kind\": \"Pod\", \"time\": \"2026-11-20\"}",
  ])
  func otherDocumentsAreNoReports(_ text: String) throws {
    let document = try #require(
      Stream(reading: SourceFile(path: "r.json", text: text)).documents.first)
    #expect(SavedReport(document, rules: Catalog.rules).audit == nil)
  }

  /// Whatever is missing or of another type, nothing ends the program.
  @Test func damagedReportsAreRead() throws {
    let text = Format.json.report(MadeAudit.audit())
    for (from, to) in [
      ("\"line\"", "\"lime\""), ("\"column\": 9", "\"column\": -9"),
      ("\"failed\": 1", "\"failed\": -1"),
      ("\"score\": 48", "\"score\": 99999999999999999999"),
      ("\"findings\": [", "\"findings\": [7, null, "),
      ("\"fragments\": 0", "\"fragments\": 9223372036854775807"), ("\"severity\"", "\"x\""),
      ("\"rule\"", "\"x\""), ("\"counts\": {", "\"counts\": {\"x\": {}, "),
    ] {
      let damaged = text.replacingOccurrences(of: from, with: to)
      #expect(damaged != text, "\(from)")
      let file = SourceFile(path: "r.json", text: damaged)
      let document = try #require(Stream(reading: file).documents.first)
      let audit = try #require(SavedReport(document, rules: Catalog.rules).audit)
      for format in Format.all {
        // A list of findings can be empty; the other formats still name the failed gate.
        #expect(
          format.report(audit).isEmpty
            == (format.name == "lines" && audit.findings.isEmpty))
      }
    }
  }

  @Test func anotherClusterKeepsItsOwnResults() throws {
    func audit(_ name: String, _ result: RuleResult) -> Audit {
      var context = MadeAudit.audit().context
      context.environment = name
      if name == "us" { context.certificates.removeFirst() }
      return Audit(
        context: context, gate: Gate(), areas: [], outcomes: [result], findings: [], checklists: [])
    }
    var both = audit("eu", RuleResult(rule: MadeAudit.spread, passed: 1))
    both.others = [audit("us", RuleResult(rule: MadeAudit.spread, missing: [.nodes]))]
    let again = try saved(both)
    let other = try #require(again.others.first)
    #expect(again.outcomes.map(\.status) == [.passed])
    #expect(other.outcomes.map(\.status) == [.notAssessed])
    #expect(other.outcomes.first?.missing == [Need.nodes])
    #expect(again.context.certificates.count == MadeAudit.certificates.count)
    #expect(other.context.certificates.count == MadeAudit.certificates.count - 1)
  }
}
