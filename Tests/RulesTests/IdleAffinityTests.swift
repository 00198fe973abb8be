import Testing
import Text

/// An affinity that is empty, or only asks for Linux, changes no finding.
@Suite struct IdleAffinityTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/distinct-host-ports
    -- DaemonSet logs --
    spec.template.spec.containers: [{name: a, image: a, ports: [{containerPort: 80, hostPort: 80}]}]
    -- DaemonSet metrics --
    spec.template.spec.containers: [{name: b, image: b, ports: [{containerPort: 80, hostPort: 80}]}]
    spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/os, operator: In, values: [⟨windows¦linux⟩]}]

    network/plugin-on-every-node
    -- Node --
    spec.taints: [{key: gpu, effect: NoSchedule}]
    -- DaemonSet kube-system/kube-proxy --
    spec.template.spec:
      affinity: {nodeAffinity: {}}
      tolerations: [⟨{operator: Exists}¦⟩]
      containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]

    observability/monitoring-apart
    -- Alertmanager --
    spec.replicas: 3
    spec.affinity.podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [⟨{topologyKey: kubernetes.io/hostname, labelSelector: {}}¦⟩]
    """
}
