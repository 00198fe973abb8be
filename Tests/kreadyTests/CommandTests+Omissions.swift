import Foundation
import Testing

/// Reports name what options took out of the audit.
extension CommandTests {
  @Test(arguments: ["sarif", "github", "junit"])
  func pipelinesNameRulesThatAreSwitchedOff(_ format: String) throws {
    let ended = try run("audit", ".", "--exclude", "pods/no-privileged", "-o", format)
    #expect(ended.out.contains("switched off: pods/no-privileged (high)"))
  }

  @Test func aChangeCannotExcludeItsFilesUnnoticed() throws {
    let pod = try String(contentsOf: folder.appending(path: "manifest.yaml"), encoding: .utf8)
    for path in ["old/a.yaml", "new/a.yaml", "new/b.yaml"] { try write(pod, path) }
    try write("b.yaml\n", "new/.kreadyignore")
    for format in ["text", "markdown"] {
      #expect(try run("diff", "old", "new", "-o", format).out.contains("1 file excluded"))
    }
  }

  @Test func theLastLineSaysThatOnlySomeRulesRan() throws {
    #expect(try run("audit", ".", "--include", "images", "-q").out.contains(" rules · "))
    #expect(try !run("audit", ".", "-q").out.contains(" rules · "))
  }
}
