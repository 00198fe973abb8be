import Certificates
import Inventory

extension TLS {
  static let versionThree = Rule(
    "tls/version-three",
    title: "Certificates are X.509 version 3",
    problem: "Certificate is not X.509 version 3",
    severity: .low,
    why: """
      X.509 versions 1 and 2 have no extensions, so Go clients reject them as server certificates. \
      These certificates also do not state whether they are a CA, so Go treats any that appear in \
      a CA file as one.
      """,
    fix: """
      Issue a new certificate with extensions. With openssl x509 -req, this requires the option \
      -extfile.
      """,
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/admin.crt --
      ↓<version-one.crt>
      """,
    judging: \.distinctCertificates
  ) { subject, _ in
    if subject.certificate.isForSealing { return .notApplicable }
    let version = subject.certificate.version
    return version < 3 ? subject.fails("is an X.509 version \(version) certificate") : .passes
  }
}
