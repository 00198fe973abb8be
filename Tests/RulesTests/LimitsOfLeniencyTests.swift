import Testing
import Text

/// A reason to lower or drop a finding holds only for what it explains.
@Suite struct LimitsOfLeniencyTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheFirstVariantIsExcused(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    versions/patched-ingress-nginx
    -- set.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: add-ons}
    spec:
      generators:
      - list:
          elements:
          - {chart: ingress-nginx, url: "https://kubernetes.github.io/ingress-nginx", version: 4.13.3}
          - {chart: cert-manager, url: "https://charts.jetstack.io", version: 1.19.1}
          - {chart: ingress-nginx, url: "https://kubernetes.github.io/ingress-nginx", version: 4.12.⟨1¦0⟩}
      template:
        spec: {source: {chart: "{{.chart}}", repoURL: "{{.url}}", targetRevision: "{{.version}}"}}

    versions/patched-ingress-nginx
    -- set.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: edges}
    spec:
      generators: [{list: {elements: [{v: 4.13.3}, {v: 4.13.2}, {v: 4.13.1}, {v: 4.12.⟨1¦0⟩}]}}]
      templatePatch: "spec: {syncPolicy: {automated: {}}}"
      template:
        spec:
          source: {chart: ingress-nginx, repoURL: "https://kubernetes.github.io/ingress-nginx", targetRevision: "{{.v}}"}

    pods/no-credentials-in-values mitigated
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {values: {mail: {enabled: ⟨false¦true⟩, smtp: {password: Zq81kLmP02xv}}}}

    disruption/allows-drains mitigated
    -- Deployment --
    spec.replicas: ⟨0¦2⟩
    -- budget.yaml --
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: shop}
    spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}

    ha/replicated-ingress-charts
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: edge, namespace: edge}
    spec:
      chart: {spec: {chart: ingress-nginx, version: 4.13.0, sourceRef: {kind: HelmRepository, name: ingress-nginx}}}
      values: {controller: {autoscaling: {enabled: true, minReplicas: 2, maxReplicas: ⟨2¦1⟩}}}

    input/followed-names
    -- kustomization.yaml --
    {resources: [a.yaml], crds: [a.json], secretGenerator: [{name: env, literals: [a=b]}]}
    -- a.yaml --
    {apiVersion: example.com/v1, kind: App, metadata: {name: a}, spec: {envFrom: [{secretRef: {name: env}}]}}
    -- a.json --
    {"a.App": {"Schema": {"properties": {"apiVersion": {}, "kind": {}, "metadata": {}, "spec/⟨envFrom¦env⟩/secretRef":
      {"x-kubernetes-object-ref-api-version": "v1", "x-kubernetes-object-ref-kind": "Secret"}}}}}

    rbac/no-cluster-admin-bindings mitigated
    -- ClusterRoleBinding oidc-cluster-admin --
    roleRef: {kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: User, name: a@b.io}, {kind: User, name: b@b.io}⟨¦, {kind: User, name: c@b.io}, {kind: User, name: d@b.io}⟩]

    rbac/no-cluster-admin-bindings mitigated
    -- ClusterRoleBinding oidc-cluster-admin --
    roleRef: {kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: User, name: ⟨al@shop.io¦jenkins⟩}]

    rbac/no-cluster-admin-bindings mitigated
    -- ClusterRoleBinding --
    roleRef: {kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: Group, name: eks-cluster-admin}, {kind: Group, name: ⟨gke¦ci⟩-cluster-admin}]

    pods/root-user mitigated
    -- task.yaml --
    apiVersion: tekton.dev/v1
    kind: Task
    metadata: {name: check, namespace: shop}
    spec: {steps: [{name: a, image: "a:1", securityContext: {runAsUser: 0⟨¦, capabilities: {add: [SYS_ADMIN]}⟩}}]}

    workloads/replicas
    -- Service --
    spec.ports: [{port: ⟨2112¦80⟩, targetPort: 2112}]
    -- Deployment --
    spec.replicas: 1

    input/required-fields
    -- route.yaml --
    apiVersion: route.openshift.io/v1
    kind: Route
    metadata: {name: web}
    spec: {to: {kind: Service, name: web}, tls: {⟨insecureEdgeTerminationPolicy: Redirect¦destinationCACertificate: a⟩}}

    network/dns-allowed
    -- NetworkPolicy dns --
    spec.egress:
    - ports: [{port: 53, protocol: UDP}]
      to: [{namespaceSelector: {matchLabels: {name: kube-system}}}⟨, {namespaceSelector: {}}¦⟩]

    objects/valid-names
    -- schema.yaml --
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: {name: shop⟨-¦_⟩jobs}
    spec: {priorityLevelConfiguration: {name: workload-low}}

    objects/accepted-workloads
    -- Deployment --
    spec.template.spec.volumes: [{name: a, csi: {driver: smb.csi.k8s.io, nodePublishSecretRef: {name: smb⟨-¦_⟩login}}}]

    input/valid-applications mitigated
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec: {source: {repoURL: "https://shop.io/charts⟨¦.git⟩", chart: team/web, targetRevision: 1.0.0}}

    input/valid-applications mitigated
    -- app.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: web}
    spec:
      source:
        {repoURL: "https://shop.io", chart: team/web, targetRevision: 1.0.0, helm: {releaseName: ⟨web¦a_b⟩}}

    pods/no-privileged partial
    -- shop/templates/all.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {containers: [{name: a, image: "a:1", securityContext: {privileged: ⟨false¦true⟩}}]}
    ---
     apiVersion: v1
    kind: ServiceAccount
    metadata: {name: web}

    input/quoted-texts mitigated
    -- sync.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: shop, namespace: flux-system}
    spec: {interval: 5m, prune: true, path: ./shop, sourceRef: {kind: GitRepository, name: flux-system}}
    -- shop/web.yaml --
    apiVersion: ⟨v1
    kind: ConfigMap¦discovery.k8s.io/v1
    kind: EndpointSlice⟩
    metadata: {name: web, labels: {watched: true}}

    input/quoted-texts mitigated
    -- sync.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: shop, namespace: flux-system}
    spec: {interval: 5m, prune: true, path: ./shop, sourceRef: {kind: GitRepository, name: flux-system}}
    -- shop/web.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, labels: {team: ⟨1}}¦{a: b}}}
    data: {size: 3}⟩

    pods/no-host-namespaces mitigated
    -- front.yaml --
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: front, namespace: shop}
    spec:
      selector: {matchLabels: {app: front}}
      template:
        metadata: {labels: {app: front}}
        spec:
          hostNetwork: true
          containers:
          - name: a
            image: nginx:1.29
            ports: [{containerPort: ⟨7000¦80⟩}]
            volumeMounts: [{name: c, mountPath: /etc/c}]
          volumes: [{name: c, configMap: {name: front}}]
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: front, namespace: shop}
    data: {status.conf: "server { listen 127.0.0.1:7000; stub_status; }"}
    """
}
