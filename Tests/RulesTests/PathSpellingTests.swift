import Testing
import Text

/// The kernel ignores `/./` and repeated slashes in a path.
@Suite struct PathSpellingTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    etcd/durable-data
    -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: etcd, namespace: kube-system}
    spec:
      hostNetwork: true
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.5.21-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380, --data-dir=/var/./lib//⟨etcd¦other⟩]
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
      volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
    """
}
