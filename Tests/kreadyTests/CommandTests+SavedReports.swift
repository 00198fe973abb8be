import Foundation
import Testing

extension CommandTests {
  @Test func aSavedReportKeepsItsNotesOnFiles() throws {
    try write("resources: [pod.yaml, absent.yaml]", "app/kustomization.yaml")
    try write(
      """
      # DO NOT EDIT
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: "a:1", securityContext: {privileged: true}}]}
      """, "app/pod.yaml")
    let direct = try run("audit", "app", "-o", "text", "-o", "json=saved.json").out
    #expect(direct.contains("(generated;") && direct.contains("that cannot be built"))
    #expect(try run("render", "saved.json").out == direct)
  }
}
