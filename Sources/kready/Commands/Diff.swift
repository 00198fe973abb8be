import Assessment
import Inventory
import Reports
import Text

extension Command {
  static let diff = Command(
    name: .diff, aliases: [], synopsis: "OLD NEW [flags]",
    summary: "Compare two reports or folders: what is new, fixed or the same.",
    examples: [
      ("kready diff monday.json today.json", "compare two saved reports"),
      ("kready diff main/ branch/", "compare the files of two checkouts"),
      ("kready diff old.json cluster/ -o markdown", "write a comment for a pull request"),
    ]
  ) { request in
    var request = request
    let output = try PageOutput<ComparisonFormat>(request)
    let paths = request.words + request.paths
    guard paths.count == 2 else {
      throw UsageError("two reports or folders are needed", hint: "kready diff OLD NEW")
    }
    let (old, input) = try audit(paths[0], request)
    var compared = Baseline(of: [old] + old.others)
    compared.usedObjects = input?.usedObjects ?? []
    request.compared = compared
    let (new, newInput) = try audit(paths[1], request)
    if input == nil || newInput == nil, new.context.isOfApplications, !new.context.isWhole {
      Auditing.warnOfDeletions(because: "a saved report does not list the objects in use")
    }
    let comparison = Comparison(from: old, to: new, gate: request.gate)
    if comparison.new.readiness == .notAudited {
      Output.complain("\(visible(paths[1])) contains nothing that kready can audit")
      return .notAuditable
    }
    try output.write { $0.text(comparison, $1) }
    return comparison.gateFailures.isEmpty ? .passed : .gateFailed
  }

  /// A saved report, or the audit of a folder or file.
  private static func audit(_ path: String, _ request: Request) throws -> (
    audit: Audit, input: AuditedInput?
  ) {
    if path.hasSuffix(".json"), let saved = try SavedReports.audit(in: SavedReports.file(path)) {
      for flag in [
        "--include", "--exclude", "--waivers", "--baseline", "--cluster", "--exclude-path",
      ]
      where request.given.contains(flag) {
        Output.complain("\(flag) has no effect on the saved report \(visible(path))")
      }
      return (saved, nil)
    }
    var request = request
    request.words = []
    request.paths = [path]
    return try Auditing.audit(request)
  }
}
