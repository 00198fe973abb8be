import Foundation
import Testing

/// `kready survive`.
extension CommandTests {
  /// `kready survive` answers only what it was asked.
  @Test func withoutAQuestionNothingIsSaidToSurvive() throws {
    try write(
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd, namespace: kube-system}
      spec:
        containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.6.4-0
          command: [etcd, --name=cp-1, "--initial-cluster=cp-1=https://10.0.0.1:2380"]
      """, "hosts/cp-1/etc/kubernetes/manifests/etcd.yaml")
    #expect(try run("survive", ".", "-o", "json").out.contains("\"survives\": null,"))
    #expect(try run("survive", ".", "--drain", "all").out.hasPrefix("all nodes are drained"))
  }

  @Test func theManualHasTheExitCodeOfSurvive() throws {
    #expect(try run("help", "man").out.contains("if a drain never ends"))
  }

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
