import Certificates
import Inventory
import Text

extension TLS {
  static let noCommittedKeys = Rule(
    "tls/no-committed-keys",
    title: "Kubeconfigs in a repository contain no private keys",
    problem: "Kubeconfig with a private key in the repository",
    severity: .critical,
    why: """
      Anyone who can read the repository or its history can log in to the cluster with the file. A \
      client certificate cannot be revoked before it expires.
      """,
    fix: """
      Limit access to the API server to known addresses, and remove the file from the repository. \
      If it was ever pushed, replace the CA of the cluster: renewing the certificate leaves the \
      old one valid.
      """,
    examples: """
      -- .gitignore --
      *.log
      # fails
      -- admin.conf --
      apiVersion: v1
      kind: Config
      clusters: [{name: a, cluster: {server: "https://api.example.com"}}]
      users:
      - name: admin
        user:
          client-certificate-data: <administrator.crt>
          client-key-data: ↓<private.key>
      # fails, mitigated: the certificate is not that of an administrator
      -- admin.conf --
      apiVersion: v1
      kind: Config
      clusters: [{name: a, cluster: {server: "https://api.example.com"}}]
      users:
      - name: admin
        user:
          client-certificate-data: <client-only.crt>
          client-key-data: ↓<private.key>
      # passes
      -- admin.conf --
      apiVersion: v1
      kind: Config
      users: [{name: admin, user: {exec: {command: kubelogin}}}]
      # not applicable: a cluster on the machine of a developer
      -- admin.conf --
      apiVersion: v1
      kind: Config
      clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443"}}]
      users:
      - name: admin
        user:
          client-certificate-data: <administrator.crt>
          client-key-data: <private.key>
      """,
    judging: \.kubeconfigs
  ) { kubeconfig, cluster in
    guard cluster.inputs.isRepository, kubeconfig.host == nil else { return .notApplicable }
    for user in kubeconfig.users {
      guard let key = user.key, let certificate = user.certificates.first,
        certificate.notAfter > cluster.now
      else { continue }
      if kubeconfig.clusters.allSatisfy({ Endpoint($0.server)?.isLoopback ?? true }) {
        return .notApplicable
      }
      return .fails("contains the private key of user \(user.name)", at: key, whateverValue: true)
        .mitigated(by: user.administratorGroup == nil ? "it may have few permissions" : nil)
    }
    return .passes
  }
}
