import Foundation
import Testing

extension CommandTests {
  @Test func aSchedulerWithAnotherIdentityIsNotClean() throws {
    let healthy = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "../../fixtures/clusters/healthy-ha").standardized
    let files = "in/hosts/cp-2/etc/kubernetes/"
    try FileManager.default.copyItem(at: healthy, to: folder.appending(path: "in"))
    #expect(try run("audit", "in", "--now", "2027-01-01").out.contains("Controllers,"))
    let other = folder.appending(path: files + "controller-manager.conf")
    try write(String(contentsOf: other, encoding: .utf8), files + "scheduler.conf")
    let report = try run("audit", "in", "--now", "2027-01-01").out
    #expect(report.contains("rbac/component-identities") && !report.contains("Controllers,"))
  }
}
