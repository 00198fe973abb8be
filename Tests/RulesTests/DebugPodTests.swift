import Testing
import Text

/// A pod that only waits is no node agent, whatever its name and capabilities.
@Suite struct DebugPodTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-privileged partial
    -- pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: etcd-a, namespace: kube-system}
    spec:
      containers:
      - {name: a, image: "etcd:3.5.21", command: [⟨etcd¦sleep, infinity⟩], securityContext: {privileged: true}}

    pods/no-privileged
    -- DaemonSet --
    spec.template.spec.hostNetwork: true
    spec.template.spec.containers:
    - name: a
      image: acme/tools:1
      command: [⟨route-agent¦sleep, infinity⟩]
      securityContext: {privileged: true, capabilities: {add: [NET_ADMIN]}}
    """
}
