import Testing
import Text

/// Rare faults of objects and versions are found.
@Suite struct RareClusterObjectTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/quoted-texts
    -- Deployment --
    spec.template.spec.tolerations: [{key: a, value: ⟨"true"¦true⟩}]

    input/valid-charts
    -- Chart.yaml --
    apiVersion: v2
    version: 1.0.0
    ⟨name¦description⟩: shop

    input/valid-charts
    -- Chart.yaml --
    apiVersion: v2
    version: 1.0.0
    name: shop
    dependencies: [{name: redis, version: 1.0.0, alias: cache⟨-¦.⟩1}]

    objects/accepted-extensions
    -- CustomResourceDefinition --
    spec:
      group: example.org
      scope: Namespaced
      names: {kind: Thing, plural: things}
      versions: [{name: v1, served: true, storage: true⟨, schema: {openAPIV3Schema: {type: object}}¦⟩}]

    objects/existing-settings partial
    -- cluster/flux-system/gotk-sync.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: flux-system, namespace: flux-system}
    spec: {url: "https://git.shop.io/cluster"}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {sourceRef: {kind: GitRepository, name: flux-system}, path: ./cluster}
    -- cluster/web/kustomization.yaml --
    resources: [pod.yaml⟨, map.yaml¦⟩]
    -- cluster/web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {containers: [{name: a, image: a, envFrom: [{configMapRef: {name: web}}]}]}
    -- cluster/web/map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, namespace: shop}
    data: {a: b}

    objects/finished-deletions
    -- Node --
    status.conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-11-19T12:00:00Z"}]
    -- ConfigMap --
    metadata.⟨creation¦deletion⟩Timestamp: "2026-11-01T12:00:00Z"

    objects/resolved-references partial
    -- cluster/flux-system/gotk-sync.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: flux-system, namespace: flux-system}
    spec: {url: "https://git.shop.io/cluster"}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {sourceRef: {kind: GitRepository, name: flux-system}, path: ./cluster}
    -- cluster/apps.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: postgres, namespace: data}
    spec: {chart: {spec: {chart: postgres}}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {chart: {spec: {chart: web}}, dependsOn: [{name: ⟨postgres, namespace: data¦postgers⟩}]}

    objects/resolved-references partial
    -- cluster/flux-system/gotk-sync.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: flux-system, namespace: flux-system}
    spec: {url: "https://git.shop.io/cluster"}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {sourceRef: {kind: GitRepository, name: flux-system}, path: ./cluster}
    -- cluster/apps.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {chart: {spec: {chart: web}}, dependsOn: [{name: postgres}]}
    -- ⟨cluster¦data⟩/postgres.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: postgres, namespace: shop}
    spec: {chart: {spec: {chart: postgres}}}

    objects/resolved-references partial
    -- cluster/flux-system/gotk-sync.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: flux-system, namespace: flux-system}
    spec: {url: "https://git.shop.io/cluster"}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {sourceRef: {kind: GitRepository, name: flux-system}, path: ./cluster}
    -- cluster/web/kustomization.yaml --
    resources: [web.yaml⟨, db.yaml¦⟩]
    -- cluster/web/web.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {chart: {spec: {chart: web}}, dependsOn: [{name: postgres}]}
    -- cluster/web/db.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: postgres, namespace: shop}
    spec: {chart: {spec: {chart: postgres}}}

    objects/resolved-references partial
    -- kustomization.yaml --
    resources: [input.yaml]
    -- Service --
    spec.ports: [{port: 9000}]
    -- Ingress --
    spec.defaultBackend: {service: {name: web, port: {number: 9000}}}
    spec.rules:
    - host: a.shop.io
      http: {paths: [{path: /, backend: {service: {name: ⟨web¦billing⟩, port: {number: 9000}}}}]}

    objects/runnable-commands
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: busybox, command: [sh, -c, "echo ⟨$0¦$HOME⟩", "echo done"]}

    objects/unique-objects
    -- CustomResourceDefinition --
    spec: {group: example.org, scope: Cluster}
    -- CustomResourceDefinition --
    spec: {group: example.org, scope: ⟨Cluster¦Namespaced⟩}

    objects/unique-objects partial
    -- apps/web/app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web, namespace: argocd}
    spec: {project: default, source: {repoURL: "https://git.shop.io/a", path: web, targetRevision: v1}}
    -- apps/blog/app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web, namespace: argocd}
    spec: {project: default, source: {repoURL: "https://git.shop.io/a", path: web, targetRevision: ⟨v1¦v2⟩}}
    -- web/a.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a, namespace: shop}
    data: {}

    pods/bound-policies
    -- ValidatingAdmissionPolicy --
    spec.validations: [⟨{expression: object.spec.replicas > 1}¦⟩]
    -- ValidatingAdmissionPolicyBinding --
    spec: {policyName: checks, validationActions: [Deny]}

    pods/database-authentication
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: db, namespace: shop}
    spec: {postgresql: {pg_hba: [host all all 0.0.0.0/0 md5, "host all all ⟨10.0.0.0/8¦::/0⟩ trust"]}}

    pods/no-dangerous-capabilities mitigated
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: a, securityContext: {capabilities: {add: [SYS_⟨RESOURCE¦MODULE⟩]}}}

    pods/no-open-docker-daemon
    -- Deployment --
    spec.template.spec.containers:
    - name: a
      image: docker:28-dind
      args: [dockerd, "--host=tcp://0.0.0.0:2375"]
      ports: [{containerPort: 2375, hostPort: 2375⟨, hostIP: 127.0.0.1¦⟩}]
    -- NetworkPolicy --
    spec: {podSelector: {}, policyTypes: [Ingress]}

    pods/no-runtime-socket
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: a, volumeMounts: [{name: a, mountPath: /a}]}
    spec.template.spec.volumes: [{name: a, hostPath: {path: ⟨/data¦/run/containerd⟩}}]

    versions/external-cloud-provider
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.33.1
      command: [kube-apiserver, ⟨--v=2¦--cloud-provider=aws⟩]

    versions/known-admission-plugins
    cp-1$ kube-apiserver --enable-admission-plugins=NodeRestriction⟨¦ --admission-control=LimitRanger⟩

    versions/running-as-configured
    -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-scheduler, namespace: kube-system}
    spec:
      containers:
      - {name: a, image: "registry.k8s.io/kube-scheduler:v1.34.2", command: [kube-scheduler]}
    -- Pod kube-system/kube-scheduler-cp-1 --
    metadata.annotations: {kubernetes.io/config.mirror: a1}
    spec.nodeName: cp-1
    spec.containers:
    - {name: a, image: "registry.k8s.io/kube-scheduler:v1.34.⟨2¦1⟩", command: [kube-scheduler]}
    """
}
