import Foundation
import Testing

/// `kready survive` answers only what it was asked.
extension CommandTests {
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
}
