import Inventory
import Kubernetes

extension Input {
  static let knownConfigurationFields = Rule(
    "input/known-configuration-fields",
    title: "Configuration files have no unknown fields",
    problem: "Unknown configuration field",
    severity: .high,
    // Lenient: pkg/kubelet/kubeletconfig/util/codec, cmd/kube-proxy/app/options.go, apiserver
    // pkg/audit/policy/reader.go. Strict: apiserver pkg/apis/apiserver/load and
    // pkg/admission/config.go, scheduler apis/config/scheme.
    why: """
      An unknown field has no effect or keeps the component from starting. The kubelet, \
      kube-proxy, kubeadm and the audit policy ignore it with a warning in the log; the scheduler \
      and the API server refuse to start.
      """,
    fix: Fix(byMessage: "Correct the name or the position of the field, or remove it."),
    examples: """
      # passes
      -- KubeletConfiguration --
      maxPods: 110
      authentication: {anonymous: {enabled: false}}
      # fails
      -- KubeletConfiguration --
      ↓shutdownGracePerod: 30s
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      ↓anonymous: {enabled: false}
      # fails
      -- KubeletConfiguration --
      authentication: {anonymous: {↓enable: false}}
      # passes
      -- KubeletConfiguration --
      featureGates: {Any: true}
      systemReserved: {cpu: 200m}
      # fails
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      ↓proxyMode: ipvs
      # passes: kube-proxy ignores the removed field, and nobody misses its value
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      resourceContainer: ""
      conntrack: {max: 0}
      # fails
      -- KubeSchedulerConfiguration --
      ↓profile: []
      # passes: scheduler plugins define their own arguments
      -- KubeSchedulerConfiguration --
      profiles: [{pluginConfig: [{name: Own, args: {any: 1}}]}]
      # fails
      -- Policy --
      rules: [{level: Metadata, ↓verb: [get]}]
      # fails
      -- ClusterConfiguration --
      apiServer: {↓timeoutForControlPlane: 4m0s}
      # passes
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer: {timeoutForControlPlane: 4m0s, extraArgs: {profiling: "false"}}
      # fails: the field exists since Kubernetes 1.32
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.31.9}}
      -- KubeletConfiguration --
      ↓crashLoopBackOff: {maxContainerRestartPeriod: 60s}
      # passes
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.35.3}}
      -- KubeletConfiguration --
      crashLoopBackOff: {maxContainerRestartPeriod: 60s}
      # not applicable
      -- Deployment --
      # not applicable
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ResetConfiguration
      any: 1
      """,
    judging: \.configurationFields
  ) { fields, _ in
    fields.verdict { problem in
      switch problem.kind {
      case .unknown, .since, .until: true
      default: false
      }
    }
  }
}
