import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let pairedKeys = Rule(
    "tls/paired-keys",
    title: "Certificate and key flags refer to a matching pair",
    problem: "Flag points to another certificate's key",
    severity: .critical, urgency: .broken,
    why: """
      A component does not start if its private key does not belong to its certificate. The error \
      stays hidden until the next restart.
      """,
    fix: """
      Point the key flag at the key that matches the component's certificate.
      """,
    needs: [.certificates],
    examples: """
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # passes
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/apiserver.crt --tls-private-key-file=/etc/kubernetes/pki/apiserver.key
      # fails
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/apiserver.crt ↓--tls-private-key-file=/etc/kubernetes/pki/ca.key
      """,
    further: """
      # not applicable: nothing uses old.crt, so old.key may have been replaced
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/ca.crt --tls-private-key-file=/etc/kubernetes/pki/old.key
      -- hosts/cp-1/etc/kubernetes/pki/old.crt --
      <server.crt>
      # fails
      cp-1$ kube-controller-manager --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt ↓--cluster-signing-key-file=/etc/kubernetes/pki/sa.key
      -- hosts/cp-1/etc/kubernetes/pki/sa.key --
      <other.pub>
      """,
    judging: \.everyComponent
  ) { component, cluster in
    func certificate(at path: String) -> CertificateUse? {
      cluster.trust.certificateFile(at: path, on: component.host).flatMap {
        $0.location.path.hasSuffix(path) ? $0 : nil
      }
    }
    var verdict = Verdict.notApplicable
    for (flag, keyFlag) in keyFlags where component.has(flag) && component.has(keyFlag) {
      // A key belongs to the certificate of the same name; tls/matching-keys checks that.
      guard let key = component[keyFlag].value, key.hasSuffix(".key"),
        let own = component[flag].value.flatMap(certificate)
      else { continue }
      let fix = Fix("Set --\(keyFlag) to the key of \(own.fileName).")
      guard let other = certificate(at: key.dropLast(4) + ".crt") else {
        guard let found = cluster.trust.keys(at: key, near: component.location.file).first,
          found.location.path.hasSuffix(key), found.key != own.certificate.publicKey
        else { continue }
        return .fails(
          "uses \(own.fileName) with \(found.title), which is not its key",
          at: component[keyFlag].location, fix: fix)
      }
      if own.certificate.publicKey == other.certificate.publicKey {
        verdict = .passes
        continue
      }
      // An unused certificate may be an old one, whose key has been replaced.
      let isInUse = keyFlags.contains {
        component[$0.certificate].value?.lastPiece("/") == other.fileName[...]
      }
      if isInUse || other.certificate.isCA {
        return .fails(
          "uses \(own.fileName) with the key of \(other.fileName)", at: component[keyFlag].location,
          fix: fix)
      }
    }
    return verdict
  }

  private static let keyFlags: [(certificate: String, key: String)] = [
    ("tls-cert-file", "tls-private-key-file"), ("kubelet-client-certificate", "kubelet-client-key"),
    ("etcd-certfile", "etcd-keyfile"), ("proxy-client-cert-file", "proxy-client-key-file"),
    ("cluster-signing-cert-file", "cluster-signing-key-file"), ("cert-file", "key-file"),
    ("peer-cert-file", "peer-key-file"),
  ]
}
