import Certificates
import Inventory

extension TLS {
  static let strongSignatures = Rule(
    "tls/strong-signatures",
    title: "Certificates are signed with SHA-2",
    problem: "Certificate has a weak signature",
    severity: .high,
    why: """
      Go rejects certificates that are signed with MD5 or SHA-1 (since Go 1.18), so Kubernetes \
      components and clients cannot connect. An attacker can transfer such a signature to a forged \
      certificate.
      """,
    fix: "Issue a new certificate that is signed with SHA-256.",
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<sha-1.crt>
      # fails, mitigated: nothing refers to it
      -- README.md --
      The shop.
      -- Deployment --
      -- services/feeds/partners/bus.pem --
      ↓<sha-1.crt>
      """,
    judging: \.distinctCertificates
  ) { subject, cluster in
    let certificate = subject.certificate
    // The signature of a root is never verified: it is trusted because it is in the file.
    if certificate.isSelfIssued || !certificate.signatureAlgorithm.isWeak { return .passes }
    return subject.fails("is signed with \(certificate.signatureAlgorithm.name)")
      .mitigated(by: subject.disuse(in: cluster))
  }
}
