import Inventory
import Kubernetes
import YAML

extension TLS {
  static let matchingSecretKeys = Rule(
    "tls/matching-secret-keys",
    title: "The key in a TLS Secret belongs to its certificate",
    problem: "Secret's key and certificate do not match",
    severity: .high, urgency: .broken,
    why: """
      A server cannot use a mismatched key and certificate. Ingress controllers then serve their \
      default certificate, and clients refuse the connection.
      """,
    fix: """
      Recreate the Secret with this certificate's key. In tls.crt, the server certificate must \
      come before the CA certificates.
      """,
    examples: """
      # passes
      -- Secret --
      data:
        tls.crt: <service-account-authority.crt>
        tls.key: <private.key>
      # fails
      -- Secret --
      data:
        tls.crt: <server.crt>
        tls.key: ↓<private.key>
      """,
    judging: \.secrets
  ) { secret, cluster in
    guard let key = secret.node["data"]["tls.key"],
      let fits = cluster.inputs.secrets.fitsCertificate(key)
    else { return .notApplicable }
    return fits
      ? .passes
      : .fails("has a key that does not match the first certificate in tls.crt", at: key.location)
  }
}
