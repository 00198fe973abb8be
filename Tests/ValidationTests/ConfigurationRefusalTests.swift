import Kubernetes
import Testing
import Text
import YAML

@testable import Validation

/// What components refuse in their configuration files. Kubernetes 1.34 exits with each of these.
@Suite struct ConfigurationRefusalTests {
  private static let heads = [
    "audit": "audit.k8s.io/v1, kind: Policy",
    "authn": "apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration",
    "authz": "apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration",
    "admission": "apiserver.config.k8s.io/v1, kind: AdmissionConfiguration",
    "scheduler": "kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration",
    "proxy": "kubeproxy.config.k8s.io/v1alpha1, kind: KubeProxyConfiguration",
    "kubelet": "kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration",
    "future": "kubelet.config.k8s.io/v1, kind: KubeletConfiguration",
    "cluster": "kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration",
    "join": "kubeadm.k8s.io/v1beta4, kind: JoinConfiguration",
  ]
  private static let issuer = "issuer: {url: 'https://a', audiences: [a]}"

  private func messages(_ kind: String, _ fields: String) throws -> [String] {
    let head = try #require(Self.heads[kind])
    let file = SourceFile(path: "a.yaml", text: "{apiVersion: \(head), \(fields)}")
    let node = try #require(Stream(reading: file).documents.first)
    return try #require(Object(node, in: file)?.configurationRefusals(by: Server())).map(\.message)
  }

  @Test(arguments: [
    ("audit", "rules: []", "has no rules"),
    ("kubelet", "containerLogMonitorInterval: 1s", "at least 3s"),
    (
      "kubelet", "shutdownGracePeriod: 30s, shutdownGracePeriodByPodPriority: [{priority: 0}]",
      "may not be set with"
    ),
    ("cluster", "featureGates: {IPv6DualStack: true}", "not a kubeadm feature gate"),
    ("audit", "rules: [{level: None, namespaces: [a], nonResourceURLs: [/a]}]", "in one rule"),
    (
      "authn", "jwt: [{\(issuer), claimMappings: {username: {claim: sub}}}]",
      "is required with claim"
    ),
    ("authn", "anonymous: {enabled: false, conditions: [{path: /livez}]}", "when enabled is true"),
    (
      "authn", "jwt: [{\(issuer), claimMappings: {username: {expression: claims.email}}}]",
      "claims.email_verified"
    ),
    ("cluster", "etcd: {external: {certFile: /a, keyFile: /b}}", "caFile"),
    ("cluster", "etcd: {external: {caFile: /a, certFile: /b}}", "keyFile"),
    ("authz", "authorizers: [{type: RBAC, name: RBAC}]", "must be rbac"),
    ("authz", "authorizers: [{type: Webhook, name: a, webhook: {timeout: 60s}}]", "at most 30s"),
    (
      "admission",
      "plugins: [{name: EventRateLimit, configuration: {limits: [{type: Server, qps: 1}]}}]",
      "burst"
    ),
    ("scheduler", "profiles: [{schedulerName: a}, {}]", "several profiles"),
    (
      "scheduler", "profiles: [{plugins: {bind: {disabled: [{name: '*'}]}}}]",
      "may not disable every bind plugin"
    ),
    (
      "scheduler",
      "profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints: [{maxSkew: 1}]}}]}]",
      "defaultingType: List"
    ),
    ("proxy", "conntrack: {tcpEstablishedTimeout: 1d}", "must be a duration"),
    ("future", "maxPods: 110", "must be kubelet.config.k8s.io/v1beta1"),
    ("cluster", "kubernetesVersion: v1.34", "such as v1.34.0"),
    (
      "cluster", "networking: {podSubnet: '10.0.0.0/16,10.1.0.0/16'}", "one IPv4 and one IPv6 range"
    ),
    ("cluster", "apiServer: {certSANs: ['api:6443']}", "must consist of"),
    ("join", "discovery: {bootstrapToken: {apiServerEndpoint: api}}", "with a port"),
    ("authn", "jwt: [{issuer: {certificateAuthority: /etc/ca.crt}}]", "not a path"),
    (
      "admission", "plugins: [{name: PodSecurity, configuration: {exemptions: {namespaces: a}}}]",
      "must be a list"
    ),
    ("scheduler", "extenders: [{prioritizeVerb: a}]", "required with prioritizeVerb"),
    ("scheduler", "extenders: [{bindVerb: a}, {bindVerb: b}]", "only one extender"),
    ("scheduler", "podInitialBackoffSeconds: 20", "podMaxBackoffSeconds"),
    ("kubelet", "crashLoopBackOff: {maxContainerRestartPeriod: 10m}", "at most 5m"),
    (
      "scheduler", "profiles: [{plugins: {score: {enabled: [{name: NodeResourceFit}]}}}]",
      "must be NodeResourcesFit"
    ),
    ("kubelet", "tracing: {endpoint: 'http://otel:4317'}", "without a scheme"),
  ]) func refuses(_ kind: String, _ fields: String, _ expected: String) throws {
    let found = try messages(kind, fields)
    #expect(found.contains { $0.contains(expected) }, "\(found)")
  }

  @Test(arguments: [
    ("audit", "rules: [{level: None, nonResourceURLs: ['/healthz*', '*']}]"),
    ("authn", "jwt: [{\(issuer), claimMappings: {username: {claim: sub, prefix: ''}}}]"),
    ("authn", "jwt: [{\(issuer), claimMappings: {username: {expression: claims.email_address}}}]"),
    ("cluster", "etcd: {external: {caFile: /a, certFile: '', keyFile: ''}}"),
    ("authz", "authorizers: [{type: Node, name: node}, {type: RBAC, name: rbac}]"),
    ("scheduler", "profiles: [{plugins: {score: {disabled: [{name: '*'}]}}}]"),
    (
      "proxy",
      "conntrack: {tcpEstablishedTimeout: 24h0m0s, udpTimeout: 0s, tcpCloseWaitTimeout: null}"
    ),
    ("cluster", "controlPlaneEndpoint: '[fd00::1]:6443', kubernetesVersion: stable-1.34"),
    ("cluster", "apiServer: {certSANs: ['*.example.com', 'fd00::1', 10.0.0.1, API_HOST]}"),
    ("join", "nodeRegistration: {name: '{{ ds.meta_data.hostname }}'}"),
    ("audit", "rules: [{level: None, resources: [{group: '*'}]}]"),
    ("scheduler", "extenders: [{prioritizeVerb: a, weight: 1, bindVerb: ''}, {bindVerb: b}]"),
    (
      "scheduler",
      "profiles: [{plugins: {score: {enabled: [{name: NodeAffinity}, {name: NodeAffinity2}]}}}]"
    ),
    ("kubelet", "tracing: {endpoint: 'otel:4317', samplingRatePerMillion: 1000000}"),
  ]) func accepts(_ kind: String, _ fields: String) throws {
    #expect(try messages(kind, fields) == [])
  }
}
