import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let knownMetadataKeys = Rule(
    "input/known-metadata-keys",
    title: "Well-known keys are spelled and placed correctly",
    problem: "Misspelled or misplaced key",
    severity: .medium,
    why: """
      The API server accepts any key, but controllers look for the exact one in a specific place. \
      Without it, a load balancer can be public, a certificate is not issued, or a volume is pruned.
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
      """,
    further: """
      # passes: the correct key is there too
      -- Ingress --
      metadata.annotations: {cert-manager.io/issuers: a, cert-manager.io/issuer: a}
      # passes: Traefik ignores the case
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.entryPoints: web}
      # fails
      -- Deployment --
      spec.template.metadata.annotations: {↓prometheus.io/scape: "true"}
      # fails: it must be a label
      -- Namespace --
      metadata.annotations: {↓pod-security.kubernetes.io/enforce: baseline}
      # not applicable: it was turned off on purpose
      -- Deployment --
      spec.template.metadata.annotations: {xprometheus.io/scrape: "true", prometheus.io/scrape2: "true"}
      # fails
      -- Deployment --
      spec.template.spec.nodeSelector: {↓node-role.kuberentes.io/worker: ""}
      """,
    judging: \.objects
  ) { object, cluster in
    // A controller has copied the keys from the owner.
    if object.metadata["ownerReferences"] != nil { return .notApplicable }
    if object.kind == "StorageClass", let failure = misspelledParameter(of: object) {
      return failure
    }
    let labels = ["Namespace", "Secret"].contains(object.kind) ? object.metadata["labels"] : nil
    var verdict = Verdict.notApplicable
    for map in [object.metadata["annotations"], object.template?.annotations.node, labels] {
      for entry in map.entries {
        let key = entry.key.hasPrefix("traefik.") ? entry.key.lowercased() : entry.key
        let candidates = wellKnownKeys[key.utf8.first] ?? []
        let long: String =
          key.holds("k8s.io/") ? key.replacing("k8s.io/", with: "kubernetes.io/") : key
        if candidates.contains(key[...]) {
          if let failure = misplaced(entry, meaning: key, in: object, cluster) { return failure }
          verdict = .passes
        } else if let meant = candidates.first(where: {
          $0 == long[...] || areOneEditApart($0, key[...])
        }),
          key.last?.isLetter == true, map[String(meant)] == nil
        {
          // Prometheus replaces all punctuation with underscores (prometheus/docs#735).
          if key.pieces(atAnyOf: "./_-") == ["prometheus", "io", "scrape"] { continue }
          // The API server rejects a new Ingress whose annotation differs from the field.
          if meant == "kubernetes.io/ingress.class", object.spec["ingressClassName"] != nil {
            continue
          }
          if let failure = misplaced(entry, meaning: String(meant), in: object, cluster) {
            return failure
          }
          return .fails(
            "has the unknown key \(entry.key); did you mean \(meant)?", at: entry.keyLocation,
            fix: ["/scheme", "-scheme", "-internal", "balancer-type"].contains(
              where: String(meant).hasSuffix) ? fixForBalancers : nil)
        }
      }
    }
    return misspelledNodeLabels(in: object, cluster) ?? verdict
  }

  /// Only the domain is compared, because people make up roles. MetalLB has a list of selectors.
  private static func misspelledNodeLabels(in object: Object, _ cluster: Cluster) -> Verdict? {
    var entries: [Node.Entry] = object.spec["nodeSelectors"].items.flatMap {
      $0["matchLabels"].entries
    }
    if let template = object.template { entries += template.spec["nodeSelector"].entries }
    var faults = Faults()
    for entry in entries {
      let prefix: Substring = entry.key.prefix { $0 != "/" }
      guard prefix.hasSuffix(".io"),
        areOneEditApart(prefix.dropLast(3).lastPiece("."), "kubernetes"),
        !cluster.objects("Node").contains(where: { $0.labels[entry.key] != nil })
      else { continue }
      let failure = Verdict.fails(
        "selects nodes by \(entry.key), in which kubernetes.io is misspelled", at: entry.keyLocation
      )
      faults.add(failure, as: entry.key)
    }
    return faults.verdict
  }

  /// nil unless the key is in a place where nothing reads it, and is missing from the right place.
  private static func misplaced(
    _ entry: Node.Entry, meaning key: String, in object: Object, _ cluster: Cluster
  ) -> Verdict? {
    func fails(_ place: String, fix: Fix) -> Verdict {
      let spelling = entry.key.lowercased() == key ? "" : ", spelled \(key.lastPiece("/"))"
      return .fails(
        "has \(entry.key), which works only as \(place)\(spelling)", at: entry.keyLocation, fix: fix
      )
    }
    let isAnnotation = object.annotations[entry.key] != nil
    switch key {
    case "pod-security.kubernetes.io/enforce":
      guard object.kind == "Namespace", isAnnotation, object.labels[key] == nil else { return nil }
      return fails(
        "a label",
        fix: """
          Check that the level is still wanted, and that the pods meet it, with kubectl label \
          --dry-run=server. Then move the key to metadata.labels, or delete it.
          """
      ).mitigated(by: entry.value.text == "privileged" ? "this level restricts nothing" : nil)
    case "linkerd.io/inject":
      // linkerd/linkerd2#4856.
      guard object.kind == "Namespace", object.annotations[key] == nil, !isAnnotation,
        entry.value.text == "enabled"
      else { return nil }
      return fails(
        "an annotation",
        fix:
          "If all new pods in the namespace should get the proxy, add the key to metadata.annotations. Otherwise, delete the label unless a selector uses it."
      ).mitigated(by: "the pods may have the annotation")
    case "prometheus.io/scrape":
      guard object.group == "apps", isAnnotation, entry.value.text == "true",
        let template = object.template, template.annotations[key] == nil
      else { return nil }
      if let workload = cluster.workload(of: object),
        cluster.services(of: workload).contains(where: { $0.object.annotations[key] == "true" })
      {
        return nil
      }
      return fails(
        "an annotation of pods or Services",
        fix:
          "If the pods are already scraped, delete the prometheus.io annotations. Otherwise, move them to spec.template.metadata.annotations, which restarts the pods."
      ).mitigated(by: "the pods may be scraped in another way")
    default:
      // Traefik `pkg/provider/kubernetes/ingress`: `parseServiceConfig(service.Annotations)`.
      guard object.kind == "Ingress", key.holds("/service."), !object.ingressClass.holds("nginx")
      else { return nil }
      // That is the default.
      if entry.value.text == "false" { return nil }
      let services: [Object] = object.ingressBackends.compactMap { backend in
        guard let name = backend["service"]["name"]?.text else { return nil }
        return cluster.referenced("Service", name, from: object)
      }
      for service in services {
        if service.annotations.pairs.contains(where: { $0.key.lowercased() == key }) { return nil }
      }
      return fails(
        "an annotation of the Service",
        fix: """
          If the service.* settings are needed, move them to the backend Service and test all of its \
          Ingresses; otherwise delete them. Name a ServersTransport as NAMESPACE-NAME@kubernetescrd, \
          because an unknown name breaks the route.
          """
      ).mitigated(
        by: services.isEmpty
          ? "the Service may have it too"
          : entry.value.text?.hasPrefix("http") == true ? "the port may imply the scheme" : nil)
    }
  }

  /// Other unknown keys are not reported, because new releases add some.
  private static func misspelledParameter(of object: Object) -> Verdict? {
    for entry in object.node["parameters"].entries where !csiParameters.contains(entry.key) {
      let key: String = entry.key.lowercased().replacing("kubernetes.io/", with: "k8s.io/")
      guard
        let meant = csiParameters.first(where: { $0 == key || areOneEditApart($0[...], key[...]) })
      else { continue }
      return .fails(
        "has the unknown parameter \(entry.key); did you mean \(meant)?", at: entry.keyLocation,
        fix: """
          Correct or delete the key: CSI provisioners reject unknown csi.storage.k8s.io parameters. \
          Parameters cannot be changed, so delete the StorageClass and create it again. This does \
          not affect existing volumes.
          """)
    }
    return nil
  }

  /// kubernetes-csi/external-provisioner, `removePrefixedParameters`.
  private static let csiParameters: [String] = {
    var names: [String] = ["fstype", "secret-name", "secret-namespace"]
    let calls = """
      provisioner controller-expand controller-modify controller-publish node-expand node-publish \
      node-stage
      """
    for call in calls.pieces(" ") { names += ["\(call)-secret-name", "\(call)-secret-namespace"] }
    return names.map { "csi.storage.k8s.io/" + $0 }
  }()

  private static let fixForBalancers: Fix = """
    Correcting the key can replace the load balancer, change its address, or make it public. If \
    the setting is not needed, delete the key. Otherwise, create a second object with the correct \
    key, move the clients to it, and then delete this one.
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
    snapshot.storage.kubernetes.io/is-default-class \
    storageclass.kubernetes.io/is-default-class traefik.ingress.kubernetes.io/router.entrypoints \
    traefik.ingress.kubernetes.io/router.middlewares \
    traefik.ingress.kubernetes.io/router.tls.certresolver \
    traefik.ingress.kubernetes.io/service.sticky.cookie \
    traefik.ingress.kubernetes.io/service.serversscheme \
    traefik.ingress.kubernetes.io/service.serverstransport
    """
}
