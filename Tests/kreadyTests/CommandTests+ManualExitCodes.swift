import Foundation
import Testing

extension CommandTests {
  @Test func theManualHasTheExitCodeOfSurvive() throws {
    #expect(try run("help", "man").out.contains("if a drain never ends"))
  }
}
