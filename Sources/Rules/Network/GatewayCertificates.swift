import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let gatewayCertificates = Rule(
    "network/gateway-certificates",
    title: "Gateway TLS Secrets exist",
    problem: "TLS Secret does not exist",
    severity: .high, urgency: .broken,
    why: """
      A listener whose certificate is missing is not programmed, so its port accepts no connections.
      """,
    fix: """
      Create the Secret, or let cert-manager create it. If the Secret is in another namespace, add \
      a ReferenceGrant there.
      """,
    aliases: ["C-0302", "NET015"],
    needs: [.wholeCluster],
    examples: """
      -- Secret other --
      type: kubernetes.io/tls
      -- Gateway --
      spec.listeners: [{name: https, port: 443, tls: {certificateRefs: [{name: ↓web-tls}]}}]
      # passes, complete
      -- Secret web-tls --
      type: kubernetes.io/tls
      # fails, complete
      """,
    further: """
      # not assessed, complete: the input has no Secrets
      -- no Secret other --
      # passes, complete: cert-manager creates the Secret
      -- Gateway --
      metadata.annotations: {cert-manager.io/issuer: own}
      spec.listeners: [{name: https, port: 443, tls: {certificateRefs: [{name: web-tls}]}}]
      # fails, complete: the Certificate makes the Secret in another namespace
      -- certificate.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: bank}
      spec: {secretName: web-tls}
      """,
    judging: \.gateways
  ) { gateway, cluster in
    let references = gateway.spec["listeners"].items.flatMap {
      $0["tls"]["certificateRefs"].items
    }
    if references.isEmpty { return .notApplicable }
    let areOwn =
      gateway.namespace == nil
      || references.allSatisfy {
        $0["namespace"]?.text ?? gateway.namespace == gateway.namespace
      }
    // cert-manager issues only into the namespace of the Gateway.
    if gateway.asksForCertificates, areOwn { return .passes }
    if cluster.objects("Secret", group: "").isEmpty {
      return .notAssessed(missing: .objects("Secret"))
    }
    var faults = Faults()
    for reference in references where reference["kind"]?.text ?? "Secret" == "Secret" {
      guard let name = reference["name"], let text = name.text else { continue }
      let namespace = reference["namespace"]?.text ?? gateway.namespace
      let exists = cluster.objects("Secret", named: text).contains {
        $0.group.isEmpty && ($0.namespace == namespace || $0.namespace == nil)
      }
      let mayBeIssued = cluster.objects("Certificate").contains {
        $0.namespace == nil && $0.spec["secretName"]?.text == text
      }
      if !exists, !mayBeIssued, !cluster.makes("Secret", text, for: gateway, in: namespace) {
        faults.add(
          Verdict.fails("uses Secret \(text), which does not exist", at: name.location).missing(
            text),
          as: "Secret \(text.asSecretName)", cause: text)
      }
      if let namespace, let own = gateway.namespace, namespace != own,
        !cluster.traffic.grants.allow("Secret", text, in: namespace, to: gateway)
      {
        faults.add(
          Verdict.fails(
            "uses Secret \(text) in \(namespace), which has no ReferenceGrant for it",
            at: name.location), as: "grant for \(text.asSecretName)", cause: "\(namespace)/\(text)")
      }
    }
    return faults.verdict ?? .passes
  }
}
