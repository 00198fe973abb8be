import Assessment
import Foundation
import Reports
import Rules
import Testing

/// What the README shows is what the program prints.
@Suite struct ReadmeTests {
  private static let fence = "```text\n"

  /// `KREADY_RECORD=1 swift test` writes the block anew.
  @Test func reportIsTheProgramsOwn() throws {
    let story = Story(name: "stacked-etcd-on-two-hosts")
    let excerpt = Format.text.report(try story.audit(), story.golden)
    var readme = try House.text("README.md")
    let start = try #require(readme.range(of: Self.fence)).upperBound
    let end = try #require(readme.range(of: "```", range: start..<readme.endIndex)).lowerBound
    if StoryTests.isRecording {
      readme.replaceSubrange(start..<end, with: excerpt)
      try Data(readme.utf8).write(to: House.root.appending(path: "README.md"), options: .atomic)
    } else {
      #expect(firstDifference(excerpt, String(readme[start..<end])) == nil)
    }
  }

  @Test func outagesAreThoseOfTheChecklist() throws {
    let readme = try House.text("README.md")
    let library = try Library.builtIn()
    let outages = try #require(library["outages"])
    #expect(readme.contains("\(outages.items.count) causes of public outages"))
    let rule = try #require(Catalog.rules.first { $0.id == "versions/lasting-labels" })
    let page = RulePage.text(rule, items: [], incidents: library.incidents(of: rule.id), Style())
    let start = try #require(page.range(of: "PUBLIC OUTAGES\n")).lowerBound
    let end = try #require(page.range(of: "\n\n", range: start..<page.endIndex)).lowerBound
    #expect(readme.contains("```text\n\(page[start..<end])\n```"))
  }

  @Test func exitCodesAreTold() throws {
    let readme = try House.text("README.md")
    for code in ExitCode.allCases {
      #expect(readme.contains("| \(code.rawValue) | \(code.summary) |"))
    }
  }

  @Test func nothingButTheProductIsMentioned() throws {
    let readme = try House.text("README.md")
    for word in ["/work/", "/home/", "/root/", "/tmp/"] { #expect(!readme.contains(word)) }
  }
}
