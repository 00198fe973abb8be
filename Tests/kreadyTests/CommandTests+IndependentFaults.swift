import Testing

extension CommandTests {
  @Test(arguments: [
    (
      "storage/shared-volumes", "{name: b, persistentVolumeClaim: {claimName: b}}",
      "{name: c, persistentVolumeClaim: {claimName: c}}",
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a}], volumes: [@]}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: b}
      spec: {accessModes: [ReadWriteOnce]}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: c}
      spec: {accessModes: [ReadWriteOnce]}
      """
    ),
    (
      "objects/permitted-applications", "{repoURL: 'https://git.example/b'}",
      "{repoURL: 'https://git.example/c'}",
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {project: a, sources: [@]}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: a}
      spec: {sourceRepos: ['https://git.example/a']}
      """
    ),
    (
      "tls/issuer-secrets", "{dns01: {cloudflare: {apiTokenSecretRef: {name: b}}}}",
      "{dns01: {cloudflare: {apiTokenSecretRef: {name: c}}}}",
      """
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: a}
      spec: {acme: {solvers: [@]}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: a, namespace: cert-manager}
      spec: {chart: {spec: {chart: cert-manager}}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: b, namespace: shop}, type: Opaque}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: c, namespace: shop}, type: Opaque}
      """
    ),
    (
      "network/reachable-ingress-backends", "{backend: {service: {name: a, port: {number: 80}}}}",
      "{backend: {service: {name: a, port: {number: 81}}}}",
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {rules: [{http: {paths: [@]}}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: a}
      spec: {podSelector: {}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: a}
      spec: {selector: {app: a}, ports: [{port: 80}, {port: 81}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: traefik}
      spec: {template: {spec: {containers: [{name: traefik, image: traefik}]}}}
      """
    ),
    (
      "network/narrow-webhooks", "leases", "nodes",
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: a}
      webhooks: [{name: a.shop.io, rules: [{apiGroups: ['*'], operations: ['*'], resources: [@]}]}]
      """
    ),
    (
      "observability/valid-rules", "{alert: b, expr: up = 0}", "{alert: c, expr: up = 0}",
      """
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: {name: a}
      spec: {groups: [{name: a, rules: [@]}]}
      """
    ),
    (
      "pods/valid-levels", "pod-security.kubernetes.io/enforce: strict",
      "pod-security.kubernetes.io/audit: strict",
      """
      {apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {@}}}
      """
    ),
    (
      "backup/valid-schedules", "ttl: 30d", "excludedNamespaces: ['*']",
      """
      apiVersion: velero.io/v1
      kind: Schedule
      metadata: {name: a}
      spec: {schedule: '0 3 * * *', template: {@}}
      """
    ),
    (
      "objects/usable-sources", "$values/a.yaml", "$config/a.yaml",
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {sources: [{chart: a, helm: {valueFiles: [@]}}]}
      """
    ),
    (
      "network/listening-addresses", "'--listen=localhost:80'", "'--admin-listen=localhost:81'",
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a, args: [@]}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: a}
      spec: {selector: {app: a}, ports: [{port: 80}, {port: 81}]}
      """
    ),
    (
      "workloads/autoscaled-by-requests",
      "{resource: {name: cpu, target: {averageUtilization: 70}}}",
      "{resource: {name: memory, target: {averageUtilization: 70}}}",
      """
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: a}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [@]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a}]}
      """
    ),
    (
      "workloads/served-metrics", "{type: Pods}", "{type: External}",
      """
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: a}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [@]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a}]}
      """
    ),
    (
      "tls/no-keys-in-configurations", "token: 2z19nz.e8oeemr4l3caw64b",
      "secret: q7Lw2Zk9Rb4Tn1Vd8Hs3Jm6Pc0Yf5GaEu2Ki7No4Wr8=",
      """
      version: v1alpha1
      machine: {type: controlplane}
      cluster: {controlPlane: {endpoint: 'https://10.0.0.1:6443'}, @}
      """
    ),
  ])
  func anIndependentFaultIsNew(_ rule: String, _ one: String, _ other: String, _ text: String)
    throws
  {
    try expectSecondIsNew(rule, one, other, text)
  }

  @Test(arguments: [
    (
      "workloads/probe-ports", "readinessProbe: {tcpSocket: {port: b}}",
      "livenessProbe: {tcpSocket: {port: b}}",
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a}
      spec:
        template:
          metadata: {labels: {app: a}}
          spec: {containers: [{name: a, image: shop.io/a, @}]}
      """
    ),
    (
      "objects/permitted-applications", "{repoURL: 'https://git.example/b'}",
      "{repoURL: 'https://git.example/b.git'}",
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {project: a, sources: [@]}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: a}
      spec: {sourceRepos: ['https://git.example/a']}
      """
    ),
  ])
  func aRepeatedCauseIsKnown(_ rule: String, _ one: String, _ other: String, _ text: String) throws
  {
    try write(text.replacing("@", with: one), "app/a.yaml")
    #expect(try run("audit", "app", "--include", rule, "--write-baseline", "known.yaml").code == 0)
    try write(text.replacing("@", with: "\(one), \(other)"), "app/a.yaml")
    #expect(
      try run("audit", "app", "--fail-on", "medium", "--include", rule, "--baseline", "known.yaml")
        .code == 0)
  }
}
