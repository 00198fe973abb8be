import Foundation
import Testing

extension CommandTests {
  @Test(arguments: ["a", "all"]) func unreadBudgetsMayStopADrain(_ nodes: String) throws {
    try write(
      """
      apiVersion: v1
      kind: Node
      metadata: {name: a}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {nodeName: a, containers: [{name: web, image: web}]}
      """, "objects/all.yaml")
    #expect(try run("survive", ".", "--drain", nodes).out.contains("drain completes"))
    try write("Not read:\npoddisruptionbudgets.policy\n", "objects/not-read.txt")
    #expect(try run("survive", ".", "--drain", nodes).out.contains("PodDisruptionBudgets"))
  }
}
