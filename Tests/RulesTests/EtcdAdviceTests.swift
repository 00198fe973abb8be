import Rules
import Testing

@Suite struct EtcdAdviceTests {
  @Test(arguments: [
    ("etcd/listeners", "no longer has"),
    ("etcd/quorum-size", "the printed settings"),
    ("tls/etcd-names", "advertiseAddress"),
  ])
  func noStepIsLeftOut(_ id: String, _ words: String) throws {
    let rule = try #require(Catalog.rules.first { $0.id == id })
    #expect(rule.fix.text.contains(words))
  }
}
