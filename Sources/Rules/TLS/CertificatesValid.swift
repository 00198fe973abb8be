import Certificates
import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let certificatesValid = Rule(
    "tls/certificates-valid",
    title: "All certificates are currently valid",
    problem: "Certificate is expired or not yet valid",
    severity: .critical, urgency: .broken,
    why: """
      Clients reject an expired certificate, and their connections fail. If it belongs to the API \
      server or etcd, the whole control plane stops; if it belongs to a webhook, requests that \
      match the webhook are rejected.
      """,
    fix: "Renew the certificate, and restart the components that use it.",
    aliases: ["certs-expiration", "SEC032", "certificates"],
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<expired.crt>
      # fails, mitigated: it is a personal copy beside the manifests
      -- Deployment --
      -- admin.yaml --
      apiVersion: v1
      kind: Config
      clusters: [{name: a, cluster: {server: "https://api.example.com"}}]
      users: [{name: admin, user: {client-certificate-data: ↓<expired.crt>}}]
      # fails, mitigated: the controller of Sealed Secrets ignores the dates
      -- sealing.crt --
      ↓<sealing.crt>
      """,
    further: """
      # fails
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<not-yet-valid.crt>
      # not assessed: tls/current-bundles reports the expired one
      -- clients.pem --
      <server.crt>
      <administrator.crt>
      <expired.crt>
      # passes: an Order of cert-manager is only the record of a certificate
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      -- order.yaml --
      apiVersion: acme.cert-manager.io/v1
      kind: Order
      metadata: {name: web-1}
      status: {certificate: <expired.crt>}
      """,
    judging: \.distinctCertificates,
    where: { !$0.isAppendedByKubelet && !$0.isUnused(in: $1) },
    validUnlessInBundle)

  /// tls/current-bundles judges the certificates in bundles.
  @Sendable
  private static func validUnlessInBundle(_ subject: DistinctCertificate, _ cluster: Cluster)
    -> Verdict
  {
    let verdict = currentlyValid(subject, cluster)
    guard subject.isInBundle else { return verdict }
    if case .fails = verdict { return .reportedElsewhere }
    return .notApplicable
  }

  /// Fails a certificate that is expired or not yet valid.
  @Sendable
  static func currentlyValid(_ subject: DistinctCertificate, _ cluster: Cluster) -> Verdict {
    let certificate = subject.certificate
    if certificate.isExpired(at: cluster.now) {
      // An old authority does no harm in a list of those that are trusted.
      if cluster.hasSuccessor(subject.use) { return .passes }
      // In the cluster, the program has replaced what the file had at first.
      if subject.use.source == .bundle, !cluster.isWhole, cluster.renewsBundles {
        return .notAssessed(missing: .other("the caBundle in the cluster, which a program renews"))
      }
      let days = cluster.now.days(since: certificate.notAfter)
      // Nothing that verifies it has worked for a year.
      if subject.isStandIn, days > 365 { return .notApplicable }
      let ago = "\(days == 0 ? "less than a day" : counted(days, "day")) ago"
      if let reason = personalCopy(subject, in: cluster) {
        return subject.fails(
          "has a certificate that expired \(ago), on \(certificate.notAfter.date)",
          fix: "Get a new kubeconfig, and check whether the cluster's certificates are just as old."
        ).mitigated(by: reason)
      }
      if isOfUser(subject, in: cluster) {
        return subject.fails(
          "expired \(ago), on \(certificate.notAfter.date)",
          fix:
            "If the user still needs access, submit and approve a new CertificateSigningRequest. Otherwise, delete the file."
        ).mitigated(by: "only that user is locked out")
      }
      return subject.fails(
        "expired \(ago), on \(certificate.notAfter.date)", fix: renewal(subject.use)
      ).mitigated(by: subject.smallHarm ?? unverified(subject, in: cluster))
    }
    if certificate.isNotYetValid(at: cluster.now) {
      return subject.fails(
        "is not valid before \(certificate.notBefore)",
        fix: """
          Check the date of this audit (--now) and the clock of the host that signed the certificate. \
          If that clock was wrong, correct it and issue the certificate again.
          """)
    }
    return .passes
  }

  /// A kubelet signs its own certificate as `HOST-ca@TIME` (client-go `util/cert/cert.go`).
  private static func unverified(_ subject: DistinctCertificate, in cluster: Cluster) -> String? {
    guard subject.location.path.lastPiece("/") == "kubelet.crt",
      subject.certificate.issuer.commonName?.holds("-ca@") == true,
      !cluster.apiServers.contains(where: { $0["kubelet-certificate-authority"].isSet })
    else { return nil }
    return "the kubelet signed it itself, and by default the API server does not verify it"
  }

  /// Whether it is a file for which the input has a request for a client certificate of that name.
  private static func isOfUser(_ subject: DistinctCertificate, in cluster: Cluster) -> Bool {
    guard subject.use.source == .file, subject.use.host == nil, subject.copies.isEmpty,
      subject.certificate.subjectAlternativeNames.isEmpty,
      let name = subject.certificate.subject.commonName, !name.hasPrefix("system:")
    else { return false }
    return cluster.objects("CertificateSigningRequest", named: name).first?.spec["signerName"]?.text
      == "kubernetes.io/kube-apiserver-client"
  }

  /// Why the certificate may only be in the kubeconfig of a person; nil if nothing says so.
  static func personalCopy(_ subject: DistinctCertificate, in cluster: Cluster) -> String? {
    // An installer writes the kubeconfigs of components on the hosts, with these endings.
    let isBesideInstaller =
      subject.use.host == nil && cluster.apiServers.first?.source == .installer
      && !subject.location.path.hasSuffix(".conf")
      && !subject.location.path.hasSuffix(".kubeconfig")
    guard subject.use.source == .kubeconfigUser, subject.copies.isEmpty,
      subject.location.file.enclosing == nil, isBesideInstaller || cluster.showsOnlyApplications
    else { return nil }
    return "it may only be an old copy of somebody's kubeconfig"
  }
}

extension Cluster {
  /// Whether a program may write the `caBundle` of webhooks or custom resources, as those with
  /// certificate rotation do.
  fileprivate var renewsBundles: Bool {
    roles.contains { role in
      role.rules.contains { rule in
        (rule.allows("update") || rule.allows("patch"))
          && (rule.covers("customresourcedefinitions", in: "apiextensions.k8s.io")
            || rule.covers("validatingwebhookconfigurations", in: "admissionregistration.k8s.io")
            || rule.covers("mutatingwebhookconfigurations", in: "admissionregistration.k8s.io"))
      }
    }
  }
}
