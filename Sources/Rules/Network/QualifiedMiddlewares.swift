import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let qualifiedMiddlewares = Rule(
    "network/qualified-middlewares",
    title: "Traefik annotations name Middlewares with their namespace",
    problem: "Traefik cannot find the Middleware",
    severity: .high, urgency: .broken,
    why: """
      An annotation must refer to a Middleware as NAMESPACE-NAME@kubernetescrd. With any other \
      name, Traefik drops the router, and requests fail with 404.
      """,
    fix: """
      Use NAMESPACE-NAME@kubernetescrd, with the Middleware's namespace.
      """,
    examples: """
      -- limit.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: Middleware
      metadata: {name: limit, namespace: shop}
      spec: {rateLimit: {average: 100}}
      # passes
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: shop-limit@kubernetescrd}
      # fails
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: ↓limit@kubernetescrd}
      # fails, mitigated: the namespace is that of the Middleware
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: ↓default-limit@kubernetescrd}
      """,
    further: """
      # fails: the provider is missing
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: ↓shop-limit}
      # not assessed
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: auth-login@kubernetescrd}
      # passes: it comes from a file
      -- Ingress --
      metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: limit@file}
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    guard let node = ingress.annotations.node[Object.keyOfMiddlewares] else {
      return .notApplicable
    }
    // With this setting, the parts are joined in another way.
    let settings = cluster.releases(ofChart: "traefik").map {
      $0.values[path: "providers.kubernetesCRD.safeNaming"]
    }
    if settings.contains(where: { $0.text == "true" }) { return .notApplicable }
    let known = cluster.objects("Middleware").prefix(500).filter { $0.group.hasPrefix("traefik.") }
    var isUnknown = false
    for written in (node.text ?? "").pieces(atAnyOf: ", \n") {
      let name = written.prefix { $0 != "@" }
      let isBare = name == written
      guard isBare || written.hasSuffix("@kubernetescrd") else { continue }
      let words = wordsOfName(name)
      let similar = known.filter {
        words.reversed().starts(with: wordsOfName($0.name[...]).reversed())
      }
      let exact = similar.first { one in
        one.namespace.map { hasPlaceholder($0) || wordsOfName("\($0)-\(one.name)") == words }
          ?? true
      }
      if exact != nil, !isBare { continue }
      // Another namespace may have one of the same name that is not in the input.
      let meant =
        exact
        ?? similar.first { one in
          [one.name, "default-\(one.name)", "\(ingress.namespace ?? "")-\(one.name)"].contains(
            String(name))
        }
      guard let meant, let namespace = meant.namespace, !hasPlaceholder(namespace) else {
        isUnknown = true
        continue
      }
      return .fails(
        "uses the Middleware \(written); did you mean \(namespace)-\(meant.name)@kubernetescrd?",
        at: node.location, related: [Related("the Middleware", at: meant.location)]
      ).mitigated(
        by: isBare || name == meant.name || cluster.isWhole
          ? nil : "the other namespace may have one with this name")
    }
    return isUnknown ? .notAssessed(missing: .objects("Middleware")) : .passes
  }

  /// Traefik treats all other characters like one hyphen (`Normalize` in `pkg/provider`).
  private static func wordsOfName(_ name: Substring) -> [Substring] {
    name.pieces { !$0.isLetter && !$0.isNumber }
  }
}
