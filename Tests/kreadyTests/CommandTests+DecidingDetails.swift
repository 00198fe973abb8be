import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has hostname ui.shop.example
    -- web.yaml
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: main}
    spec:
      gatewayClassName: envoy
      listeners:
      - {name: other, protocol: ⟨HTTP¦TCP⟩, port: 22}
      - {name: web, protocol: HTTP, port: 80, hostname: www.shop.example}
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: ui}
    spec: {parentRefs: [{name: main}], hostnames: [ui.shop.example]}
    """,
    """
    which stops Loki 3 from starting
    -- release.yaml
    {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: charts}, spec: {url: "https://grafana.github.io/helm-charts"}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: loki}
    spec:
      chart: {spec: {chart: loki, version: 6.55.0, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {loki: {compactor: {shared_store: s3}}}
      valuesFrom: [{kind: Secret, name: s3, targetPath: loki.⟨image.tag¦storage.s3.accessKeyId⟩}]
    """,
    """
    routes to PostgreSQL
    -- release.yaml
    {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: charts}, spec: {url: "https://example.com"}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: traefik}
    spec:
      chart: {spec: {chart: traefik, version: 40.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {ports: {db: {port: 5432}}, service: {spec: {type: ⟨ClusterIP¦LoadBalancer⟩}}}
    ---
    apiVersion: traefik.io/v1alpha1
    kind: IngressRouteTCP
    metadata: {name: db}
    spec: {entryPoints: [db], routes: [{match: HostSNI(`*`), services: [{name: db, port: 5432}]}]}
    """,
    """
    uses public.ecr.aws/bitnami/redis:7.2
    -- release.yaml
    {apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: charts}, spec: {url: "https://example.com"}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: argo-cd}
    spec:
      chart: {spec: {chart: argo-cd, version: 6.7.3, sourceRef: {kind: HelmRepository, name: charts}}}
      values:
        redis: {image: public.ecr.aws/bitnami/redis, tag: "7.2"}
        redis-ha: {enabled: ⟨true¦false⟩}
    """,
    """
    only that user is locked out
    -- users/shop.crt
    -----BEGIN CERTIFICATE-----
    MIIBCTCBr6ADAgECAgEBMAoGCCqGSM49BAMCMA4xDDAKBgNVBAMMA2FkYTAeFw0y
    NjAxMDEwMDAwMDBaFw0yNjEyMDEwMDAwMDBaMA4xDDAKBgNVBAMMA2FkYTBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABGAOH2dzEVuzaSlisQL9Ud5YmMVau4t2nMia
    ywc/Tx2LjFKRysDQ5fiQAelS5blibWv72A4WTEo9JtL6p/yAbtowCgYIKoZIzj0E
    AwIDSQAwRgIhAMuW2IruEI8BTwAzdnVzLlfzEAx3JeZY4ruyUl68GZc5AiEAlKZN
    mBXqyeyeZtBZnIlMgEvlvLXloTkRt72TqTZWqgE=
    -----END CERTIFICATE-----
    -- users/request.yaml
    {apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ⟨bob¦ada⟩}, spec: {signerName: kubernetes.io/kube-apiserver-client}}
    """,
    """
    Deployment/dns
    -- kops/data/aws_s3_object_shop-⟨addons¦own⟩-dns_content
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: dns}
    spec:
      selector: {matchLabels: {app: dns}}
      template:
        metadata: {labels: {app: dns}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
    """
    grants cluster-admin
    -- inventory/shop/hosts.ini
    [kube_control_plane]
    cp-1
    [etcd]
    cp-1
    [kube_node]
    cp-1
    -- inventory/shop/group_vars/all.yml
    kube_version: v1.21.6
    -- ⟨upgrade-cluster¦site⟩.yml
    - hosts: all
    -- contrib/misc/admin.yml
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ui}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: ui, namespace: shop}]}
    -- tests/a.yml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: trial}
    spec:
      selector: {matchLabels: {app: trial}}
      template:
        metadata: {labels: {app: trial}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    """,
    """
    on port 10251
    -- inventory/shop/hosts.ini
    [kube_control_plane]
    cp-1
    [etcd]
    cp-1
    [kube_node]
    cp-1
    -- inventory/shop/group_vars/all.yml
    kube_version: v1.21.6
    ⟨¦kube_kubeadm_scheduler_extra_args: {port: 10251}⟩
    """,
    """
    set kube_oidc_auth: true
    -- inventory/shop/hosts.ini
    [kube_control_plane]
    cp-1
    [etcd]
    cp-1
    [kube_node]
    cp-1
    -- inventory/shop/group_vars/all.yml
    kube_version: v1.21.6
    -- admin.yaml
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ui}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ⟨Group¦User⟩, name: ada, apiGroup: rbac.authorization.k8s.io}]}
    """,
    """
    make it a Component
    -- kustomization.yaml
    resources: [web.yaml, tls]
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    -- tls/kustomization.yaml
    ⟨resources: [a.yaml]
    ¦⟩patches: [{target: {kind: Ingress}, patch: "[{op: remove, path: /spec/tls}]"}]
    -- tls/a.yaml
    {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: a}, ports: [{port: 80}]}}
    """,
    """
    sends backups without TLS
    -- store.yaml
    apiVersion: velero.io/v1
    kind: BackupStorageLocation
    metadata: {name: default}
    spec: {provider: aws, objectStorage: {bucket: a}, config: {insecureSkipTLSVerify: "true", s3Url: "⟨https¦http⟩://s3.example"}}
    """,
    """
    the application may have only this path
    -- web.yaml
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web, annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}}
    spec: {rules: [{http: {paths: [{path: /⟨api¦hook⟩, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
    """,
    """
    A comment in the file says
    -- k3s/config.yaml
    # It is off because MetalLB gives the addresses.
    disable: [servicelb]
    tls-san: [cp.example]⟨¦
    # Open because the old agent needs it.
    kubelet-arg: [read-only-port=10255]⟩
    """,
    """
    1 manifest in generated files
    -- kops/data/aws_s3_object_shop-⟨own¦addons⟩-dns_content
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: dns}
    spec:
      selector: {matchLabels: {app: dns}}
      template:
        metadata: {labels: {app: dns}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
  ])
  func oneDetailDecidesWhetherThereIsAFinding(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
