import Rules
import Testing

/// The API server has to start with the advised flags beside those that it has.
@Suite struct StartingFixTests {
  @Test(arguments: [
    ("rbac/authorization-mode", "--authorization-mode=Webhook,AlwaysAllow", "keep the other"),
    ("apiserver/node-restriction", "--disable-admission-plugins=NodeRestriction", "move it"),
    ("apiserver/event-rate-limit", "--admission-control=NodeRestriction", "needs limits"),
  ])
  func aFixFitsTheOtherFlags(_ id: String, _ flag: String, _ words: String) throws {
    let text = "-- hosts/cp-1/ps.txt --\nkube-apiserver \(flag)"
    let fix = try #require(Judged.failure(id, text).fix)
    #expect(fix.text.contains(words))
  }
}
