import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let knownMetadataKeys = Rule(
    "input/known-metadata-keys",
    title: "Well-known annotations and labels are spelled correctly",
    problem: "Misspelled annotation or label",
    severity: .medium,
    why: """
      The API server accepts any key, but controllers look for the exact one. With a misspelled \
      key, a load balancer can be public, a certificate is not issued, or a volume is pruned.
      """,
    fix: Fix(
      byMessage: """
        Check that the setting is still wanted, because it will take effect for the first time. \
        Then correct the key, or delete it.
        """),
    examples: """
      # passes
      -- Ingress --
      metadata.annotations: {cert-manager.io/cluster-issuer: letsencrypt}
      # fails
      -- Ingress --
      metadata.annotations: {↓cert-manager.io/clusterissuer: letsencrypt}
      # passes: the correct key is there too
      -- Ingress --
      metadata.annotations: {cert-manager.io/issuers: a, cert-manager.io/issuer: a}
      # passes: Traefik ignores the case
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.entryPoints: web}
      # fails
      -- Deployment --
      spec.template.metadata.annotations: {↓prometheus.io/scape: "true"}
      # not applicable: it was turned off on purpose
      -- Deployment --
      spec.template.metadata.annotations: {xprometheus.io/scrape: "true", prometheus.io/scrape2: "true"}
      """,
    judging: \.objects
  ) { object, _ in
    // A controller has copied the keys from the owner.
    if object.metadata["ownerReferences"] != nil { return .notApplicable }
    let labels = ["Namespace", "Secret"].contains(object.kind) ? object.metadata["labels"] : nil
    var verdict = Verdict.notApplicable
    for map in [object.metadata["annotations"], object.template?.annotations.node, labels] {
      for entry in map.entries {
        let key = entry.key.hasPrefix("traefik.") ? entry.key.lowercased() : entry.key
        let candidates = wellKnownKeys[key.utf8.first] ?? []
        if candidates.contains(key[...]) {
          verdict = .passes
        } else if let meant = candidates.first(where: { areOneEditApart($0, key[...]) }),
          key.last?.isLetter == true, map[String(meant)] == nil
        {
          return .fails(
            "has the unknown key \(entry.key); did you mean \(meant)?", at: entry.keyLocation,
            fix: meant.holds("load-balancer") || meant.hasSuffix("/scheme") ? fixForBalancers : nil)
        }
      }
    }
    return verdict
  }

  private static let fixForBalancers: Fix = """
    Correcting the key can replace the load balancer and change its address. Create a second object \
    with the correct key, move the clients to it, and then delete this one.
    """

  /// Keys that change what a controller does, by their first byte.
  private static let wellKnownKeys = Dictionary(grouping: keyList.pieces(" ")) { $0.utf8.first }

  private static let keyList = """
    alb.ingress.kubernetes.io/certificate-arn alb.ingress.kubernetes.io/scheme \
    alb.ingress.kubernetes.io/ssl-redirect argocd.argoproj.io/compare-options \
    argocd.argoproj.io/hook argocd.argoproj.io/hook-delete-policy argocd.argoproj.io/secret-type \
    argocd.argoproj.io/sync-options argocd.argoproj.io/sync-wave backup.velero.io/backup-volumes \
    cert-manager.io/cluster-issuer cert-manager.io/inject-ca-from cert-manager.io/issuer \
    cluster-autoscaler.kubernetes.io/safe-to-evict eks.amazonaws.com/role-arn \
    external-dns.alpha.kubernetes.io/hostname external-dns.alpha.kubernetes.io/target \
    helm.sh/resource-policy iam.gke.io/gcp-service-account \
    ingressclass.kubernetes.io/is-default-class karpenter.sh/do-not-disrupt \
    kubernetes.io/ingress.class kustomize.toolkit.fluxcd.io/prune \
    kustomize.toolkit.fluxcd.io/substitute linkerd.io/inject \
    networking.gke.io/load-balancer-type pod-security.kubernetes.io/enforce prometheus.io/scrape \
    reloader.stakater.com/auto service.beta.kubernetes.io/aws-load-balancer-internal \
    service.beta.kubernetes.io/aws-load-balancer-scheme \
    service.beta.kubernetes.io/aws-load-balancer-ssl-cert \
    service.beta.kubernetes.io/aws-load-balancer-type \
    service.beta.kubernetes.io/azure-load-balancer-internal sidecar.istio.io/inject \
    storageclass.kubernetes.io/is-default-class traefik.ingress.kubernetes.io/router.entrypoints \
    traefik.ingress.kubernetes.io/router.middlewares \
    traefik.ingress.kubernetes.io/router.tls.certresolver \
    traefik.ingress.kubernetes.io/service.serversscheme \
    traefik.ingress.kubernetes.io/service.serverstransport
    """
}
