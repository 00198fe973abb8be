import Certificates
import Inventory
import Text

extension TLS {
  static let noUnusedCertificates = Rule(
    "tls/no-unused-certificates",
    title: "The repository contains no unused expired certificates",
    problem: "Unreferenced expired certificate",
    severity: .medium, urgency: .other,
    why: """
      An expired certificate that no other file refers to is probably a leftover, or is used \
      outside the cluster. If it is applied, it can replace a valid one.
      """,
    fix: """
      If an application loads the whole directory, or something outside the repository uses the \
      certificate, replace it with a valid one. Otherwise, delete it along with its private key, \
      if present.
      """,
    needs: [.certificates],
    examples: """
      -- README.md --
      The shop.
      # passes
      -- certs/shop.crt --
      <server.crt>
      # fails
      -- certs/shop.crt --
      ↓<long-expired.crt>
      """,
    further: """
      # fails: it lies among the sources of an application, without its key
      -- Deployment --
      -- services/feeds/partners/bus.pem --
      ↓<expired.crt>
      # not applicable: it is audited without manifests, so tls/certificates-valid reports it
      -- services/feeds/partners/bus.pem --
      <expired.crt>
      # not applicable: an image is built with its folder
      -- Deployment --
      -- services/feeds/partners/bus.pem --
      <expired.crt>
      -- services/feeds/Dockerfile --
      ADD partners /etc/feeds
      # not applicable: a script uses it, so tls/certificates-valid reports it
      -- certs/shop.crt --
      <long-expired.crt>
      -- install.sh --
      kubectl create secret tls shop --cert certs/shop.crt --key certs/shop.key
      """,
    judging: \.distinctCertificates,
    where: { subject, _ in subject.use.host == nil && !subject.isInBundle },
    { subject, cluster in
      guard subject.certificate.isExpired(at: cluster.now) else { return .passes }
      guard let disuse = subject.disuse(in: cluster) else { return .notApplicable }
      return subject.fails(
        "expired on \(subject.certificate.notAfter.date), and \(disuse)")
    })
}

extension DistinctCertificate {
  /// Whether nothing refers to it, and it expired long ago or lies among the files of applications.
  func isUnused(in cluster: Cluster) -> Bool {
    // The program names such a file as its default, for runs outside the cluster.
    if use.isForDevelopment, copies.isEmpty, cluster.showsOnlyApplications { return true }
    let unused = cluster.inputs.unusedCertificates
    guard ([use] + copies).allSatisfy({ unused.contains($0.location) }) else { return false }
    return cluster.now.days(since: certificate.notAfter) > 365 || cluster.showsOnlyApplications
  }

  /// Why a fault of the certificate may harm nothing in the cluster.
  func disuse(in cluster: Cluster) -> String? {
    guard isUnused(in: cluster) else { return nil }
    return use.isForDevelopment ? "it was made for local development" : "no other file refers to it"
  }
}
