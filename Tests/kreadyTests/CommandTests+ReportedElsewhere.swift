import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [("/etc/localtime", "passed"), ("/etc", "not-assessed")])
  func aRuleDoesNotPassWhenAnotherHasItsFinding(_ path: String, _ status: String) throws {
    for (name, volume) in [("a", "emptyDir: {}"), ("b", "hostPath: {path: \(path)}")] {
      let spec = "{containers: [{name: a, image: a}], volumes: [{name: a, \(volume)}]}"
      try write(
        "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: \(spec)}", "in/\(name).yaml")
    }
    let text = try run("audit", "in", "-o", "json").out
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    let rules = try #require(report?["rules"] as? [[String: Any]])
    let rule = rules.first { $0["id"] as? String == "pods/no-host-paths" }
    #expect(rule?["status"] as? String == status)
  }

  @Test func anExcludedFileWithholdsNoPass() throws {
    for (name, isOn) in [("a", false), ("b", true)] {
      let spec = "{containers: [{name: a, image: a, securityContext: {privileged: \(isOn)}}]}"
      try write(
        "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: \(spec)}", "in/\(name).yaml")
    }
    try write("resources: [a.yaml, b.yaml]", "in/kustomization.yaml")
    let text = try run("audit", "in", "--exclude-path", "b.yaml", "-o", "json").out
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    let rules = try #require(report?["rules"] as? [[String: Any]])
    let rule = rules.first { $0["id"] as? String == "pods/no-dangerous-capabilities" }
    #expect(rule?["status"] as? String == "passed")
  }
}
