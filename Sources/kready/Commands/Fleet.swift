import Assessment
import Inventory
import Reports
import Text

extension Command {
  static let fleet = Command(
    name: .fleet, aliases: [], synopsis: "REPORT… [flags]",
    summary: "Compare the saved reports of many clusters.",
    examples: [
      ("kready fleet prod.json staging.json", "what staging passes and prod does not"),
      ("kready fleet reports/", "all reports in a folder"),
      ("kready fleet reports/ -o csv", "a row for each problem of each cluster"),
    ]
  ) { request in
    let output = try PageOutput<FleetFormat>(request)
    let paths = (request.words + request.paths).flatMap(reports)
    if paths.isEmpty {
      throw UsageError("no reports", hint: "write them with kready audit PATH -o json=NAME.json")
    }
    let outlines = concurrently(paths.count) { index -> Result<[ReportOutline], UsageError> in
      Result { () throws(UsageError) in
        let file = try SavedReports.file(paths[index])
        let clusters = ReportOutline.clusters(in: file)
        if clusters.isEmpty {
          throw UsageError("\(visible(paths[index])) is not a report from kready audit -o json")
        }
        return clusters
      }
    }
    let fleet = Fleet(try outlines.flatMap { try $0.get() })
    try output.write { $0.text(fleet, $1) }
    return .passed
  }

  /// The path, or the reports in the folder there.
  private static func reports(_ path: String) -> [String] {
    let names = FileSystem.names(in: path).filter { $0.hasSuffix(".json") }.sorted()
    let folder = path.hasSuffix("/") ? path : path + "/"
    return names.isEmpty ? [path] : names.map { folder + $0 }
  }
}
