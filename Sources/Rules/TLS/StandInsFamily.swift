import Certificates
import Inventory
import Text

// Certificates that protect little.
extension DistinctCertificate {
  /// Why no connection fails when it expires.
  var smallHarm: String? {
    if certificate.isForSealing { return "existing SealedSecrets can still be decrypted" }
    if !isStandIn { return nil }
    let name = isOnlyForLocalhost ? "for localhost" : "with the common name *"
    return "it is self-signed \(name), and may only be a placeholder"
  }

  var isStandIn: Bool {
    // No client accepts `*` as the name of a host.
    let isForNoHost =
      certificate.subject.commonName == "*" && certificate.subjectAlternativeNames.isEmpty
    return certificate.isSelfIssued && (isOnlyForLocalhost || isForNoHost) && isOutsideOfCluster
  }

  /// Whether its own name or that of its issuer says that it is for tests.
  var isForTests: Bool {
    let words = (certificate.issuer.commonName ?? "").lowercased().pieces(atAnyOf: " -_")
    return isOutsideOfCluster
      && (isOnlyForLocalhost
        || ["test", "dummy", "fake", "mkcert"].contains(where: words.contains))
  }

  private var isOnlyForLocalhost: Bool {
    certificate.subject.commonName == "localhost"
      && certificate.subjectAlternativeNames.allSatisfy {
        switch $0 {
        // RFC 6761 reserves the names below `localhost`.
        case .dns(let name):
          name.lastPiece(".") == "localhost"
            || ["localhost.localdomain", "127.0.0.1"].contains(name)
        case .ip(let address): URLHost.isLoopback(address)
        default: false
        }
      }
  }

  private var isOutsideOfCluster: Bool {
    use.source == .file && hostName == nil && !use.location.path.holds("kube")
      && !use.location.path.holds("etcd")
  }
}
