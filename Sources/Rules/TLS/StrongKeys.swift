import Certificates
import Inventory

extension TLS {
  static let strongKeys = Rule(
    "tls/strong-keys",
    title: "Certificates have strong keys",
    problem: "Certificate has a weak key",
    severity: .high,
    why: """
      RSA keys below 2048 bits can be broken with enough computing power. The attacker can then \
      impersonate the server or, with a CA key, issue certificates. Many TLS libraries also reject \
      such keys.
      """,
    fix: "Issue a new certificate with an ECDSA P-256 key or an RSA key of at least 2048 bits.",
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<short-key.crt>
      # fails, mitigated: nothing refers to it
      -- README.md --
      The shop.
      -- Deployment --
      -- services/feeds/partners/bus.pem --
      ↓<short-key.crt>
      """,
    judging: \.distinctKeys
  ) { subject, cluster in
    let key = subject.certificate.publicKey
    switch key.algorithm {
    case .rsa:
      guard let bits = key.bits, bits < 2048 else { return .passes }
      return subject.failsByKey("has a \(bits)-bit RSA key; the minimum is 2048 bits", cluster)
    case .ecdsa:
      guard let bits = key.bits, bits < 224 else { return .passes }
      return subject.failsByKey("has a \(bits)-bit ECDSA key; the minimum is 224 bits", cluster)
    case .dsa:
      return subject.failsByKey("has a DSA key, which TLS libraries reject", cluster)
    case .ed25519, .ed448, .other:
      return .passes
    }
  }
}

extension DistinctCertificate {
  fileprivate func failsByKey(_ message: String, _ cluster: Cluster) -> Verdict {
    Verdict.fails(
      message, related: copies.prefix(8).map { Related("same key", at: $0.location) },
      fix: certificate.isCA ? Self.fixOfAuthority : nil
    ).mitigated(by: disuse(in: cluster))
  }

  private static let fixOfAuthority: Fix = """
    Create a new CA, and make all hosts and clients trust both the old and the new one. Then \
    reissue all certificates with the new CA, and remove the old one last. With kops, run kops \
    create keypair, promote and distrust, each followed by kops update cluster --yes and kops \
    rolling-update cluster --yes.
    """
}

extension Cluster {
  /// One certificate per key, with all others that have the same key as its copies.
  fileprivate var distinctKeys: [DistinctCertificate] {
    var found: [DistinctCertificate] = []
    var positions: [[UInt8]: Int] = [:]
    for subject in distinctCertificates {
      let key = subject.certificate.publicKey.encoding
      if let position = positions[key] {
        found[position].copies += [subject.use] + subject.copies
      } else {
        positions[key] = found.count
        found.append(subject)
      }
    }
    return found
  }
}
