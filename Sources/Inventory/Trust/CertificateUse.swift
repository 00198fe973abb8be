public import Certificates
public import Text

/// A certificate with the place it was found in.
public final class CertificateUse: Sendable {
  /// What the certificate was found in.
  public enum Source: Sendable, Hashable {
    /// A file of its own; its path tells what it is for.
    case file
    /// The CA or a user of a kubeconfig.
    case kubeconfigAuthority, kubeconfigUser
    /// The `tls.crt` or `ca.crt` of a Secret.
    case secret
    /// The `caBundle` of a webhook, an APIService or a CRD's conversion.
    case bundle
    /// Anywhere else in a document, such as a ConfigMap or an installer's configuration.
    case document
  }

  public let certificate: Certificate
  public let source: Source
  public let host: String?
  /// `hosts/cp-1/…/apiserver.crt`, `user kubernetes-admin of admin.conf`, `Secret shop/tls`.
  public let title: String
  public let location: Location
  /// Position in its file, 0 for the leaf of a chain.
  public let order: Int

  public init(
    certificate: Certificate, source: Source, host: String?, title: String, location: Location,
    order: Int
  ) {
    self.certificate = certificate
    self.source = source
    self.host = host
    self.title = title
    self.location = location
    self.order = order
  }

  /// The last part of the file's path, such as `apiserver.crt`.
  public var fileName: String { String(location.path.lastPiece("/")) }
}

extension CertificateUse {
  /// Whether it is a file that a developer's own CA has signed (FiloSottile/mkcert `cert.go`).
  public var isForDevelopment: Bool {
    source == .file && certificate.issuer.organizations.contains("mkcert development CA")
  }

  /// Whether `kubeadm certs renew all` renews it.
  ///
  /// kubernetes `cmd/kubeadm/app/phases/certs/renewal/manager.go`: the leaf certificates and
  /// kubeconfigs that kubeadm creates, except the kubelet's.
  public var isOfKubeadm: Bool {
    let path = location.path
    if source == .kubeconfigUser {
      let names = ["admin.conf", "super-admin.conf", "controller-manager.conf", "scheduler.conf"]
      return names.contains { path.hasSuffix("etc/kubernetes/\($0)") }
    }
    let names = [
      "apiserver.crt", "apiserver-kubelet-client.crt", "apiserver-etcd-client.crt",
      "front-proxy-client.crt", "etcd/server.crt", "etcd/peer.crt", "etcd/healthcheck-client.crt",
    ]
    return source == .file && names.contains { path.hasSuffix("etc/kubernetes/pki/\($0)") }
  }
}

extension TrustFacts {
  /// The first certificate in the file at a path on a host.
  public func certificateFile(at path: String?, on host: String) -> CertificateUse? {
    guard let path, let name = path.pieces("/").last else { return nil }
    let files = cluster.certificates.filter {
      $0.source == .file && $0.host == host && $0.order == 0
    }
    if let exact = files.first(where: { $0.location.path.hasSuffix(path) }) { return exact }
    let named = files.filter { $0.fileName == name }
    return named.count == 1 ? named.first { !HostPath.areTwins($0.location.path, path) } : nil
  }
}
