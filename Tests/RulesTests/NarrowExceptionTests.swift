import Testing

/// Each case has an exception to a rule first, and then its nearest neighbour, which is none.
@Suite struct NarrowExceptionTests {
  @Test(arguments: ["0 0 4 * *", "0 0 0/12 * *", "0 30 2 * *", "0 0 */6 * *"])
  func aScheduleMayLeaveOutTheDayOfTheWeek(_ schedule: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      backup/six-field-schedules
      -- backup.yaml --
      apiVersion: postgresql.cnpg.io/v1
      kind: ScheduledBackup
      metadata: {name: db, namespace: shop}
      spec: {schedule: "⟨\(schedule)¦0 2 */2 * *⟩", cluster: {name: db}}
      """)
  }

  @Test(
    arguments: [
      """
      network/narrow-load-balancers
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 5432}]
      -- pool.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumLoadBalancerIPPool
      metadata: {name: pool}
      spec: {blocks: [{cidr: 192.168.7.0/27}, {start: ⟨10.0.0.1¦8.8.4.1⟩}]}
      """,
      """
      ha/cluster-dns-replicated
      -- Deployment kube-system/forwarder --
      spec.template.spec.containers:
      - {name: dns, image: coredns/coredns:1.12.0, volumeMounts: [{name: a, mountPath: /etc/coredns}]}
      spec.template.spec.volumes: [{name: a, configMap: {name: forwarder}}]
      -- ConfigMap kube-system/forwarder --
      data: {Corefile: ". {\\n⟨cache¦kubernetes⟩\\nforward . 10.0.0.1\\n}"}
      """,
      """
      pods/no-privileged mitigated
      -- CronJob --
      spec.jobTemplate.spec.template.spec:
        volumes: [{name: a, hostPath: {path: /var}}]
        containers: [{name: a, image: alpine:3, command: [⟨fstrim¦du⟩], securityContext: {privileged: true}}]
      """,
      """
      pods/no-privileged mitigated
      -- DaemonSet --
      spec.template.spec:
        volumes: [{name: a, hostPath: {path: ⟨/dev/kmsg¦/dev/disk⟩}}]
        containers:
        - name: a
          image: alpine:3
          volumeMounts: [{name: a, mountPath: /a, readOnly: true}]
          securityContext: {privileged: true}
      """,
      """
      pods/no-privileged
      -- DaemonSet kube-system/cache --
      spec.template.spec.containers:
      - {name: a, image: ⟨k8s-dns-node-cache¦shop⟩-amd64:1.0.0, securityContext: {privileged: true}}
      """,
      """
      input/unique-keys mitigated
      -- input.yaml --
      ⟨apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding¦apiVersion: v1
      kind: Namespace⟩
      metadata: {name: shop, labels: {team: a, team: b}}
      """,
      """
      network/dns-allowed
      -- Deployment a --
      spec.template.metadata.labels: {app: a, team: shop}
      -- Deployment b --
      spec.template.metadata.labels: {app: b, team: shop}
      -- NetworkPolicy egress --
      spec: {podSelector: {matchLabels: {team: shop}}, egress: [{ports: [{port: 443}]}]}
      -- NetworkPolicy a --
      spec: {podSelector: {matchLabels: {app: a}}, egress: [{ports: [{port: 53, protocol: UDP}]}]}
      -- NetworkPolicy b --
      spec: {podSelector: {matchLabels: {app: ⟨b¦c⟩}}, egress: [{ports: [{port: 53, protocol: UDP}]}]}
      """,
      """
      network/route-backends partial
      -- input.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: "⟨${DB}¦web⟩", namespace: shop}
      spec: {ports: [{port: 5432}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: web, port: 80}]}]}
      """,
      """
      storage/no-local-state
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: mariadb:11.4.2, command: [⟨garbd¦mariadbd⟩]}]
      """,
      """
      observability/fitting-retention
      -- input.yaml --
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main, namespace: monitoring}
      spec:
        retentionSize: 20GB
        storage:
          volumeClaimTemplate:
            spec: {storageClassName: ⟨local-path¦gp3⟩, resources: {requests: {storage: 10Gi}}}
      """,
      """
      pods/bound-policies
      -- input.yaml --
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: notes}
      spec:
        validations: [{expression: "⟨true¦has(object.spec)⟩"}]
        auditAnnotations: [{key: name, valueExpression: object.metadata.name}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: notes}
      spec: {policyName: notes, validationActions: [Audit]}
      """,
      """
      pods/no-credentials-in-config-maps
      -- ConfigMap --
      data: {streams.yaml: "camera: ⟨xiaomi¦rtsp⟩://626100000:cn@192.168.0.9"}
      """,
      """
      pods/no-default-passwords
      -- ConfigMap --
      data:
        gate.php: |
          read(⟨$old ? ¦⟩'dbpassword' : 'DB_PASSWORD')
      """,
      """
      pods/no-credentials-in-values
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop}
      spec:
        source:
          chart: shop
          helm:
            values: |
              data:
              - secretKey: sessionSecret
                ⟨remoteRef¦bucket⟩: {name: shop}
      """,
      """
      objects/permitted-kinds
      -- argo/web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web, namespace: argocd}
      spec: {project: web, source: {path: web⟨, plugin: {name: envsubst}¦⟩}, destination: {namespace: shop}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: web, namespace: argocd}
      spec: {namespaceResourceWhitelist: [{group: apps, kind: Deployment}]}
      -- web/map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      """,
      """
      pods/no-host-namespaces mitigated
      -- Deployment --
      spec.template.spec:
        hostNetwork: true
        containers: [{name: a, image: "ghcr.io/matter-js/⟨matterjs-server¦shop⟩:1.0.0"}]
      """,
      """
      network/narrow-load-balancers
      -- Service --
      metadata.labels: {pool: ⟨lan¦cloud⟩}
      spec.type: LoadBalancer
      spec.ports: [{port: 5432}]
      -- pool.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumLoadBalancerIPPool
      metadata: {name: lan}
      spec: {blocks: [{cidr: 192.168.7.0/27}], serviceSelector: {matchLabels: {pool: lan}}}
      """,
      """
      workloads/replicas
      -- Deployment ⟨prisma-studio¦prisma-api⟩ --
      spec.replicas: 1
      spec.template.metadata.labels: {app: web}
      -- Service --
      spec: {selector: {app: web}, ports: [{port: 80}]}
      """,
      """
      pods/no-secrets-in-files
      -- input.yaml --
      apiVersion: v1
      kind: Secret
      metadata: {name: db, namespace: shop}
      stringData: {⟨DB_SCHEMA¦DB_LOGIN⟩: orders}
      """,
      """
      network/narrow-load-balancers
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 5432}]
      -- pools.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumLoadBalancerIPPool
      metadata: {name: lan}
      spec: {blocks: [{cidr: 192.168.7.0/27}]}
      ---
      apiVersion: cilium.io/v2
      kind: CiliumLoadBalancerIPPool
      metadata: {name: public}
      spec:
        blocks: [{cidr: 8.8.4.0/27}]
        serviceSelector: {matchLabels: {io.kubernetes.service.namespace: ⟨blog¦shop⟩}}
      """,
      """
      objects/valid-names
      -- issuer.yaml --
      apiVersion: cert-manager.io/v1
      kind: ⟨ClusterIssuer¦Issuer⟩
      metadata: {name: own, namespace: MyShop}
      spec: {selfSigned: {}}
      """,
      """
      workloads/replicas mitigated
      -- Deployment --
      spec.replicas: 1
      -- Service --
      spec.ports: [{port: 80}]
      -- middleware.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: Middleware
      metadata: {name: errors, namespace: shop}
      spec: {errors: {status: ["500"], service: {name: ⟨web¦pages⟩, port: 80}}}
      """,
      """
      workloads/readiness-probe mitigated
      -- Deployment --
      spec.replicas: 2
      -- Service --
      spec.ports: [{port: 80}]
      -- route.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {parentRefs: [{name: public}], rules: [{backendRefs: [{name: web, port: 80}]}]}
      ---
      apiVersion: networking.gke.io/v1
      kind: HealthCheckPolicy
      metadata: {name: web, namespace: shop}
      spec: {targetRef: {group: "", kind: Service, name: ⟨web¦api⟩}}
      """,
      """
      pods/root-user mitigated
      -- Pod owner --
      spec.restartPolicy: ⟨Never¦Always⟩
      spec.containers: [{name: a, image: "busybox:1.37", securityContext: {runAsUser: 0}}]
      """,
      """
      pods/no-host-namespaces mitigated
      -- DaemonSet --
      spec.template.spec.hostNetwork: true
      spec.template.spec.containers: [{name: a, image: "rancher/pushprox-⟨client¦proxy⟩:v0.1.3"}]
      """,
      """
      objects/valid-names mitigated
      -- job⟨-template¦⟩.yaml --
      apiVersion: batch/v1
      kind: Job
      metadata: {namespace: shop}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}
      """,
    ] as [Substring])
  func onlyTheNeighbourFails(_ text: Substring) throws { try Variants.expectOnlySecondToFail(text) }
}
