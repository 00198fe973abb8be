import Testing
import Text

/// Rare faults in what is exposed, each beside its harmless variant.
@Suite struct RareExposureFaultTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/enforced-ingress-limits mitigated
    -- Ingress --
    metadata.annotations:
      nginx.ingress.kubernetes.io/whitelist-source-range: 10.0.0.0/8
      alb.ingress.kubernetes.io/scheme: ⟨internal¦internet-facing⟩
    spec.ingressClassName: alb

    network/enforced-ingress-limits
    -- Ingress --
    metadata.annotations:
      nginx.ingress.kubernetes.io/whitelist-source-range: 10.0.0.0/8
    spec.ingressClassName: traefik
    -- input.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: stack, namespace: shop}
    spec:
      chart: {spec: {chart: traefik}}
      values:
        providers: {kubernetesIngressNginx: {enabled: ⟨true¦false⟩}}

    network/enforced-ingress-limits
    -- Ingress --
    metadata.annotations:
      nginx.ingress.kubernetes.io/whitelist-source-range: 10.0.0.0/8
    spec.ingressClassName: traefik
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "traefik:v3.6", args: [--providers.kubernetesIngressNGINX=⟨true¦false⟩]}

    network/gateway-certificates
    -- Gateway --
    spec.listeners: [{name: a, tls: {certificateRefs: [{name: web, namespace: certs}]}}]
    -- Secret certs/web --
    -- input.yaml --
    apiVersion: gateway.networking.k8s.io/v1beta1
    kind: ReferenceGrant
    metadata: {name: web, namespace: certs}
    spec:
      from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: ⟨shop¦blog⟩}]
      to: [{group: "", kind: Secret}]

    network/gateway-certificates
    -- input.yaml --
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: web}
    spec: {listeners: [{name: a, tls: {certificateRefs: [{name: ⟨web¦blog⟩, namespace: shop}]}}]}
    -- Secret --

    network/guarded-consoles
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "traefik:v3.1", args: [--api.insecure, "--entryPoints.traefik.address=:9000/tcp"]}
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: ⟨8080¦9000⟩}]

    network/ingress-backends
    -- Service --
    spec.ports: [{port: 80}]
    -- input.yaml --
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web, namespace: shop}
    spec:
      rules:
      - host: shop.example.org
      ⟨ ¦-⟩ http: {paths: [{path: /, backend: {service: {name: web, port: {number: 80}}}}]}

    network/narrow-load-balancers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "⟨shop/api¦prom/prometheus⟩:3"}
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: 9090}, {port: 8443}]

    network/narrow-load-balancers
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: 443}⟨¦, {port: 5432}⟩]

    network/no-attack-paths
    -- Deployment --
    spec.template.spec.serviceAccountName: watcher
    spec.template.spec.containers:
    - {name: a, image: "⟨quay.io/jetstack/kube-oidc-proxy¦quay.io/argoproj/argocd⟩:v1"}
    -- Service --
    spec.ports: [{port: 80}]
    -- Ingress --
    spec.defaultBackend: {service: {name: web, port: {number: 80}}}
    -- ServiceAccount watcher --
    -- ClusterRoleBinding --
    -- ClusterRole --
    rules: [{apiGroups: [""], resources: [users, groups], verbs: [impersonate]}]

    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "quay.io/argoproj/argocli:v3.5.0", args: [server, --auth-mode, ⟨sso¦server⟩]}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 2746}]

    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "redis:8", args: [--bind, ⟨127.0.0.1¦0.0.0.0⟩]}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 6379}]

    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "redis:8", args: [--protected-mode, "⟨yes¦no⟩"]}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 6379}]

    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "opensearchproject/opensearch:2", env: [{name: DISABLE_SECURITY_PLUGIN, value: "⟨false¦true⟩"}]}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 9200}]

    network/no-open-servers
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "prom/prometheus:v3.1.0", args: [--web.enable-admin-api⟨, --web.config.file=/w.yml¦⟩]}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 9090}]

    network/no-open-servers mitigated
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "redis:8"}
    -- Service --
    spec.type: NodePort
    spec.ports: [{port: 6379}]
    -- NetworkPolicy --
    spec: {podSelector: {}, ingress: [{⟨from: [{ipBlock: {cidr: 10.0.0.0/8}}]¦⟩}]}
    """
}
