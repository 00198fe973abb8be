import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let enforcedIngressLimits = Rule(
    "network/enforced-ingress-limits",
    title: "Ingress authentication and allowlist annotations match the controller",
    problem: "Controller ignores authentication or allowlist",
    severity: .high,
    why: """
      Most controllers read only their own annotations. An Ingress that has moved from \
      ingress-nginx to another class keeps its authentication and allowlist annotations, but \
      is open to everyone.
      """,
    fix: """
      Recreate each restriction for this class's controller. For Traefik, use a Middleware. For an \
      ALB, use inbound-cidrs, or auth-type with oidc or cognito (ALBs have no basic auth). Test \
      from outside, then remove the old annotation. If a restriction is no longer needed, just \
      remove it.
      """,
    examples: """
      # passes
      -- Ingress --
      metadata.annotations: {alb.ingress.kubernetes.io/inbound-cidrs: 192.0.2.0/24}
      spec.ingressClassName: alb
      # fails
      -- Ingress --
      metadata.annotations:
        alb.ingress.kubernetes.io/scheme: internet-facing
        ↓nginx.ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24
      spec.ingressClassName: alb
      # fails, mitigated: the addresses are limited, but the login is lost
      -- Ingress --
      metadata.annotations:
        alb.ingress.kubernetes.io/scheme: internet-facing
        alb.ingress.kubernetes.io/inbound-cidrs: 192.0.2.0/24
        ↓nginx.ingress.kubernetes.io/auth-url: https://login.example/auth
      spec.ingressClassName: alb
      """,
    further: """
      # not assessed: a Middleware may do the same
      -- Ingress --
      metadata.annotations:
        traefik.ingress.kubernetes.io/router.middlewares: shop-office@kubernetescrd
        nginx.ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24
      spec.ingressClassName: traefik
      # fails: Traefik reads neither
      -- Ingress --
      metadata.annotations:
        alb.ingress.kubernetes.io/inbound-cidrs: 192.0.2.0/24
        ↓nginx.ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24
      spec.ingressClassName: traefik
      """,
    judging: limitedIngresses
  ) { subject, cluster in
    let ingress = subject.object
    let limits = ingress.limitsOfNginx
    let known =
      ingress.ingressClass.isEmpty
      ? subject.defaultClass
      : cluster.objects("IngressClass", named: ingress.ingressClass).first
    let name = known?.name ?? ingress.ingressClass
    let controller = known?.spec["controller"]?.text
    guard let limit = limits.first else {
      guard controller?.holds("ingress-nginx") == true else { return .passes }
      return limitWithOldPrefix(of: subject) ?? limitForTraefik(of: ingress, class: name)
    }
    if controller.map({ $0.holds("ingress-nginx") || $0.holds("higress") || $0.holds("approuting") }
    )
      ?? ingress.mayBeForIngressNginx
    {
      return .passes
    }
    // People give ingress-nginx any name for a controller.
    let usual: [StaticString] = [
      "traefik", "nginx.org", "aws", "haproxy", "kong", "contour", "istio", "cilium",
      "application-gateway",
    ]
    if let controller, !usual.contains(where: controller.holds) {
      return .notAssessed(missing: .other("the ingress controller"))
    }
    if subject.hasTranslator { return .notAssessed(missing: .other("the Traefik settings")) }
    let others = ingress.annotations.pairs.map(\.key).filter { !$0.hasPrefix("nginx.ingress.") }
    // The Ingresses of a group share a load balancer and its limits.
    if others.contains(where: {
      RouteProtection.mayCheck($0) || $0.holds("waf") || $0.hasSuffix("/group.name")
    }) {
      return .notAssessed(missing: .other("a manual review of the Ingress's other restrictions"))
    }
    let isInternal =
      name == "alb"
      ? ingress.annotations["alb.ingress.kubernetes.io/scheme"] != "internet-facing"
        && known?.spec["parameters"] == nil
      : ingress.isForStaff
    let names = limits.map { $0.key.lastPiece("/") }.joined(separator: " and ")
    return Verdict.fails(
      "has \(names) for ingress-nginx, which the class \(name) ignores",
      at: limit.keyLocation, whateverValue: true
    ).mitigated(by: ingress.hasLimitOfOtherController ? "its other restriction applies" : nil)
      .mitigated(by: isInternal ? "its load balancer seems to be internal" : nil)
      .mitigated(
        by: subject.mayBeGuarded ? "something in front of it may restrict access" : nil)
  }

  /// ingress-nginx has read only its own prefix since 0.9.0, unless --annotations-prefix names another.
  private static func limitWithOldPrefix(of subject: LimitedIngress) -> Verdict? {
    let ingress = subject.object
    let limits = ingress.limitsOfIngress
    guard let limit = limits.first,
      limits.allSatisfy({ $0.key.hasPrefix("ingress.kubernetes.io/") }),
      !ingress.annotations.pairs.contains(where: { $0.key.hasSuffix("-snippet") })
    else { return nil }
    guard subject.readsOwnPrefix else {
      return .notAssessed(missing: .other("the ingress controller"))
    }
    return Verdict.fails(
      "has \(limit.key), but ingress-nginx reads only nginx.\(limit.key)", at: limit.keyLocation,
      fix:
        "Check that the restriction still admits all clients that need access. Then put nginx. in front of its annotations, including any auth-secret. Do not rename the others, such as rewrite-target: they would take effect too.",
      whateverValue: true
    ).mitigated(by: ingress.isForStaff ? "its load balancer seems to be internal" : nil)
      .mitigated(by: subject.mayBeGuarded ? "something in front of it may restrict access" : nil)
  }

  /// The other way round: an Ingress of ingress-nginx whose only restriction is a Middleware.
  private static func limitForTraefik(of ingress: Object, class name: String) -> Verdict {
    let limits = ingress.limitsOfIngress
    guard let limit = limits.first, limits.allSatisfy({ $0.key.hasPrefix("traefik.") }) else {
      return .passes
    }
    // `authentik-redirect` may be a redirect in the namespace `authentik`.
    let names = (limit.value.text ?? "").pieces(",").map { $0.drop { $0 != "-" } }
    guard names.contains(where: { $0.holds("auth") }),
      !ingress.annotations.pairs.contains(where: { $0.key.hasSuffix("-snippet") })
    else {
      return .notAssessed(missing: .other("a manual review of the Ingress's other restrictions"))
    }
    return Verdict.fails(
      "has \(limit.key.lastPiece("/")) for Traefik, which the class \(name) ignores",
      at: limit.keyLocation,
      fix:
        "Recreate the restriction with the annotations of ingress-nginx, such as auth-url or whitelist-source-range. Test from outside, then remove the old annotation.",
      whateverValue: true
    ).mitigated(by: ingress.isForStaff ? "its load balancer seems to be internal" : nil)
  }

  private struct LimitedIngress: ObjectSubject {
    let object: Object
    let defaultClass: Object?
    let mayBeGuarded: Bool
    /// Whether Traefik has the provider that reads the annotations of ingress-nginx.
    let hasTranslator: Bool
    /// Whether the input has ingress-nginx, and shows that it keeps its default prefix of annotations.
    let readsOwnPrefix: Bool
  }

  private static func limitedIngresses(_ cluster: Cluster) -> [LimitedIngress] {
    let ingresses = cluster.traffic.ingresses.filter(\.annotations.admitOnlyKnownClients)
    if ingresses.isEmpty { return [] }
    let keys = cluster.releases(ofChart: "traefik").flatMap { release in
      release.values["providers"].entries.filter { !$0.value.isOff }.map(\.key)
        + release.values["additionalArguments"].items.compactMap(\.text)
    }
    let flags =
      cluster.firstWorkload(running: ["traefik"])?.template.running.flatMap(\.arguments) ?? []
    let hasTranslator = (keys + flags.compactMap(\.text)).contains {
      $0.lowercased().holds("ingressnginx") && !$0.hasSuffix("=false")
    }
    let words = cluster.workloads.flatMap(\.template.running).flatMap(\.arguments).compactMap(
      \.text)
    let readsOwnPrefix =
      words.contains("/nginx-ingress-controller")
      && !words.contains { $0.holds("annotations-prefix") }
      && !cluster.releases(ofChart: "ingress-nginx").contains {
        $0.values[path: "controller.extraArgs.annotations-prefix"].node != nil
      }
    let mayBeGuarded = cluster.mayGuardAllRoutes
    let usual = cluster.ingressClasses.first(where: isDefaultClass)
    return ingresses.map {
      LimitedIngress(
        object: $0, defaultClass: usual, mayBeGuarded: mayBeGuarded, hasTranslator: hasTranslator,
        readsOwnPrefix: readsOwnPrefix)
    }
  }
}
