import Testing
import Text

/// Small mistakes of the kinds that people correct in their next commit.
@Suite struct EverydaySlipsTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  /// Each replaces a part of a database that cannot initialize its disk.
  @Test(arguments: [
    ("data}] # mount", "data⟨, subPath: db¦⟩}]"), ("Name: gp3", "Name: ⟨nfs¦longhorn⟩"),
    ("Name: gp3", "Name: gp3⟨, dataSourceRef: {kind: ReplicationDestination, name: db}¦⟩"),
    (":17", ":⟨18¦17.2-alpine⟩"), ("envFrom: [", "envFrom: [⟨{secretRef: {name: db}}¦⟩"),
    ("volumeMounts: []", "volumeMounts: [⟨{name: data, mountPath: /data}¦⟩]"),
    (
      "-- Deployment",
      "-- StorageClass gp3 --\nprovisioner: ebs.csi.aws.com\nparameters: {fsType: ⟨xfs¦ext4⟩}\n-- Deployment"
    ),
  ])
  func onlyANewExt4DiskHasLostAndFound(part: String, variants: String) throws {
    let text = """
      storage/empty-data-directories partial
      -- PersistentVolumeClaim data --
      spec: {storageClassName: gp3}
      -- Deployment db --
      spec.template.spec:
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
        initContainers: [{name: prepare, volumeMounts: []}]
        containers:
        - name: db
          image: postgres:17
          envFrom: []
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}] # mount
      """
    try Variants.expectOnlySecondToFail(text.replacing(part, with: variants)[...])
  }

  private static let cases = """
    network/accepted-ingress-routes
    -- a.yaml --
    apiVersion: traefik.io/v1alpha1
    kind: IngressRoute
    metadata: {name: web, namespace: shop}
    spec: {routes: [{match: "Host(⟨`shop.io`¦'shop.io'⟩)"}]}

    input/valid-chart-values
    -- a.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {values: {ingress: {paths: [{path: /, pathType: ⟨P¦p⟩refix}]}}}

    input/readable
    -- a.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
      annotations:
        team: shop
        ⟨<MORE_ANNOTATIONS>¦more⟩
        tier: web

    objects/defined-variables
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      env: [{name: ZONE, value: a}]
      args: ["--zone=$⟨(ZONE)¦ZONE⟩"]

    objects/defined-variables
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      env: [{name: ZONE, value: a}]
      args: [--zone=$ZONE]
      command: [⟨/start.sh¦/web⟩]

    input/effective-patches
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {postRenderers: [{kustomize: {patches: [{target: {version: ⟨¦batch/⟩v1}, patch: "[]"}]}}]}

    input/effective-patches
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {postRenderers: [{kustomize: {patches: [{target: {group: batch⟨¦/v1⟩}, patch: "[]"}]}}]}

    objects/resolved-references partial
    -- kustomization.yaml --
    resources: [keys/mail.yaml, web/web.yaml]
    -- keys/mail.yaml --
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: mail-login, namespace: shop}
    -- web/web.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-api, namespace: shop}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: web:1
            envFrom: [{secretRef: {name: mail-login}}, {secretRef: {name: mail-⟨relay¦logn⟩}}]

    objects/resolved-references partial
    -- kustomization.yaml --
    resources: [keys/mail.yaml, web/web.yaml]
    -- keys/mail.yaml --
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: VaultSecret
    metadata: {name: post, namespace: shop}
    spec: {output: {name: mail-login}}
    -- web/web.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-api, namespace: shop}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: web:1
            envFrom: [{secretRef: {name: mail-login}}, {secretRef: {name: mail-⟨relay¦logn⟩}}]

    input/valid-applications
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {source: {path: apps/web⟨¦/all.yaml⟩}}

    input/valid-applications
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {source: {repoURL: "https://charts.shop.io", chart: ⟨¦shop/⟩web, targetRevision: 1.0.0}}

    input/valid-applications
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {source: {repoURL: "⟨¦https://⟩charts.shop.io", chart: shop/web, targetRevision: 1.0.0}}

    input/valid-applications
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {destination: {⟨name¦server⟩: berlin}}

    input/valid-applications mitigated
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {destination: {server: ⟨berlin¦in-cluster⟩}}

    objects/resolved-references partial
    -- kustomization.yaml --
    resources: [issuers/acme.yaml, keys/dns.yaml]
    -- keys/dns.yaml --
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: dns-token, namespace: cert-manager}
    -- issuers/acme.yaml --
    apiVersion: cert-manager.io/v1
    kind: ClusterIssuer
    metadata: {name: acme}
    spec: {acme: {solvers: [{dns01: {cloudflare: {apiTokenSecretRef: {name: dns-⟨token¦tokne⟩}}}}]}}

    objects/resolved-references partial
    -- web.yaml --
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: ⟨orders¦web⟩-mail-login, namespace: shop}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "web:1", envFrom: [{secretRef: {name: mail-login}}]}]}

    objects/resolved-references partial
    -- edge.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: envoy, namespace: edge}
    spec: {}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: envoy-public, namespace: edge}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: web, namespace: shop}
    spec: {parentRefs: [{name: envoy-⟨private¦pubilc⟩, namespace: edge}]}

    input/listed-manifests partial
    -- kustomization.yaml --
    resources: [report.yaml]
    patches: [⟨{path: verbose.yaml}¦⟩]
    -- report.yaml --
    apiVersion: batch/v1
    kind: Job
    metadata: {name: report}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}
    -- verbose.yaml --
    apiVersion: batch/v1
    kind: Job
    metadata: {name: report}
    spec: {template: {spec: {containers: [{name: a, args: [-v]}]}}}

    images/valid-references
    -- pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {containers: [{name: web, image: "quay.io:⟨443¦shop⟩/web:1.2.0"}]}
    """
}
