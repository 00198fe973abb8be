import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let ingressSecrets = Rule(
    "network/ingress-secrets",
    title: "Ingress TLS Secrets exist",
    problem: "TLS Secret does not exist",
    severity: .high, urgency: .broken,
    why: """
      Without the Secret, the controller serves its own self-signed certificate, which browsers \
      reject. Traffic from clients that skip verification can be intercepted.
      """,
    fix: "Create the Secret in the namespace of the Ingress, or let cert-manager create it.",
    aliases: ["C-0263", "NET003"],
    needs: [.wholeCluster],
    examples: """
      -- Secret other --
      type: kubernetes.io/tls
      -- Ingress --
      spec.tls: [{hosts: [shop.example.com], secretName: ↓web-tls}]
      # fails, complete
      # passes, complete
      -- Secret web-tls --
      type: kubernetes.io/tls
      """,
    further: """
      # passes, complete
      -- Ingress --
      metadata.annotations: {cert-manager.io/cluster-issuer: letsencrypt}
      spec.tls: [{hosts: [shop.example.com], secretName: web-tls}]
      # passes, complete
      -- Certificate --
      spec: {secretName: web-tls}
      # not assessed, complete: the input has no Secrets
      -- no Secret other --
      # fails, complete: no annotation names an issuer
      -- Ingress --
      metadata.annotations: {cert-manager.io/common-name: shop.example.com}
      spec.tls: [{hosts: [shop.example.com], secretName: ↓web-tls}]
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    let names = ingress.spec["tls"].items.compactMap { $0["secretName"] }
    if names.isEmpty { return .notApplicable }
    if ingress.asksForCertificates { return .passes }
    var verdict = Verdict.passes
    var faults = Faults()
    for missing in names {
      guard let name = missing.text, !name.isEmpty,
        cluster.referenced("Secret", name, from: ingress) == nil,
        !cluster.makes("Secret", name, for: ingress)
      else { continue }
      // Istio reads the Secret in the namespace of its gateway, and Contour in the one that is named.
      if ingress.ingressClass == "istio"
        || ingress.annotations["projectcontour.io/tls-cert-namespace"] != nil,
        !(cluster.objects("Secret", named: name) + cluster.writers(ofSecret: name)).isEmpty
      {
        verdict = .notApplicable
        continue
      }
      if !cluster.shows("Secret") { return .notAssessed(missing: .objects("Secret")) }
      faults.add(
        Verdict.fails(
          "uses TLS Secret \(name), which does not exist",
          at: missing.location
        ).missing(name), as: "Secret \(name.asSecretName)", cause: name)
    }
    return faults.verdict ?? verdict
  }
}
