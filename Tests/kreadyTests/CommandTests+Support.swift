import Foundation
import Testing

/// What the tests of whole repositories share.
extension CommandTests {
  /// Writes each file that begins with `-- path`, and returns the text before the first.
  func writeFiles(_ text: String, to folder: String) throws -> String {
    let files = text.components(separatedBy: "\n-- ")
    for file in files.dropFirst() {
      let path = file.prefix { $0 != "\n" }
      try write("\(file.dropFirst(path.count + 1))\n", "\(folder)/\(path)")
    }
    return files[0]
  }

  /// `text` is a phrase, and files with two variants. `part` is the folder among them to audit.
  func expectPhraseInSecondVariant(
    _ text: String, _ flag: String = "--fail-on=high", part: String = ""
  ) throws {
    let parts = text.split(omittingEmptySubsequences: false) { "⟨¦⟩".contains($0) }
    for variant in 1...2 {
      let phrase = try writeFiles("\(parts[0])\(parts[variant])\(parts[3])", to: "in\(variant)")
      let report = try run("audit", "in\(variant)\(part)", "--now", "2027-01-01", flag).out
      let words = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(words.contains(phrase) == (variant == 2))
    }
  }

  /// For a whole cluster, and also for faults that a baseline only counts.
  func expectSecondIsNew(
    _ rule: String, _ one: String, _ other: String, _ text: String, in file: String = "app/a.yaml"
  ) throws {
    func code(_ faults: String, _ flag: String = "--baseline") throws -> Int {
      try write(text.replacing("@", with: faults), file)
      return Int(
        try run(
          "audit", "app", "--complete", "--fail-on", "medium", "--include", rule, flag, "known.yaml"
        ).code)
    }
    let both = one + ", " + other
    #expect(try code(one, "--write-baseline") == 0)
    #expect(try code(both) == 1)
    #expect(try code(both, "--write-baseline") == 0)
    #expect(try code(other + ", " + one) == 0)
    #expect(try code(other) == 0)
  }
}
