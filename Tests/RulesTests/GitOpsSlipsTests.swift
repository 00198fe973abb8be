import Testing
import Text

/// Mistakes that keep Argo CD or Flux from deploying, each beside the nearest input that works.
@Suite struct GitOpsSlipsTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  @Test(arguments: [
    ("⟨0.18.2¦0.19.0⟩", "{}"), ("'⟨0.18¦0.20⟩.*'", "{}"), ("'⟨{{version}}¦*⟩'", "{}"),
    ("1.0.0", "{valuesObject: {installCRDs: ⟨false¦true⟩}}"),
    ("1.0.0", "{skipCrds: ⟨true¦false⟩}"),
    ("1.0.0", "{valueFiles: [⟨$values/absent.yaml¦⟩]}"),
    (
      "1.0.0",
      "{valuesObject: {crds: {annotations: {argocd.argoproj.io/sync-options: ⟨Replace=true¦Prune=false⟩}}}}"
    ),
  ])
  func chartsNeedServerSideApply(version: String, helm: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      input/server-side-apply
      \(Self.application)
      spec:
        source:
          repoURL: https://charts.external-secrets.io
          chart: external-secrets
          targetRevision: \(version)
          helm: \(helm)
      """)
  }

  @Test(arguments: [
    ("[]", "{}", "⟨¦LONG⟩"), ("[ServerSideApply=⟨true¦false⟩]", "{}", "LONG"),
    ("[]", "{argocd.argoproj.io/sync-options: ⟨ServerSideApply=true¦Prune=false⟩}", "LONG"),
  ])
  func definitionsNeedServerSideApply(options: String, annotations: String, text: String) throws {
    let long = text.replacing("LONG", with: String(repeating: "a", count: 262_144))
    try Variants.expectOnlySecondToFail(
      """
      input/server-side-apply
      \(Self.application)
      spec: {source: {path: crds}, syncPolicy: {syncOptions: \(options)}}
      -- crds/things.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: things.example.org, annotations: \(annotations)}
      spec: {group: example.org, versions: [{schema: {openAPIV3Schema: {description: a\(long)}}}]}
      """)
  }

  private static let application = """
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    """

  private static let cases = """
    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://github.com/shop/charts⟨/raw/main¦⟩", chart: web}}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://git.shop.io/charts.git", ⟨path¦chart⟩: web}}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://shop.github.io/charts", ⟨chart¦path⟩: web}}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://⟨github.com/shop/¦⟩shop.github.io", path: web}}

    objects/usable-sources
    -- source.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: HelmRepository
    metadata: {name: web}
    spec: {url: "https://⟨shop.github.io¦github.com/shop⟩/charts"}

    objects/usable-sources
    \(application)
    spec: {source: {chart: web, helm: {valueFiles: [⟨¦../⟩ci/small.yaml]}}}

    objects/usable-sources
    \(application)
    spec: {source: {⟨path¦chart⟩: web, helm: {valueFiles: [../web.yaml]}}}

    objects/usable-sources
    \(application)
    spec:
      sources:
      - {chart: web, helm: {valueFiles: [ci/small.yaml⟨, $values/web.yaml¦⟩]}}
      - {repoURL: "https://git.shop.io/values", ref: values}

    input/deployable-paths
    \(application)
    spec: {source: {path: apps, directory: {recurse: true⟨, exclude: "*/templates/*"¦⟩}}}
    -- apps/shop.yaml --
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    -- apps/web/Chart.yaml --
    {apiVersion: v2, name: web, version: 1.0.0}
    -- apps/web/templates/settings.yaml --
    {{- if .Values.on }}
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    {{- end }}

    input/deployable-paths
    \(application)
    spec: {source: {path: web/overlay, plugin: {name: kustomized-helm}}}
    -- web/overlay/kustomization.yaml --
    resources: [../base]
    -- web/base/kustomization.yaml --
    resources: [⟨all¦allow-dns⟩.yaml]
    -- web/base/Chart.yaml --
    {apiVersion: v2, name: web, version: 1.0.0}

    input/substituted-variables
    -- flux/root.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    -- flux/apps.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./apps, postBuild: {substitute: {zone: example.com}}}
    -- apps/web.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, namespace: shop}
    data:
      users.sh: |
        read -r line
        user="⟨$¦⟩${line%%:*}"

    network/dns-allowed mitigated
    -- NetworkPolicy egress --
    spec.egress: [{ports: [{port: 443}]}]
    -- policies/templates/egress.yaml --
    apiVersion: cilium.io/v2
    kind: ⟨CiliumClusterwide¦Cilium⟩NetworkPolicy
    metadata:
      name: cluster
      labels:
        {{- include "labels" . | nindent 4 }}
    spec: {endpointSelector: {}, egress: [{toEntities: [cluster]}]}

    network/dns-allowed mitigated
    -- NetworkPolicy egress --
    spec.podSelector: {⟨matchLabels: {app: db}¦⟩}
    spec.egress: [{ports: [{port: 443}]}]
    \(application)
    spec: {source: {chart: db}}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "ssh://git@[fd00::1]⟨/¦:⟩shop/web.git", path: web}}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://git.shop.io/web.git", chart: ⟨"{{.chart}}"¦web⟩}}

    input/valid-applications
    \(application)
    spec: {source: {helm: {releaseName: web}, directory: {jsonnet: {libs: [⟨¦vendor⟩]}}}}

    input/valid-applications
    \(application)
    spec: {destination: {name: ⟨""¦in-cluster⟩, server: "https://kubernetes.default.svc"}}

    input/valid-applications
    \(application)
    spec: {source: {path: web, helm: {releaseName: web}, directory: {recurse: ⟨false¦true⟩}}}

    input/valid-applications
    \(application)
    spec: {source: {repoURL: "https://charts.shop.io", chart: web⟨, targetRevision: 1.0.0¦⟩}}

    input/valid-applications
    \(application)
    spec: {source: {repoURL: "⟨¦https://⟩charts.shop.io", chart: web, targetRevision: latest}}

    input/valid-applications
    \(application)
    spec: {sources: [{repoURL: "https://git.shop.io/web.git"⟨, ref: values¦⟩}]}

    objects/usable-sources
    \(application)
    spec: {source: {repoURL: "https://github.com/shop/web⟨¦/tree/main⟩", path: web}}

    objects/usable-sources
    \(application)
    spec: {source: {chart: web, helm: {valueFiles: [⟨¦$values/⟩web.yaml]}}}

    objects/usable-sources
    -- a.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: OCIRepository
    metadata: {name: web, namespace: shop}
    spec: {url: "oci://registry.shop.io:5000/web⟨¦:1.0.0⟩"}

    objects/usable-sources
    -- a.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: web, namespace: shop}
    spec: {url: "ssh://git@git.shop.io:⟨22/¦⟩shop/web", secretRef: {name: git}}

    objects/usable-sources
    -- a.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: HelmRepository
    metadata: {name: web, namespace: shop}
    spec: {url: "https://shop.io/charts⟨¦/index.yaml⟩"}

    objects/accepted-add-on-values
    -- a.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: web, namespace: shop}
    spec: {sourceRef: {kind: ⟨OCI¦Helm⟩Repository, name: web}}

    objects/accepted-add-on-values
    -- a.yaml --
    apiVersion: external-secrets.io/v1
    kind: ExternalSecret
    metadata: {name: web, namespace: shop}
    spec: {secretStoreRef: {kind: Cluster⟨Secret¦⟩Store, name: web}, dataFrom: [{extract: {key: a}}]}

    objects/accepted-add-on-values
    -- a.yaml --
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: web, namespace: shop}
    spec: {minReplicaCount: 0, triggers: [{type: cpu}, {type: ⟨cron¦memory⟩}]}

    input/allowed-values
    -- a.yaml --
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata: {name: web, namespace: shop}
    spec: {endpoints: [{interval: "30⟨s¦⟩"}]}

    objects/usable-sources
    -- a.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web, namespace: argocd}
    spec:
      sources:
      - {repoURL: "https://charts.example", chart: web, targetRevision: 1.0.0, helm: {valueFiles: [$values/web.yaml]}}
      - {repoURL: "https://git.example/shop", ⟨path¦chart⟩: shop, targetRevision: 1.0.0, ref: values}

    network/no-nginx-snippets
    -- kustomization.yaml --
    resources: ["https://example.org/ingress-nginx/deploy.yaml", a.yaml]
    patches: [{path: settings.yaml}]
    -- a.yaml --
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    -- settings.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
    data: {allow-snippet-annotations: "⟨false¦true⟩"}

    objects/accepted-add-on-values
    -- kustomization.yaml --
    resources: [a.yaml]
    components: [⟨"https://github.com/a/b//c?ref=v1"¦⟩]
    -- a.yaml --
    {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: a}, spec: {interval: 1h}}

    workloads/standby-replicas
    -- Deployment --
    spec:
      replicas: 1  # Must always be 1⟨!¦ or more.⟩

    tls/acme-accounts
    -- a.yaml --
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata: {name: web, namespace: shop}
    spec: {acme: {server: "https://acme-v02.api.letsencrypt.org⟨/directory¦⟩"}}

    input/substituted-variables
    -- flux/root.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    -- flux/apps.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./apps, postBuild: {substituteFrom: [{kind: Secret, name: values}]}}
    -- apps/web.yaml --
    apiVersion: traefik.io/v1alpha1
    kind: Middleware
    metadata: {name: web, namespace: shop}
    spec: {redirectRegex: {regex: ^(.*)/shop$, replacement: "⟨$¦⟩${1}/shop/"}}
    """
}
