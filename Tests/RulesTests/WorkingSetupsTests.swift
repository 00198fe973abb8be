import Testing

/// Each case has a setup that works although it looks wrong, and then its nearest neighbour, which is wrong.
@Suite struct WorkingSetupsTests {
  private static let ingress = """
    -- ingress.yaml --
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    spec:
      ingressClassName: inner
      rules:
      - host: id.shop.net
        http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 2368}}}}
    """

  private static let caller = """
    network/called-ports
    -- Service api --
    spec: {selector: {app: api}, ports: [{port: 8080}]}
    -- Deployment --
    spec.template.spec.containers:
    - name: a
      env:
    """

  @Test(arguments: [
    """
    \(caller)
      - {name: API_BASE_URL, value: "http://api"}
      - {name: ⟨API¦DB⟩_PORT, valueFrom: {secretKeyRef: {name: a, key: port}}}
    """,
    """
    \(caller)
      - {name: BASE_URL, value: "http://api"}
      - {name: ⟨BASE_¦⟩PORT, value: "8080"}
      - {name: BASE_TRANSPORT, value: sse}
    """,
    """
    \(caller)
      - {name: Api__Url, value: "http://api"}
      - {name: ⟨Api¦Db⟩__Port, value: "8080"}
    """,
    """
    network/ingress-backends
    -- Service --
    spec.ports: [{port: 80, targetPort: 2368}]
    \(ingress)
    metadata: {name: web, namespace: shop}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: nginx, namespace: shop}
    spec:
      chart: {spec: {chart: ingress-nginx, sourceRef: {kind: HelmRepository, name: charts}}}
      values: {controller: {ingressClassResource: {name: ⟨inner¦outer⟩}}}
    """,
    """
    storage/shared-volumes
    -- Deployment --
    spec.replicas: 2
    spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    spec.template.spec.containers: [{name: a, volumeMounts: [{name: data, mountPath: /data}]}]
    -- volumes.yaml --
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, namespace: shop}
    spec: {accessModes: [ReadWriteOnce], storageClassName: slow}
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: nas}
    spec:
      storageClassName: slow
      accessModes: [⟨ReadWriteOnce¦ReadWriteMany⟩]
      nfs: {server: 192.0.2.1, path: /data}
    """,
    """
    objects/mounted-volumes
    -- Pod agent --
    spec.containers: [{name: a, volumeMounts: [{name: workspace-volume, mountPath: /⟨jenkins¦a⟩}]}]
    """,
    """
    network/listening-addresses
    -- Service --
    spec.ports: [{port: 8080}]
    -- Deployment --
    spec.template.metadata.annotations: {consul.hashicorp.com/connect-inject: "⟨true¦false⟩"}
    spec.template.spec.containers: [{name: a, env: [{name: LISTEN_ADDR, value: "127.0.0.1:8080"}]}]
    """,
    """
    network/dns-allowed
    -- Deployment --
    -- NetworkPolicy --
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress: [{to: [{podSelector: {}}, {ipBlock: {cidr: ⟨169.254.20.10¦192.0.2.10⟩/32}}]}]
    """,
    """
    network/dns-allowed
    -- Deployment --
    -- NetworkPolicy --
    spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}
    -- names.yaml --
    apiVersion: networking.k8s.aws/v1alpha1
    kind: ApplicationNetworkPolicy
    metadata: {name: names, namespace: ⟨shop¦bank⟩}
    spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
    """,
    """
    network/ingress-backends
    -- Service --
    spec.ports: [{port: 80, targetPort: 2368}]
    \(ingress)
    metadata: {name: web, namespace: shop}
    ---
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata: {name: inner}
    spec: {controller: ⟨k8s.io/ingress-nginx-inner¦nginx.org/ingress-controller⟩}
    """,
    """
    tls/encrypted-ingresses
    \(ingress)
    metadata:
      name: web
      annotations: {ingress.cilium.io/tls-passthrough: ⟨enabled¦disabled⟩}
    """,
    """
    tls/encrypted-ingresses
    \(ingress)
    metadata: {name: web, namespace: shop}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: id, namespace: shop}
    spec:
      chart: {spec: {chart: id, sourceRef: {kind: HelmRepository, name: id}}}
      values: {ingress: {enabled: true, hostname: id.shop.net, tls: ⟨true¦false⟩}}
    """,
    """
    pods/no-default-passwords
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: id, namespace: shop}
    spec:
      chart: {spec: {chart: id, sourceRef: {kind: HelmRepository, name: id}}}
      values: {⟨truststore¦keystore⟩: {password: changeit}}
    """,
    """
    pods/no-default-passwords
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: registry, namespace: shop}
    spec:
      chart: {spec: {chart: registry, sourceRef: {kind: HelmRepository, name: registry}}}
      values: {harborAdminPassword: Harbor12345, existingSecretAdminPassword: "⟨admin¦⟩"}
    """,
    """
    pods/no-privileged mitigated
    -- Deployment --
    spec.template.spec:
      hostUsers: ⟨false¦true⟩
      containers: [{name: a, image: "shop:1", securityContext: {privileged: true}}]
    """,
    """
    network/called-ports
    -- Deployment client --
    spec.template.spec.containers: [{name: a, env: [{name: MASTER_ADDRESS, value: "web.shop.svc:9333"}]}]
    -- Deployment --
    -- Service --
    spec.ports: [{port: ⟨19333¦19334⟩}]
    """,
    """
    objects/runnable-commands
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "⟨redpandadata/redpanda¦shop/broker⟩:v25.1.1", args: [--a=1, --b=2, --smp 1]}
    """,
    """
    pods/no-secrets-in-files
    -- input.yaml --
    apiVersion: v1
    kind: Secret
    metadata: {name: db, namespace: shop}
    stringData: {password: "⟨##DB_PASSWORD##¦##Tq8vLm2x##⟩"}
    """,
    """
    pods/no-credentials-in-config-maps
    -- ConfigMap --
    data: {init.sh: "#!/bin/sh\\nPGPASSWORD=⟨a-wrong-password¦a-strong-password⟩ psql\\n"}
    """,
  ])
  func onlyTheNeighbourFails(_ text: String) throws {
    try Variants.expectOnlySecondToFail(text[...])
  }
}
