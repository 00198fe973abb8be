import Certificates
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let certificatesRenewed = Rule(
    "tls/certificates-renewed",
    title: "No certificate expires within 30 days",
    problem: "Certificate expires within 30 days",
    severity: .critical, urgency: .dated,
    why: """
      When a certificate expires, all connections that use it fail, often on all hosts at the same \
      time. A month leaves enough time to plan and test the renewal.
      """,
    fix: "Renew the certificate, and restart the components that use it.",
    aliases: ["certs-expiration", "SEC032"],
    needs: [.certificates],
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      # fails: only a week is left
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      ↓<expires-in-7-days.crt>
      # fails, mitigated: cert-manager renews it when 30 days are left
      -- Certificate --
      spec.secretName: web-tls
      -- Secret web-tls --
      type: kubernetes.io/tls
      data: {tls.crt: ↓<expires-in-25-of-90-days.crt>}
      """,
    further: """
      # passes
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <expires-in-60-days.crt>
      # not applicable
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <expired.crt>
      # passes: it is renewed when 10 days are left
      -- Certificate --
      spec: {secretName: web-tls, renewBefore: 240h}
      -- Secret web-tls --
      type: kubernetes.io/tls
      data: {tls.crt: <expires-in-25-of-90-days.crt>}
      # passes: the dump is older than the renewal
      -- Certificate --
      spec.secretName: web-tls
      -- Secret web-tls --
      type: kubernetes.io/tls
      data: {tls.crt: <expires-in-25-of-90-days.crt>}
      -- Node --
      status.conditions: [{type: Ready, lastHeartbeatTime: "2026-11-10T00:00:00Z"}]
      # not applicable: nothing refers to it, so tls/certificates-expiring reports it
      -- README.md --
      The shop.
      -- Deployment --
      -- services/feeds/partners/bus.pem --
      <expires-in-7-days.crt>
      """,
    judging: \.validCertificates
  ) { subject, cluster in
    if subject.isAppendedByKubelet || subject.isUnused(in: cluster) { return .notApplicable }
    let days = subject.daysLeft(at: cluster.now)
    let time: String? = days > 7 ? "more than a week is left" : nil
    if days < 30, let due = renewalTime(of: subject, in: cluster),
      (cluster.dumpTime ?? cluster.now).days(since: due) >= 1
    {
      return subject.fails(
        "\(subject.expiry(at: cluster.now)); cert-manager was due to renew it on \(due.date)",
        fix: lateRenewal
      ).mitigated(by: time)
    }
    guard subject.isDue(within: 30, at: cluster.now) else { return .passes }
    // The controller of Sealed Secrets makes a new key every 30 days by itself.
    if subject.smallHarm != nil, time != nil { return .notApplicable }
    return subject.fails(subject.expiry(at: cluster.now), fix: renewal(subject.use))
      .mitigated(by: subject.smallHarm).mitigated(by: time)
      .mitigated(by: personalCopy(subject, in: cluster))
  }

  /// When cert-manager renews the certificate of a Secret; nil if that is not known.
  /// cert-manager `pkg/util/pki/renewaltime.go`: by default, when a third of its life is left.
  private static func renewalTime(of subject: DistinctCertificate, in cluster: Cluster)
    -> Timestamp?
  {
    guard subject.use.source == .secret, subject.use.order == 0 else { return nil }
    let order = cluster.objects("Certificate", group: "cert-manager.io").first { order in
      guard let name = order.spec["secretName"]?.text, subject.title.hasSuffix(name),
        let secret = cluster.referenced("Secret", name, from: order)
      else { return false }
      return subject.title == "tls.crt of \(secret.title)"
    }
    guard let spec = order?.spec, spec["renewBeforePercentage"] == nil else { return nil }
    let end = subject.certificate.notAfter.seconds
    let life = end - subject.certificate.notBefore.seconds
    guard let written = spec["renewBefore"] else { return Timestamp(seconds: end - life / 3) }
    guard let before = written.text.flatMap(GoDuration.seconds), before > 0, Int64(before) < life
    else { return nil }
    return Timestamp(seconds: end - Int64(before))
  }
}
