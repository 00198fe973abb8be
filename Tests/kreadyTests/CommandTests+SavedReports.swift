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

  @Test(arguments: [Int.max, Int.min])
  func extremeNumbersInASavedReportDoNotCrash(_ number: Int) throws {
    try write(
      "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a}]}\n",
      "app/pod.yaml")
    let report = try run("audit", "app", "-o", "json").out
    let changed = report.replacingOccurrences(
      of: #"": ?[0-9]+"#, with: "\": \(number)", options: .regularExpression)
    #expect(changed != report)
    try write(changed, "saved.json")
    #expect(try run("render", "saved.json", "-o", "text", "-o", "html=a.html").out.isEmpty == false)
    #expect(try run("diff", "saved.json", "saved.json").out.isEmpty == false)
  }
}
