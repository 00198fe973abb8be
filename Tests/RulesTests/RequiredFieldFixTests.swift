import Rules
import Testing

/// A fix that lists fields lists those that validation requires.
@Suite struct RequiredFieldFixTests {
  @Test(arguments: [
    ("network/no-node-ports", "without nodePort"), ("workloads/spread", "maxSkew"),
    ("workloads/spread-over-zones", "maxSkew"), ("controllers/default-spread", "maxSkew"),
  ])
  func namesTheField(_ id: String, _ field: String) throws {
    let rule = try #require(Catalog.rules(named: id).first)
    #expect(rule.fix.text.contains(field))
  }
}
