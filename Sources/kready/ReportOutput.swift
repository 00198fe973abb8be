import Assessment
import Inventory
import Reports
import Text

/// Writes an audit in the formats that the command line asks for.
struct ReportOutput {
  private let request: Request
  private let targets: [(format: Format, file: String?)]

  /// Fails at once, before anything is read, if a format is unknown.
  init(_ request: Request) throws(UsageError) {
    self.request = request
    targets = try Self.targets(request)
  }

  /// Whether a format reports the checklists too.
  var showsChecklists: Bool {
    request.showsChecklists || targets.contains(where: \.format.showsChecklists)
  }

  func write(_ audit: Audit) throws -> ExitCode {
    var style = Output.style(request)
    style.root = audit.context.root
    for (format, file) in targets {
      if let file {
        var plain = style
        plain.hasColor = request.color == .always
        do {
          try FileSystem.write(format.report(audit, plain), to: file)
        } catch {
          Output.complain("\(visible(file)) could not be written: \(error.reason)")
          return .internalError
        }
      } else {
        try Output.print(format.report(audit, style))
        if format.isOnlyList {
          for failure in audit.failuresBesideFindings(style) { Output.complain(visible(failure)) }
        }
      }
    }
    if targets.allSatisfy({ $0.file != nil }) {
      style.isQuiet = true
      try Output.print(Format.text.report(audit, style))
    }
    return audit.exitCode
  }

  /// The requested formats, each with its file; by default, text on standard output.
  private static func targets(_ request: Request) throws(UsageError)
    -> [(format: Format, file: String?)]
  {
    var targets: [(format: Format, file: String?)] = []
    for target in request.targets {
      guard let format = Format.named(target.format) else {
        let names = Format.all.map(\.name)
        if let ending = target.format.pieces(".").last, names.contains(String(ending)) {
          throw UsageError(
            "unknown format \(visible(target.format))",
            hint: "did you mean -o \(ending)=\(visible(target.format))?")
        }
        throw UsageError(
          "unknown format \(visible(target.format)) (\(names.joined(separator: ", ")))",
          target.format, among: names)
      }
      targets.append((format, target.file))
    }
    if targets.count(where: { $0.file == nil }) > 1 {
      throw UsageError.twoReports
    }
    return targets.isEmpty ? [(.text, nil)] : targets
  }
}
