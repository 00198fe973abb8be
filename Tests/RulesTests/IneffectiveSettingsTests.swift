import Testing

/// Each case has a setting that takes effect first, and then its nearest neighbour, which has none.
@Suite struct IneffectiveSettingsTests {
  private static let spread =
    "{maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}"

  @Test(arguments: [
    """
    backup/volumes-covered
    -- StatefulSet db --
    spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: local}}]
    -- Schedule --
    spec.template: {defaultVolumesToFsBackup: true}
    -- class.yaml --
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: local, annotations: {defaultVolumeType: ⟨local¦hostPath⟩}}
    provisioner: rancher.io/local-path
    """,
    """
    backup/etcd-snapshots
    etcd-1$ etcd --name=etcd-1
    -- CronJob etcd-snapshotter --
    spec.jobTemplate.spec.template.spec.containers:
    - {name: a, image: "etcd:3.5.21", env: [{name: ⟨ENDPOINTS¦ETCD_CLUSTER_DOMAIN⟩, value: etcd}]}
    """,
    """
    workloads/even-spread
    -- Deployment --
    spec.replicas: 2
    spec.template.spec.topologySpreadConstraints:
    - \(spread), topologyKey: kubernetes.io/hostname}
    - \(spread), topologyKey: rack}
    -- Node w-{1..2} --
    metadata.labels: {kubernetes.io/hostname: "w-#", ⟨rack¦row⟩: a}
    """,
    """
    network/enforced-ingress-limits
    -- Ingress --
    metadata.annotations: {traefik.ingress.kubernetes.io/router.middlewares: shop-auth@kubernetescrd}
    spec.ingressClassName: public
    -- class.yaml --
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: public}
    spec: {controller: ⟨traefik.io/ingress-controller¦k8s.io/ingress-nginx⟩}
    """,
    """
    network/enforced-ingress-limits
    -- Ingress --
    metadata.annotations: {⟨nginx.¦⟩ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24}
    spec.ingressClassName: public
    -- Deployment --
    spec.template.spec.containers: [{name: a, args: [/nginx-ingress-controller]}]
    -- class.yaml --
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: public}
    spec: {controller: k8s.io/ingress-nginx}
    """,
    """
    network/narrow-load-balancers
    -- service.yaml --
    apiVersion: v1
    kind: Service
    metadata:
      name: db
      namespace: shop
      uid: 0b6c3f0e-5a59-4c7e-9d55-0d3a1f1f6b11
      resourceVersion: "7"
      creationTimestamp: "2026-01-01T00:00:00Z"
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
        service.beta.kubernetes.io/aws-load-balancer-type: ⟨external¦nlb⟩
    spec: {type: LoadBalancer, ports: [{port: 5432}]}
    """,
    """
    network/default-deny
    -- Deployment --
    -- policy.yaml --
    apiVersion: cilium.io/v2
    kind: CiliumClusterwideNetworkPolicy
    metadata: {name: all}
    spec: {endpointSelector: {}, ingress: [{fromEndpoints: [{⟨matchLabels: {app: gateway}¦⟩}]}]}
    """,
    """
    nodes/proxy-exceptions
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --kubeconfig=/etc/kubernetes/kubelet.conf
    Environment=HTTPS_PROXY=http://proxy:3128
    Environment=NO_PROXY=10.96.0.0/12,⟨192.168.0.0/16¦192.168.*⟩
    -- hosts/w-1/etc/kubernetes/kubelet.conf --
    apiVersion: v1
    kind: Config
    clusters: [{name: c, cluster: {server: "https://192.168.1.10:6443"}}]
    """,
    """
    workloads/pre-stop-pause
    -- Deployment --
    spec.replicas: 2
    spec.template.spec:
      containers: [{name: a, image: "coredns/coredns:1.12.0", volumeMounts: [{name: a, mountPath: /a}]}]
      volumes: [{name: a, configMap: {name: dns}}]
    -- ConfigMap dns --
    data: {Corefile: ". {\\nhealth {\\n⟨lameduck 10s¦⟩\\n}\\n}"}
    -- Service --
    spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 53}]}
    """,
  ])
  func onlyTheNeighbourFails(_ text: String) throws {
    try Variants.expectOnlySecondToFail(text[...])
  }

  @Test(arguments: [
    """
    network/required-tokens
    -- input.yaml --
    apiVersion: security.istio.io/v1
    kind: RequestAuthentication
    metadata: {name: web, namespace: shop}
    spec: {jwtRules: [{issuer: "https://login.example"}]}
    ---
    apiVersion: security.istio.io/v1
    kind: AuthorizationPolicy
    metadata: {name: web, namespace: shop}
    spec:
      rules:
      - from: [{source: {requestPrincipals: ["*"]}}]
      ⟨ ¦-⟩ to: [{operation: {methods: [GET, POST]}}]
    """,
    """
    network/default-deny
    -- Deployment --
    -- policy.yaml --
    apiVersion: projectcalico.org/v3
    kind: GlobalNetworkPolicy
    metadata: {name: all}
    spec:
      selector: all()
      types: [Ingress]
      ingress: [{action: Allow, source: {⟨selector: has(gateway)¦⟩}, destination: {}}]
    """,
    """
    network/default-deny
    -- Deployment --
    -- policy.yaml --
    apiVersion: policy.networking.k8s.io/v1alpha1
    kind: BaselineAdminNetworkPolicy
    metadata: {name: default}
    spec:
      subject: {namespaces: {}}
      ingress: [{action: Deny, from: [{namespaces: {⟨¦matchLabels: {team: guests}⟩}}]}]
    """,
  ])
  func onlyTheFirstPasses(_ text: String) throws {
    try Variants.expectOnlyFirstToPass(text[...])
  }
}
