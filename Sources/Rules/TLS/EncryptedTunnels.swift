import Flags
import Inventory
import Text

extension TLS {
  static let encryptedTunnels = Rule(
    "tls/encrypted-tunnels",
    title: "The API server connects to its egress proxy over mutual TLS",
    problem: "Insecure connection to the egress proxy",
    severity: .high,
    why: """
      Any client that can connect to the egress proxy (Konnectivity) without a certificate can \
      reach all nodes and pods behind it. This connection carries kubectl logs, kubectl exec and \
      calls to webhooks.
      """,
    fix: """
      Use a Unix domain socket (uds) in the EgressSelectorConfiguration, or proxyProtocol: \
      HTTPConnect and an https:// URL with caBundle, clientCert and clientKey. Configure the proxy \
      to listen there first, and mount the socket or the files into the API server.
      """,
    needs: [.apiServer],
    examples: """
      cp-1$ kube-apiserver --egress-selector-config-file=/etc/kubernetes/egress.yaml
      # passes
      -- hosts/cp-1/etc/kubernetes/egress.yaml --
      apiVersion: apiserver.k8s.io/v1beta1
      kind: EgressSelectorConfiguration
      egressSelections:
      - name: cluster
        connection:
          proxyProtocol: GRPC
          transport: {uds: {udsName: /run/konnectivity/server.socket}}
      # fails
      -- hosts/cp-1/etc/kubernetes/egress.yaml --
      apiVersion: apiserver.k8s.io/v1beta1
      kind: EgressSelectorConfiguration
      egressSelections:
      - name: cluster
        connection:
          proxyProtocol: HTTPConnect
          transport: {tcp: {url: ↓"http://10.0.0.9:8131"}}
      """,
    further: """
      # passes
      -- hosts/cp-1/etc/kubernetes/egress.yaml --
      apiVersion: apiserver.k8s.io/v1beta1
      kind: EgressSelectorConfiguration
      egressSelections:
      - name: cluster
        connection:
          proxyProtocol: HTTPConnect
          transport:
            tcp:
              url: https://10.0.0.9:8131
              tlsConfig: {caBundle: /pki/k-ca.crt, clientCert: /pki/k.crt, clientKey: /pki/k.key}
      # fails
      -- hosts/cp-1/etc/kubernetes/egress.yaml --
      apiVersion: apiserver.k8s.io/v1beta1
      kind: EgressSelectorConfiguration
      egressSelections:
      - name: cluster
        connection:
          proxyProtocol: HTTPConnect
          transport: {tcp: {url: "https://10.0.0.9:8131", tlsConfig: ↓{caBundle: /pki/k-ca.crt}}}
      # not applicable
      cp-1$ kube-apiserver --v=2
      # not assessed: the configuration file is missing
      """,
    judging: \.tunnels
  ) { row, _ in
    if row.encrypted.isWrong {
      return .fails("connects \(row.encrypted.words)", at: row.encrypted.location)
    }
    if row.serverVerified.isWrong {
      return .fails(
        "trusts all system CAs for the egress proxy: caBundle is not set",
        at: row.serverVerified.location)
    }
    if row.clientAuthenticated.isWrong {
      return .fails(
        "does not authenticate to the egress proxy: clientCert is not set",
        at: row.clientAuthenticated.location)
    }
    let missing = row.answers.lazy.compactMap(\.missing).first
    return missing.map { .notAssessed(missing: .other($0.description)) } ?? .passes
  }
}

extension Cluster {
  fileprivate var tunnels: [Connection] {
    trust.connections(.konnectivity)
  }
}
