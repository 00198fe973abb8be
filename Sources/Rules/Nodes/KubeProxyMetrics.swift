import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let kubeProxyMetrics = Rule(
    "nodes/kube-proxy-metrics",
    title: "kube-proxy metrics are not exposed to the network",
    problem: "kube-proxy metrics are exposed to the network",
    severity: .low,
    why: """
      kube-proxy serves its metrics and configuration over plain HTTP without authentication, so \
      anyone on the network can see the cluster's Services and addresses.
      """,
    fix: Fix(
      """
      Remove metricsBindAddress (or --metrics-bind-address) to use the default, 127.0.0.1:10249. If Prometheus needs the \
      metrics, keep the address, and allow only Prometheus through the host firewall.
      """,
      .remove("metrics-bind-address")),
    aliases: ["CIS 4.3.1", "C-0291"],
    examples: """
      # passes
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      metricsBindAddress: 127.0.0.1:10249
      # fails
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      metricsBindAddress: ↓0.0.0.0:10249
      """,
    further: """
      # not applicable
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      metricsBindAddress: ""
      # not applicable
      apiVersion: kubeproxy.config.k8s.io/v1alpha1
      kind: KubeProxyConfiguration
      mode: ipvs
      # fails
      cp-1$ kube-proxy ↓--metrics-bind-address=0.0.0.0
      """,
    judging: \.proxyAddresses
  ) { address, _ in
    let value = address.value
    let isLocal = Endpoint(value)?.isLoopback == true
    if value.isEmpty { return .notApplicable }
    if isLocal { return .passes }
    return .fails("serves metrics on \(value) without authentication")
  }
}

/// The address on which a kube-proxy serves its metrics, from a flag or a configuration file.
struct ProxyAddress: Subject {
  let title: String
  let value: String
  let location: Location
  let hostName: String?
}

extension Cluster {
  fileprivate var proxyAddresses: [ProxyAddress] {
    var addresses: [ProxyAddress] = []
    for proxy in kubeProxies {
      let option = proxy["metrics-bind-address"]
      guard !option.isUnknown else { continue }
      addresses.append(
        ProxyAddress(
          title: proxy.title, value: option.isSet ? option.value ?? "" : "",
          location: option.location, hostName: proxy.host))
    }
    let read = Set(addresses.map(\.location))
    for document in configurations("KubeProxyConfiguration") {
      let field = document.node["metricsBindAddress"]
      let place = field?.location ?? document.node.location
      if read.contains(place) { continue }
      addresses.append(
        ProxyAddress(
          title: "kube-proxy", value: field?.text ?? "", location: place, hostName: nil))
    }
    return addresses
  }
}
