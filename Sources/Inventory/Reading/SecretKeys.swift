import Certificates
import Text
import YAML

/// Finds the private keys among the values of a Secret.
enum SecretKeys {
  /// The values of a Secret with their bytes: first those under `data`, decoded.
  static func values(of secret: Node) -> [(Node, [UInt8])] {
    secret["data"].entries.map { ($0.value, Base64.decode(($0.value.text ?? "").utf8) ?? []) }
      + secret["stringData"].entries.map { ($0.value, Array(($0.value.text ?? "").utf8)) }
  }

  /// The values with a key that has no passphrase, and is not that of a certificate for internal use.
  static func privateKeys(among values: [(Node, [UInt8])]) -> [Node] {
    let candidates = values.filter { $1.holds("PRIVATE KEY-----") }
    if candidates.isEmpty { return [] }
    let certificates = values.flatMap { CertificateFile($1).entries }.map(\.certificate)
    let minor = certificates.filter(isInternal).map(\.publicKey)
    return candidates.filter { _, bytes in
      // The key of a service account of Google Cloud is in a string of JSON.
      let text = String(decoding: bytes, as: UTF8.self).pieces(around: "\\n").joined(
        separator: "\n")
      // In values of Helm, it is indented.
      let pem = text.pieces(atAnyOf: "\"\n").map { $0.drop { $0 == " " } }.joined(separator: "\n")
      return isOpenSSHKey(pem)
        || KeyFile(Array(pem.utf8)).entries.contains { $0.isPrivate && !minor.contains($0.key) }
    }.map(\.0)
  }

  /// Whether it is a server's own, signed by itself or only for names inside the cluster.
  private static func isInternal(_ certificate: Certificate) -> Bool {
    if certificate.isCA, certificate.keyUsage.contains(.keyCertSign) { return false }
    let names = certificate.subjectAlternativeNames
    if certificate.isSelfIssued { return !certificate.isCA || !names.isEmpty }
    return !names.isEmpty
      && names.allSatisfy { name in
        guard case .dns(let host) = name else { return true }
        return !host.holds(".") || host.hasSuffix(".svc") || host.holds(".svc.")
          || names.contains(.dns(host + ".svc"))
      }
  }

  /// OpenSSH, PROTOCOL.key: `openssh-key-v1`, then the cipher `none`.
  private static func isOpenSSHKey(_ text: String) -> Bool {
    text.holds("b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQ")
      && (text.pieces(around: "-----").map(\.utf8.count).max() ?? 0) > 300
  }
}
