import Assessment
import Inventory
import Reports
import Rules
import Text
import YAML

extension Command {
  static let render = Command(
    name: .render, aliases: [], synopsis: "REPORT [flags]",
    summary: "Write a saved report again, in other formats.",
    examples: [
      ("kready render report.json -o html=report.html", "write a page for people"),
      ("kready render report.json --all", "print all findings"),
    ]
  ) { request in
    try request.checkWords(atMost: 1, hint: "to write a file: -o FORMAT=FILE")
    let output = try ReportOutput(request)
    guard let path = (request.words + request.paths).first else {
      throw UsageError("no report", hint: "write one with kready audit PATH -o json=report.json")
    }
    return try output.write(try SavedReports.read(path))
  }
}

/// Reads the reports that `-o json` wrote.
enum SavedReports {
  static func read(_ path: String) throws -> Audit {
    guard let audit = try audit(in: try file(path)) else {
      throw UsageError(
        "\(visible(path)) is not a report", hint: "kready audit PATH -o json=FILE writes one")
    }
    return audit
  }

  static func file(_ path: String) throws(UsageError) -> SourceFile {
    do {
      let bytes = path == "-" ? try FileSystem.readStandardInput() : try FileSystem.read(path)
      return SourceFile(path: path, bytes: bytes)
    } catch {
      if error.isMissing { throw Auditing.missingFile(path) }
      throw UsageError("\(visible(path)) cannot be read: \(error.reason)")
    }
  }

  /// nil if the file is something else.
  static func audit(in file: SourceFile) throws -> Audit? {
    guard let document = Stream(reading: file).documents.first,
      document["kind"]?.text == "Report", document["apiVersion"]?.text == Product.reportVersion
    else { return nil }
    return SavedReport(
      document, rules: Catalog.rules, checklists: try Checklists.library().checklists
    ).audit
  }
}
