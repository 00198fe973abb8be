import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let issuerSecrets = Rule(
    "tls/issuer-secrets",
    title: "ClusterIssuers can read their Secrets",
    problem: "ClusterIssuer cannot read its Secret",
    severity: .high, urgency: .broken,
    why: """
      A ClusterIssuer reads Secrets only from the cluster resource namespace, which is \
      cert-manager's namespace by default. If the Secrets are elsewhere or lack the key, it cannot \
      issue or renew certificates.
      """,
    fix: """
      Copy the Secret to the cluster resource namespace. That is cert-manager's namespace, unless \
      clusterResourceNamespace overrides it.
      """,
    examples: """
      -- cert-manager.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cert-manager, namespace: cert-manager}
      spec:
        chart: {spec: {chart: cert-manager, version: v1.19.1, sourceRef: {kind: HelmRepository, name: charts}}}
      # passes
      -- issuer.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{dns01: {cloudflare: {apiTokenSecretRef: {name: token, key: token}}}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: token, namespace: cert-manager}
      spec: {secretStoreRef: {name: vault, kind: ClusterSecretStore}}
      # fails
      -- issuer.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{dns01: {cloudflare: {apiTokenSecretRef: {name: ↓token, key: token}}}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: token, namespace: shop}
      spec: {secretStoreRef: {name: vault, kind: ClusterSecretStore}}
      """,
    further: """
      # fails: the Secret has another key
      -- issuer.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{dns01: {cloudflare: {apiTokenSecretRef: {name: token, key: ↓token}}}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: token, namespace: cert-manager}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: value, remoteRef: {key: dns}}]
      # not assessed
      -- issuer.yaml --
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: zones}
      spec:
        acme:
          server: https://acme.example
          privateKeySecretRef: {name: account}
          solvers: [{dns01: {cloudflare: {apiTokenSecretRef: {name: token, key: token}}}}]
      """,
    judging: clusterIssuers
  ) { issuer, cluster in
    let fields = issuer.spec["acme"]["solvers"]?.descendants(limit: 500) ?? []
    let references: [Node] =
      fields.filter { $0.key.hasSuffix("ecretRef") && !$0.node.holdsUnknown }.compactMap {
        $0.node["name"] == nil ? nil : $0.node
      }
      + [issuer.spec["ca"]["secretName"]].compactMap(\.self)
    if references.isEmpty { return .notApplicable }
    // `templates/deployment.yaml` of the chart.
    guard let release = cluster.onlyRelease(of: "cert-manager"),
      release.values["namespace"].text ?? "" == "",
      !release.values["extraArgs"].items.contains(where: {
        $0.text?.holds("resource-namespace") == true
      }),
      let home = [release.values["clusterResourceNamespace"].text, release.targetNamespace]
        .compactMap(\.self).first(where: { !$0.isEmpty })
    else { return .notAssessed(missing: .other("cert-manager's settings")) }
    var faults = Faults()
    for reference in references {
      let node: Node = reference["name"] ?? reference
      let name = node.text ?? ""
      let found = cluster.objects("Secret", named: name) + cluster.writers(ofSecret: name)
      if let own = found.first(where: { $0.namespace ?? home == home }) {
        guard own.namespace != nil, !cluster.isWhole, let key = reference["key"],
          let text = key.text,
          let written = cluster.writtenSecret(name, lacking: text, for: own), written.isCertain
        else { continue }
        faults.add(
          Verdict.fails(
            "needs key \(text.unlessSecret), but Secret \(name) has only \(written.keys.firstNames)",
            at: key.location, related: [Related("the Secret", at: own.location)],
            fix:
              "Correct the key in the issuer, or add it to the Secret. Keep the existing keys, which others may read."
          ), as: "key of \(name.asSecretName)", cause: "\(name)/\(text)")
        continue
      }
      // Other programs have Secrets of such names too, and controllers copy them.
      let signs: [StaticString] = ["reflect", "replicat", "kubed"]
      guard
        let other = found.first(where: { cluster.isWhole || $0.sourceFolder == issuer.sourceFolder }
        ),
        !hasPlaceholder(home + (other.namespace ?? "")),
        !found.contains(where: {
          $0.kind.hasPrefix("Cluster") || signs.contains(where: $0.file.bytes.holds)
        })
      else {
        faults.add(doubt: .notAssessed(missing: .objects("Secret")))
        continue
      }
      faults.add(
        Verdict.fails(
          "reads Secret \(name) from \(home), but the Secret exists only in \(other.namespace ?? "")",
          at: node.location,
          related: [Related("the Secret", at: other.location)]), as: "Secret \(name.asSecretName)",
        cause: name)
    }
    return faults.verdict ?? .passes
  }

  private static func clusterIssuers(_ cluster: Cluster) -> [Object] {
    cluster.objects("ClusterIssuer", group: "cert-manager.io")
  }
}
