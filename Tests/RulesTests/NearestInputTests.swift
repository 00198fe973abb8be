import Engine
import Testing
import Text

/// Inputs that only look like a fault, each beside the nearest one that has it.
@Suite struct NearestInputTests {
  @Test(arguments: [
    """
    input/readable
    -- hosts.yaml --
    apiVersion: networking.istio.io/v1
    kind: VirtualService
    metadata: {name: web}
    spec:
      hosts:
      %{~ ⟨for host in hosts¦hosts⟩ ~}
    """,
    """
    pods/no-literal-credentials
    -- Deployment --
    spec.template.spec.containers: [{name: a, env: [{name: SMTP_⟨USER¦PASSWORD⟩, value: AKIA\("Q7R2M5T3W6Y4B2ZD")}]}]
    """,
    """
    pods/no-secrets-in-files partial
    -- secret.yaml --
    {apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {CAPTCHA_⟨SITEKEY¦SECRET⟩: Qk7b0r9aCx2}}
    """,
    """
    workloads/replicas
    -- Service --
    -- Deployment --
    spec.replicas: 1
    spec.template.spec.containers: [{name: a, command: [sh, -c, "bundle exec prometheus_exporter⟨¦ & puma⟩"]}]
    """,
    """
    workloads/replicas
    -- Service --
    -- Deployment --
    spec.replicas: 1
    spec.template.spec.containers: [{name: a, image: "solr:9", command: [bin/solr⟨-exporter¦⟩]}]
    """,
    """
    workloads/database-instances
    -- db.yaml --
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: db}
    spec:
      instances: 2
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a⟨, b¦⟩]}]
    """,
    """
    workloads/replicas
    -- Service --
    -- Deployment --
    spec.strategy: {type: Recreate}
    spec.template.spec.serviceAccountName: ⟨controller¦default⟩
    """,
    """
    input/listed-manifests partial
    -- db/kustomization.yaml --
    resources: [web.yaml]
    -- db/web.yaml --
    \(deployment("name: web"))
    -- db/more.yaml --
    {apiVersion: velero.io/v1, kind: ⟨Restore¦Schedule⟩, metadata: {name: db}, spec: {}}
    """,
    """
    workloads/autoscaler-floor
    -- Deployment --
    spec.template.spec.containers: [{name: a}]
    -- HorizontalPodAutoscaler --
    spec.minReplicas: 1
    spec.metrics: [{type: External, external: {metric: {name: ⟨undelivered_messages¦request_count⟩}}}]
    """,
    """
    objects/accepted-traffic partial
    -- apps/dns.yaml --
    \(application("dns", "path: dns", "syncPolicy: {syncOptions: [⟨ServerSideApply=true¦⟩]}"))
    -- dns/service.yaml --
    {apiVersion: v1, kind: Service, metadata: {name: kube-dns}, spec: {trafficDistribution: PreferClose}}
    """,
    """
    workloads/replicas partial
    -- shop-beta/web.yaml --
    \(deployment("name: web-beta, namespace: shop"))
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {selector: {app: a}, ports: [{port: 80}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web, namespace: shop}
    spec:
      rules:
      - {host: beta.example.com, http: {paths: [{backend: {service: {name: web}}}]}}
      - {host: beta.example.org, http: {paths: [{backend: {service: {name: docs}}}]}}
      - {host: api.example.com, http: {paths: [{backend: {service: {name: api}}}]}}
    -- ⟨bank¦shop-beta⟩/api.yaml --
    \(deployment("name: api, namespace: bank"))
    """,
    """
    workloads/replicas partial
    -- deploy/web.yaml --
    \(deployment("name: web").replacing("image: a", with: "image: shop/web").replacing("app: a", with: "app: b"))
      replicas: 2
    -- ⟨deploy¦store⟩-next/web.yaml --
    \(deployment("name: web-next").replacing("image: a", with: "image: shop/web"))
    ---
    {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: a}, ports: [{port: 80}]}}
    """,
    """
    objects/own-selectors partial
    ⟨¦-- apps/web.yaml --
    \(application("web", "path: web"))
    ⟩-- web/a.yaml --
    \(deployment("name: a, namespace: shop"))
    -- web/b.yaml --
    \(deployment("name: b, namespace: shop"))
    """,
    """
    input/deployable-paths partial
    \(["a", "b", "c"].map(deployedFolder).joined(separator: "\n"))
    -- apps/shared.yaml --
    \(application("shared", "path: shared", from: "private"))
    -- apps/all.yaml --
    \(application("all", "path: cluster, directory: {recurse: true}", from: "⟨private¦public⟩"))
    -- cluster/d/kustomization.yaml --
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources: [../a/web.yaml]
    """,
  ])
  func onlyTheSecondFails(_ text: String) throws {
    try Variants.expectOnlySecondToFail(text[...])
  }

  @Test(arguments: ["RABBITMQ_DEFAULT_PASS", "GF_SECURITY_ADMIN_PASSWORD", "SMTP_PASSWORD"])
  func onlyAnInitialPasswordGetsAWarning(_ name: String) throws {
    let text = deployment("name: a").replacing(
      "image: a", with: "image: a, env: [{name: \(name), value: Qk7b0r9aCx2}]")
    let fix = try #require(Judged.failure("pods/no-literal-credentials", text).fix)
    #expect(fix.text.contains("takes effect only when") == (name != "SMTP_PASSWORD"))
  }

  @Test func eachBuildHasItsOwnVariables() throws {
    let failures = try Judged.failures(
      "disruption/allows-drains",
      """
      -- cms/kustomization.yaml --
      resources: [all.yaml]
      -- cms/all.yaml --
      \(deployment("name: '${APP}-cms', namespace: '${NAMESPACE}'"))
      -- site/kustomization.yaml --
      resources: [all.yaml]
      -- site/all.yaml --
      \(deployment("name: '${APP}-site', namespace: '${NAMESPACE}'"))
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: '${APP}', namespace: '${NAMESPACE}'}
      spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}
      """)
    #expect(failures.count == 1)
  }
}

private func application(
  _ name: String, _ source: String, _ more: String = "project: default",
  from repository: String = "public"
) -> String {
  """
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata: {name: \(name)}
  spec: {source: {repoURL: "https://git.example/\(repository)", \(source)}, \(more)}
  """
}

private func deployment(_ metadata: String) -> String {
  """
  apiVersion: apps/v1
  kind: Deployment
  metadata: {\(metadata)}
  spec:
    selector: {matchLabels: {app: a}}
    template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a}]}}
  """
}

private func deployedFolder(_ name: String) -> String {
  """
  -- apps/\(name).yaml --
  \(application(name, "path: cluster/" + name))
  -- cluster/\(name)/web.yaml --
  \(deployment("name: " + name))
  """
}
