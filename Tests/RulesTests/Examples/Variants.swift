import Inventory
import Rules
import Testing
import Text

@testable import Engine

/// A rule id, and below it an example with two variants: `⟨safe¦unsafe⟩`.
///
/// After the id, `partial` says that the input is not the whole cluster, and `mitigated` that the first
/// variant fails too, but with a lower severity.
enum Variants {
  private static func results(_ text: Substring) throws -> [RuleResult] {
    let head = text.prefix { $0 != "\n" }
    let parts = text.dropFirst(head.count + 1).split(omittingEmptySubsequences: false) {
      "⟨¦⟩".contains($0)
    }
    try #require(parts.count == 4)
    return try parts[1...2].map { variant in
      try result(
        of: head.prefix { $0 != " " }, in: "\(parts[0])\(variant)\(parts[3])",
        isWhole: !head.hasSuffix(" partial"))
    }
  }

  /// For a second variant that the rule may leave open.
  static func expectOnlyFirstToPass(_ text: Substring) throws {
    #expect(try results(text).map { $0.status == .passed } == [true, false])
  }

  static func expectOnlySecondToFail(_ text: Substring) throws {
    let head = text.prefix { $0 != "\n" }
    let failures = try results(text).map { $0.judgements.compactMap(\.failure) }
    if head.hasSuffix(" mitigated") {
      #expect(failures.map { $0.map { $0.mitigation != nil } } == [[true], [false]], "\(head)")
    } else {
      #expect(failures.map(\.isEmpty) == [true, false], "\(head)")
    }
  }

  /// What a rule finds in one example.
  static func failures(of id: Substring, in text: String, isWhole: Bool) throws -> [Failure] {
    try result(of: id, in: text, isWhole: isWhole).judgements.compactMap(\.failure)
  }

  private static func result(of id: Substring, in text: String, isWhole: Bool) throws -> RuleResult
  {
    let rule = try #require(Catalog.rules.first { $0.id == id })
    var options = ReadingOptions(now: ExampleTests.now)
    options.isWhole = isWhole
    let example = Example(
      outcome: .fails, isComplete: isWhole, isMitigated: false, reason: nil, text: text)
    let files = MarkedText(ExampleInput.text(of: example)).files
    return rule.judge(ClusterReader.read(files, options: options))
  }
}
