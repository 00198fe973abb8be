import Inventory
import Rules
import Testing
import Text

@Suite struct WrongTypeFixTests {
  @Test(arguments: [
    ("ports: {containerPort: 80}", "as a list"), ("resources: []", "without dashes"),
    ("resources: cpu:1", "space after each colon"), ("args: [{echo a: b}]", "quote it"),
    ("stdin: [true]", "single value"),
  ])
  func theFixFitsTheSlip(_ field: String, _ advice: String) throws {
    let text =
      "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, \(field)}]}}"
    let rule = try #require(Catalog.rules(named: "input/field-types").first)
    let cluster = ClusterReader.read(
      MarkedText(text).files, options: ReadingOptions(now: ExampleTests.now))
    let fix = try #require(rule.judge(cluster).judgements.compactMap(\.failure).first?.fix)
    #expect(fix.text.contains(advice))
  }
}
