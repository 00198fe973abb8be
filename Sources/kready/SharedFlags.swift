import Assessment
import Reports
import Rules
import Text

extension Flag {
  /// What a team decides once, and who is in it.
  static let configuration: [Flag] = [
    Flag(
      names: ["-c", "--config"], value: "FILE",
      help: "flags and severities for every run (see kready init config)", group: .input,
      commands: auditing
    ) { request, text throws(UsageError) in
      request.config = text
    },
    Flag(
      names: ["--owners"], value: "KEY|FILE",
      help:
        "owners of findings: a label or annotation of objects or namespaces, or a CODEOWNERS file",
      group: .input, commands: auditing
    ) { request, text throws(UsageError) in
      request.owners = text
    },
    Flag(
      names: ["--group-by"], value: "GROUP",
      help: "list all findings by \(Grouping.allCases.map(\.rawValue).joined(separator: ", "))",
      group: .output, commands: reporting
    ) { request, text throws(UsageError) in
      let names = Grouping.allCases.map(\.rawValue)
      guard let grouping = Grouping(rawValue: text.lowercased()) else {
        throw UsageError(
          "unknown group \(visible(text)) (\(names.joined(separator: ", ")))", text, among: names)
      }
      request.grouping = grouping
    },
  ]

  /// The words between commas, each of which stands for rules.
  static func rules(_ text: String) throws(UsageError) -> [String] {
    var words: [String] = []
    for word in text.pieces(where: { $0 == "," || $0.isWhitespace }) {
      // `CIS 5.2.2` is one id.
      if words.last?.lowercased() == "cis" {
        words[words.count - 1] += " \(word)"
      } else {
        words.append(String(word))
      }
    }
    if words.isEmpty { throw UsageError("no rule is named", hint: "see kready rules") }
    if let (word, nearest) = Selection(included: words).unknown(among: Catalog.rules).first {
      throw UsageError(
        "unknown rule or area \(visible(word))", hint: nearest.map { "did you mean \($0)?" })
    }
    return words
  }
}
