import Inventory
import Text

extension TLS {
  static let verifiedKubeconfigs = Rule(
    "tls/verified-kubeconfigs",
    title: "Every kubeconfig verifies the API server certificate",
    problem: "Kubeconfig skips TLS verification",
    severity: .critical,
    why: """
      With insecure-skip-tls-verify, anyone who intercepts the connection receives the client's \
      credentials and can forge the responses.
      """,
    fix: """
      Remove insecure-skip-tls-verify, and set certificate-authority-data to the base64-encoded \
      cluster CA certificate. If the API server certificate does not cover the address in the \
      server field, also set tls-server-name to a name in the certificate.
      """,
    needs: [.kubeconfigs],
    examples: """
      # passes
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://10.0.0.10:6443}
      # fails
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://10.0.0.10:6443, insecure-skip-tls-verify: ↓true}
      """,
    judging: \.kubeconfigs
  ) { kubeconfig, _ in
    var faults = Faults()
    for cluster in kubeconfig.clusters {
      guard let place = cluster.skipsVerification else { continue }
      faults.add(
        Verdict.fails("does not verify the certificate of \(cluster.server)", at: place),
        as: "cluster \(cluster.name)")
    }
    return (faults.verdict ?? .passes).mitigated(
      by: kubeconfig.isOfApplication ? "it is the kubeconfig of one application" : nil)
  }
}
