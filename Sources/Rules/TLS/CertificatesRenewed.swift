import Certificates
import Inventory
import Text

extension TLS {
  static let certificatesRenewed = Rule(
    "tls/certificates-renewed",
    title: "No certificate expires within 30 days",
    problem: "Certificate expires within 30 days",
    severity: .high,
    why: """
      When a certificate expires, all connections that use it fail, often on all hosts at the same \
      time. A month leaves enough time to plan and test the renewal.
      """,
    fix: "Renew the certificate, and restart the components that use it.",
    aliases: ["certs-expiration", "SEC032"],
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <expires-in-60-days.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<expires-in-7-days.crt>
      # not applicable
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <expired.crt>
      """,
    judging: \.validCertificates
  ) { subject, cluster in
    guard subject.isDue(within: 30, at: cluster.now) else { return .passes }
    return subject.fails(subject.expiry(at: cluster.now), fix: renewal(subject.use))
      .mitigated(by: subject.smallHarm)
  }
}
