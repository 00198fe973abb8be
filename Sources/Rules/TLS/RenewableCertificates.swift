import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let renewableCertificates = Rule(
    "tls/renewable-certificates",
    title: "cert-manager can renew every Certificate",
    problem: "Certificate cannot be renewed",
    severity: .high, urgency: .dated,
    why: """
      cert-manager cannot renew a Certificate whose issuer does not exist, or whose renewBefore \
      is not shorter than its duration. Two Certificates with the same Secret keep overwriting it. \
      If renewals keep failing, the certificate expires.
      """,
    fix: """
      Point issuerRef to an issuer that exists, set renewBefore to a third of duration, and use \
      a different secretName for each Certificate.
      """,
    aliases: [
      "cert-manager/limit-duration", "limit-duration", "restrict-issuer", "limit-dnsnames",
    ],
    examples: """
      -- Certificate --
      spec.issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      spec.secretName: web-tls
      spec.duration: 2160h
      spec.renewBefore: 720h
      # passes
      # fails, mitigated
      -- Certificate --
      spec.issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      spec.secretName: web-tls
      spec.duration: 24h
      spec.renewBefore: ↓24h
      # fails, mitigated: the default duration is 90 days
      -- Certificate --
      spec.issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      spec.secretName: web-tls
      spec.renewBefore: ↓2400h
      # fails, mitigated: two Certificates with the same Secret
      -- Certificate api --
      spec.issuerRef: {name: letsencrypt, kind: ClusterIssuer}
      spec.secretName: ↓web-tls
      # fails, mitigated: more than a month is left
      -- Certificate api --
      status:
        notAfter: "2027-02-01T00:00:00Z"
        renewalTime: ↓"2026-11-01T00:00:00Z"
        lastFailureTime: "2026-11-19T00:00:00Z"
      """,
    further: """
      # fails: the renewal failed
      -- Certificate api --
      status:
        notAfter: "2026-12-01T00:00:00Z"
        renewalTime: ↓"2026-11-01T00:00:00Z"
        lastFailureTime: "2026-11-19T00:00:00Z"
      # passes: the status may be older than the renewal
      -- Certificate api --
      status: {notAfter: "2026-12-01T00:00:00Z", renewalTime: "2026-11-01T00:00:00Z"}
      """,
    judging: \.certificatesToRenew
  ) { certificate, cluster in
    let spec = certificate.spec
    var faults = Faults()
    let noDate = "there is no sign that it expires soon"
    let duration = spec["duration"]?.text.flatMap(GoDuration.seconds) ?? 2160 * 3600
    if let node = spec["renewBefore"], let before = node.text.flatMap(GoDuration.seconds),
      before >= duration
    {
      let failure = Verdict.fails(
        "has renewBefore \(node.text ?? ""), which is not shorter than its duration",
        at: node.location)
      faults.add(failure.mitigated(by: noDate), as: "renewBefore")
    }
    if let node = spec["secretName"], let other = cluster.sharing(node, of: certificate) {
      let failure = Verdict.fails(
        "uses the Secret \(node.text ?? ""), which \(other.title) also uses", at: node.location,
        related: [Related("other Certificate", at: other.location)])
      faults.add(failure.mitigated(by: noDate), as: "secretName")
    }
    let status = certificate.node["status"]
    guard let due = status["renewalTime"], let moment = status.time("renewalTime"),
      let end = status.time("notAfter")
    else { return faults.verdict ?? .passes }
    // A status may be old, so the clock alone does not show that a renewal is late.
    let hasFailed =
      status["lastFailureTime"].given != nil
      || status["conditions"].items.contains {
        $0["type"]?.text == "Issuing" && $0["reason"]?.text == "Failed"
      }
    let seen =
      cluster.dumpTime
      ?? (hasFailed ? cluster.now : cluster.earliestDumpTime(of: certificate) ?? moment)
    let days = seen.days(since: moment)
    if days < 1 {
      if let verdict = faults.verdict { return verdict }
      return cluster.dumpTime == nil && cluster.now.days(since: moment) >= 1
        ? .notAssessed(missing: .other("the Certificate's current status")) : .passes
    }
    let failure = Verdict.fails(
      "is \(counted(days, "day")) overdue for renewal, and is valid until \(end.date)",
      at: due.location, fix: lateRenewal
    ).mitigated(by: end.days(since: cluster.now) < 30 ? nil : "at least 30 days are left")
    faults.add(failure, as: end < cluster.now ? "expired" : "overdue")
    return faults.verdict ?? failure
  }

  static let lateRenewal: Fix = """
    Run cmctl status certificate NAME -n NAMESPACE to see why the renewal fails. Fix the cause, \
    and then run cmctl renew NAME -n NAMESPACE.
    """
}

extension Cluster {
  fileprivate var certificatesToRenew: [Object] {
    objects("Certificate", group: "cert-manager.io")
  }

  /// An earlier Certificate in the same folder and namespace with the same Secret. One of the same
  /// name is a variant of this one.
  fileprivate func sharing(_ secret: Node, of certificate: Object) -> Object? {
    for other in certificatesToRenew {
      if other.node.location == certificate.node.location { return nil }
      let sharesSecret =
        other.spec["secretName"]?.text == secret.text && other.namespace == certificate.namespace
        && other.folder == certificate.folder && other.name != certificate.name
      if sharesSecret { return other }
    }
    return nil
  }
}
