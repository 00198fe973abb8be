import Foundation
import Testing

@testable import kready

/// README says of the program what the program says of itself.
@Suite struct ReadmeTests {
  static let file = URL(filePath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .appending(path: "README.md")

  /// `KREADY_RECORD=1 swift test` writes the block anew.
  @Test(.enabled(if: FileManager.default.fileExists(atPath: file.path), "there is no README.md"))
  func theHelpInTheReadmeIsTheProgramsOwn() throws {
    var readme = try String(contentsOf: Self.file, encoding: .utf8)
    let start = try #require(readme.range(of: "```console\n")).upperBound
    let end = try #require(readme.range(of: "```", range: start..<readme.endIndex)).lowerBound
    if ProcessInfo.processInfo.environment["KREADY_RECORD"] != nil {
      readme.replaceSubrange(start..<end, with: Help.overview)
      try Data(readme.utf8).write(to: Self.file, options: .atomic)
    } else {
      #expect(String(readme[start..<end]) == Help.overview)
    }
  }
}
