import Certificates
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let readableSecrets = Rule(
    "tls/readable-secrets",
    title: "Certificates in Secrets are valid PEM",
    problem: "Secret contains an unreadable certificate",
    severity: .medium, urgency: .broken,
    why: """
      An ingress controller that cannot read a certificate serves its own default certificate, \
      which clients do not trust. Other servers do not start. The API server does not check the \
      content of a Secret.
      """,
    fix: """
      Set the value to the complete PEM file. For tls.crt in a TLS Secret, run kubectl create \
      secret tls NAME -n NAMESPACE --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl \
      apply -f -.
      """,
    examples: """
      # passes
      -- Secret shop-tls --
      type: kubernetes.io/tls
      data: {tls.crt: <administrator.crt>}
      # fails
      -- Secret shop-tls --
      type: kubernetes.io/tls
      stringData: {tls.crt: ↓"-----BEGIN CERTIFICATE-----\\nMIIB"}
      """,
    further: """
      # fails: the same in base64
      -- Secret shop-tls --
      type: kubernetes.io/tls
      data: {tls.crt: ↓LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUI=}
      # not applicable: a placeholder
      -- Secret shop-tls --
      type: kubernetes.io/tls
      stringData: {tls.crt: "-----BEGIN CERTIFICATE-----\\n...\\n-----END CERTIFICATE-----"}
      # not applicable
      -- Secret shop-tls --
      type: kubernetes.io/tls
      stringData: {tls.crt: "${CERTIFICATE}"}
      # not applicable
      -- Secret shop-tls --
      type: kubernetes.io/tls
      data: {password: YQ==}
      """,
    judging: \.certificateValues
  ) { value, _ in
    guard let problem = value.content.problems.first else {
      return value.content.entries.isEmpty ? .notApplicable : .passes
    }
    return .fails("contains an invalid certificate: it \(problem.message)")
  }
}

/// A value of a Secret whose key is the name of a certificate file.
private struct CertificateValue: ObjectSubject {
  let object: Object
  let key: String
  let node: Node
  let content: CertificateFile

  var title: String { "\(key) of \(object.title)" }
  var location: Location { node.location }
}

extension Cluster {
  fileprivate var certificateValues: [CertificateValue] {
    secrets.flatMap { secret in
      ["data", "stringData"].flatMap { field in
        secret.node[field].entries.compactMap { entry in
          guard entry.key.hasSuffix(".crt"), let text = entry.value.text,
            let bytes = field == "data" ? Base64.decode(text.utf8) : Array(text.utf8),
            !Self.isAbridged(bytes)
          else { return nil }
          return CertificateValue(
            object: secret, key: entry.key, node: entry.value, content: CertificateFile(bytes))
        }
      }
    }
  }

  /// Whether the text has an ellipsis or template characters, which never occur in PEM.
  private static func isAbridged(_ bytes: [UInt8]) -> Bool {
    bytes.contains { "<{$*".utf8.contains($0) } || bytes.firstRange(of: Array("...".utf8)) != nil
      || bytes.firstRange(of: Array("…".utf8)) != nil
  }
}
