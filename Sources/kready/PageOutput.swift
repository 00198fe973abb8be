import Inventory
import Reports
import Text

/// Writes what is no report of an audit, in one of the formats that it has, to where `-o` says.
struct PageOutput<Format: RawRepresentable<String> & CaseIterable> {
  private let targets: [(format: Format, file: String?)]
  private let style: Style

  init(_ request: Request) throws(UsageError) {
    let names = Format.allCases.map(\.rawValue)
    var targets: [(format: Format, file: String?)] = []
    for target in request.targets {
      guard let format = Format(rawValue: target.format.lowercased()) else {
        throw UsageError(
          "unknown format \(visible(target.format)) (\(names.joined(separator: ", ")))",
          target.format, among: names)
      }
      targets.append((format, target.file))
    }
    if targets.isEmpty, let format = Format.allCases.first { targets = [(format, nil)] }
    if targets.count(where: { $0.file == nil }) > 1 { throw UsageError.twoReports }
    self.targets = targets
    style = Output.style(request)
  }

  /// Writes each of the formats to its file or to standard output.
  func write(_ text: (Format, Style) -> String) throws {
    for (format, file) in targets {
      guard let file else {
        try Output.print(text(format, style))
        continue
      }
      do {
        try FileSystem.write(text(format, style), to: file)
      } catch {
        throw BrokenProgram(description: "\(visible(file)) could not be written: \(error.reason)")
      }
    }
  }
}

extension UsageError {
  static let twoReports = UsageError(
    "only one report can go to standard output", hint: "write the other to a file: -o json=FILE")
}
