import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let verifiedNodeMetrics = Rule(
    "tls/verified-node-metrics",
    title: "metrics-server verifies kubelet certificates",
    problem: "metrics-server does not verify kubelets",
    severity: .low,
    why: """
      With --kubelet-insecure-tls, metrics-server sends its token to any server at a node's \
      address, and autoscalers trust the metrics that this server returns.
      """,
    fix: """
      First issue kubelet serving certificates from the cluster CA (serverTLSBootstrap: true, plus \
      an approver for the CSRs). Then remove the flag. Without such certificates, metrics and \
      autoscaling stop.
      """,
    examples: """
      # fails
      -- Deployment kube-system/metrics-server --
      spec.template.spec.containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
        args: [↓--kubelet-insecure-tls]
      # passes
      -- Deployment kube-system/metrics-server --
      spec.template.spec.containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
        args: [--kubelet-insecure-tls=false]
      """,
    judging: \.runningContainers
  ) { subject, _ in
    guard subject.container.image?.baseName == "metrics-server" else { return .notApplicable }
    let flag = subject.container.arguments.first {
      GoValue.bool(of: "--kubelet-insecure-tls", in: $0.text) == true
    }
    let setting = subject.container.settings.first { $0.name == "kubelet-insecure-tls" }
    return flag.map { .fails("runs with --kubelet-insecure-tls", at: $0.location) }
      ?? .passing(on: [setting?.node])
  }
}
