import Kubernetes
import YAML

/// The fields that were renamed or moved in cert-manager.io/v1.
enum CertManagerFields {
  /// The changes that the object needs, each beginning with a verb.
  ///
  /// cert-manager.io/docs `releases/upgrading/upgrading-0.10-0.11`, `releases/release-notes` of
  /// 0.14 to 1.0; `deploy/crds` of 1.5.
  static func changes(in object: Object) -> [String] {
    guard object.group == "certmanager.k8s.io" || object.group == "cert-manager.io" else {
      return []
    }
    switch object.kind {
    case "Issuer", "ClusterIssuer":
      let acme = object.spec["acme"]
      let old = ["http01", "dns01"].filter { acme?[$0] != nil }.map { "acme.\($0)" }
      return old.isEmpty ? [] : ["move \(old.joined(separator: " and ")) to the acme.solvers list"]
    case "Certificate":
      let moved = object.spec["acme"] == nil ? [] : ["move acme to the issuer's solvers"]
      return moved + renamed(certificate, in: object)
    case "CertificateRequest": return renamed([("csr", "request")], in: object)
    default: return []
    }
  }

  private static func renamed(_ names: [(old: String, new: String)], in object: Object) -> [String]
  {
    names.filter { object.spec?[$0.old] != nil }.map { "rename \($0.old) to \($0.new)" }
  }

  private static let certificate = [
    (old: "organization", new: "subject.organizations"), (old: "keySize", new: "privateKey.size"),
    (old: "keyAlgorithm", new: "privateKey.algorithm"),
    (old: "keyEncoding", new: "privateKey.encoding"), (old: "uriSANs", new: "uris"),
    (old: "emailSANs", new: "emailAddresses"),
  ]
}
