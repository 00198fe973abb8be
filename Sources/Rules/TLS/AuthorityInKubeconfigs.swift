import Inventory
import Text

extension TLS {
  static let authorityInKubeconfigs = Rule(
    "tls/authority-in-kubeconfigs",
    title: "Component kubeconfigs contain the API server's CA",
    problem: "Kubeconfig has no CA",
    severity: .medium,
    why: """
      Without a CA in its kubeconfig, a component trusts every CA in the system trust store. Any \
      of them can issue a certificate for a fake API server, while a certificate from the \
      cluster's own CA is rejected.
      """,
    fix: """
      Set certificate-authority or certificate-authority-data in the component's kubeconfig to the \
      cluster CA certificate (ca.crt).
      """,
    needs: [.kubeconfigs],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/scheduler.conf --
      apiVersion: v1
      kind: Config
      current-context: prod
      contexts: [{name: prod, context: {cluster: prod}}]
      clusters:
      - name: prod
        cluster: {server: https://10.0.0.10:6443, certificate-authority: /pki/ca.crt}
      # fails
      -- hosts/cp-1/etc/kubernetes/scheduler.conf --
      apiVersion: v1
      kind: Config
      current-context: prod
      contexts: [{name: prod, context: {cluster: prod}}]
      clusters:
      - name: prod
        cluster: {server: ↓https://10.0.0.10:6443}
      """,
    further: """
      # fails
      w-1$ kube-proxy --kubeconfig=/var/lib/proxy/kubeconfig
      -- hosts/w-1/var/lib/proxy/kubeconfig --
      apiVersion: v1
      kind: Config
      current-context: prod
      contexts: [{name: prod, context: {cluster: prod}}]
      clusters:
      - name: prod
        cluster: {server: ↓https://10.0.0.10:6443}
      # not applicable: users may connect to an endpoint with a certificate from a public CA
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      current-context: prod
      contexts: [{name: prod, context: {cluster: prod}}]
      clusters:
      - name: prod
        cluster: {server: https://api.example.com:6443}
      """,
    judging: \.connectionsOfComponents
  ) { row, cluster in
    // tls/verified-kubeconfigs reports those that skip the verification.
    let isSkipped = cluster.kubeconfigs.contains { kubeconfig in
      kubeconfig.clusters.contains { $0.skipsVerification.map { row.isVerified(at: $0) } ?? false }
    }
    if isSkipped { return .notApplicable }
    return row.serverVerified.verdict(
      "has no certificate-authority to verify the API server with")
  }
}

extension Connection {
  /// Whether the place decides how the server is verified.
  fileprivate func isVerified(at place: Location) -> Bool {
    serverVerified.location?.file === place.file && serverVerified.location?.offset == place.offset
  }
}

extension Cluster {
  fileprivate var connectionsOfComponents: [Connection] {
    trust.connections(
      .kubeletToAPIServer, .controllerManagerToAPIServer, .schedulerToAPIServer,
      .kubeProxyToAPIServer
    ).filter { $0.encrypted.value == .yes }
  }
}
