import Testing
import Text

/// Keys that a controller ignores are told from those that it reads.
@Suite struct IgnoredMetadataTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/known-metadata-keys
    -- Deployment --
    spec.template.metadata.annotations: {prometheus.io⟨.scrape¦/scrap⟩: "true"}

    input/known-metadata-keys
    -- Ingress --
    metadata.annotations: {kubernetes.io/ingress-class: edge}
    spec.⟨ingressClassName: inner¦rules: [{host: shop.example}]⟩

    network/valid-nginx-annotations mitigated
    -- Ingress --
    metadata.annotations: {nginx.ingress.kubernetes.io/⟨global-¦⟩rate-limit: "40"}

    network/valid-nginx-annotations
    -- Ingress --
    metadata.annotations:
      nginx.ingress.kubernetes.io/ssl-redirects: "true"
      nginx.ingress.kubernetes.io/⟨ssl-redirect¦use-regex⟩: "true"

    input/known-metadata-keys
    -- Namespace --
    metadata.⟨labels¦annotations⟩: {pod-security.kubernetes.io/enforce: restricted}

    input/known-metadata-keys mitigated
    -- Namespace --
    metadata.annotations: {pod-security.kubernetes.io/enforce: ⟨privileged¦baseline⟩}

    input/known-metadata-keys
    -- Namespace --
    metadata.⟨annotations¦labels⟩: {linkerd.io/inject: enabled}

    input/known-metadata-keys
    -- Deployment --
    metadata.annotations: {prometheus.io/scrape: "true"}
    spec.template.metadata.annotations: {⟨prometheus.io/scrape¦reviewed⟩: "true"}

    input/known-metadata-keys
    -- Deployment --
    metadata.annotations: {prometheus.io/scrape: "true"}
    spec.template.metadata.labels: {app: web}
    -- Service --
    metadata.annotations: {prometheus.io/scrape: "true"}
    spec.selector: {app: ⟨web¦orders⟩}

    input/known-metadata-keys
    -- Ingress --
    metadata.annotations: {traefik.ingress.kubernetes.io/service.serversscheme: h2c}
    spec.defaultBackend: {service: {name: web, port: {number: 80}}}
    -- Service --
    metadata.annotations: {⟨traefik.ingress.kubernetes.io/service.serversScheme¦protocol⟩: h2c}

    input/known-metadata-keys mitigated
    -- Ingress --
    metadata.annotations: {traefik.ingress.kubernetes.io/service.serversscheme: ⟨https¦h2c⟩}
    spec.defaultBackend: {service: {name: web, port: {number: 80}}}
    -- Service --

    input/known-metadata-keys mitigated
    -- Ingress --
    metadata.annotations: {traefik.ingress.kubernetes.io/service.sticky.cookies: "true"}
    spec.defaultBackend: {service: {name: ⟨other¦web⟩, port: {number: 80}}}
    -- Service --
    """
}
