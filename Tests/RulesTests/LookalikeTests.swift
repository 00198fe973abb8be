import Rules
import Testing

/// Pairs of inputs that look alike, of which only one has a fault.
@Suite struct LookalikeTests {
  private func expectOnlySecondFails(
    _ id: String, _ harmless: String, _ faulty: String, in text: (String) -> String
  ) throws {
    #expect(try Judged.failures(id, text(harmless)).isEmpty)
    #expect(try Judged.failures(id, text(faulty)).count == 1)
  }

  private func release(_ chart: String, _ values: String) -> String {
    """
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: web, namespace: shop}
    spec: {chart: {spec: {chart: \(chart)}}, values: {\(values)}}
    """
  }

  @Test func aSealedValue() throws {
    let rest = String(repeating: "k3Vx9QzL", count: 90)
    try expectOnlySecondFails("pods/no-credentials-in-values", "AgBy" + rest, "XgBy" + rest) {
      release("web", "password: \($0)")
    }
  }

  @Test(arguments: ["token = (data.get('data', {}).get('token') or", "connect(dbpass=dbpass)"])
  func programCode(_ line: String) throws {
    try expectOnlySecondFails(
      "pods/no-credentials-in-config-maps", line, "token = 'k3Vx9QzL72mPw8Rt5YbN'"
    ) {
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  a.py: |\n    import os\n    \($0)"
    }
  }

  @Test(arguments: [
    "protocol: https\n  key: ${KEY}",
    "jobs.yaml: |\n    - targets:\n      - prometheus-edge.monitoring.svc.cluster.local:9090",
  ])
  func settingsInASecret(_ entry: String) throws {
    try expectOnlySecondFails("pods/no-secrets-in-files", entry, "key: k3Vx9QzL72mPw8Rt5YbN") {
      "apiVersion: v1\nkind: Secret\nmetadata: {name: web}\nstringData:\n  \($0)"
    }
  }

  @Test func runnersWithDocker() throws {
    try expectOnlySecondFails("pods/no-privileged", "kubernetes", "dind") {
      release("gha-runner-scale-set", "containerMode: {type: \($0)}")
    }
  }

  @Test func privilegedJobsOfGitLab() throws {
    try expectOnlySecondFails("pods/no-privileged", "# privileged = true", "privileged = true") {
      release("gitlab-runner", "runners: {config: \"[runners.kubernetes]\\n\($0)\"}")
    }
  }

  @Test func aSecretThatLacksAKey() throws {
    try expectOnlySecondFails("objects/existing-settings", "<set-in-cluster>", "k3Vx9QzL72mPw8Rt") {
      """
      {apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {user: shop, token: "\($0)"}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: a, env: [{name: A, valueFrom: {secretKeyRef: {name: web, key: queue}}}]}]}
      """
    }
  }

  @Test func aSettingThatNamesTheKeyOfASecret() throws {
    try expectOnlySecondFails(
      "pods/no-credentials-in-config-maps", "KAFKA_PASSWORD", "k3Vx9QzL72mPw8Rt"
    ) {
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {a.yaml: \"a: b\\npasswordSecretKey: \($0)\"}}"
    }
  }

  @Test func aCeleryWorkerListensOnNoPort() throws {
    try expectOnlySecondFails("workloads/readiness-probe", "worker", "flower") {
      """
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, command: [celery, \($0)]}]}}
      """
    }
  }

  @Test func aPasswordThatSaysItIsUnused() throws {
    try expectOnlySecondFails("pods/no-credentials-in-values", "unused", "k3Vx9QzL72mPw8Rt") {
      release("shop", "url: \"amqp://unused:\($0)@queue\"")
    }
  }

  @Test func aRedirectInTheFlagsOfTraefik() throws {
    try expectOnlySecondFails(
      "tls/encrypted-ingresses", "--entryPoints.web.http.redirections.entryPoint.to=websecure",
      "--ping"
    ) {
      release("traefik", "additionalArguments: [\($0)]") + """

        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: web, namespace: shop}
        spec:
          ingressClassName: traefik
          rules: [{host: shop.acme.io}]
          defaultBackend: {service: {name: web, port: {number: 80}}}
        """
    }
  }

  @Test(arguments: [
    (
      "network/listening-addresses", "web", "migrate && exec gunicorn app --bind ", "0.0.0.0:80",
      "127.0.0.1:80"
    ),
    ("network/listening-addresses", "web", "gunicorn app --bind 127.0.0.1:80", " & proxy", ""),
    ("storage/no-local-state", "redis", "redis-server --appendonly ", "no", "yes"),
    (
      "pods/no-literal-credentials", "redis", "redis-server --requirepass ", "$PASSWORD",
      "k3Vx9QzL72"
    ),
    (
      "pods/no-literal-credentials", "redis", "redis-server --requirepass ", "$(PASSWORD)",
      "k3Vx9QzL72"
    ),
    (
      "pods/no-default-passwords", "redis", "redis-server --requirepass ", "${PASSWORD}", "changeme"
    ),
  ])
  func flagsInAScript(
    _ id: String, _ image: String, _ start: String, _ harmless: String, _ faulty: String
  ) throws {
    try expectOnlySecondFails(id, harmless, faulty) {
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: \(image), command: [sh, -c, "\(start)\($0)"]}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      """
    }
  }

  @Test func aRemovedFieldWithItsOldDefault() throws {
    try expectOnlySecondFails("input/known-configuration-fields", "/kube-proxy", "/other") {
      "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nresourceContainer: \($0)"
    }
  }

  @Test func theOfficialImageOfVault() throws {
    try expectOnlySecondFails("workloads/production-mode", "acme/vault", "vault") {
      "apiVersion: v1\nkind: Pod\nmetadata: {name: vault}\nspec: {containers: [{name: vault, image: \($0)}]}"
    }
  }

  @Test(arguments: [("8080", "80"), ("http", "web")])
  func thePortOfARoute(_ right: String, _ wrong: String) throws {
    try expectOnlySecondFails("objects/resolved-references", right, wrong) {
      """
      apiVersion: route.openshift.io/v1
      kind: Route
      metadata: {name: web}
      spec: {to: {name: web}, port: {targetPort: \($0)}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
      """
    }
  }

  @Test func anImageTriggerInATemplate() throws {
    try expectOnlySecondFails("images/valid-references", "web", "other") {
      """
      apiVersion: template.openshift.io/v1
      kind: Template
      metadata: {name: web}
      objects:
      - kind: DeploymentConfig
        spec:
          template: {spec: {containers: [{name: web, image: " "}]}}
          triggers: [{imageChangeParams: {containerNames: [\($0)]}}]
      - kind: Service
      """
    }
  }

  @Test func idleReplicas() throws {
    try expectOnlySecondFails("workloads/autoscaler-range", "0", "1") {
      "apiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: {name: web}\nspec: {idleReplicaCount: \($0), minReplicaCount: \($0)}"
    }
  }

  @Test func aPlaceholderForANumber() throws {
    try expectOnlySecondFails("input/field-types", "PORT_PLACEHOLDER", "http") {
      "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: \($0)}]}"
    }
  }

  @Test(arguments: [
    "registry: registry.k8s.io, image: ingress-nginx/controller, tag: v1.11.2",
    "registry: mirror.example", "repository: registry.k8s.io/ingress-nginx/controller, tag: ''",
    "repository: registry.k8s.io/ingress-nginx/controller, tag: v1.11.2",
  ])
  func valuesThatRepeatTheImageOfTheChart(_ image: String) throws {
    try expectOnlySecondFails(
      "versions/patched-ingress-nginx", "registry: acme.example, image: edge", image
    ) {
      release(
        "ingress-nginx, version: 4.11.2, sourceRef: {kind: HelmRepository, name: a}",
        "controller: {image: {\($0)}}")
    }
  }

  @Test func aProbeThatASidecarAnswers() throws {
    try expectOnlySecondFails("ha/working-probes", "  - {name: health, image: health}", "") {
      """
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver}
      spec:
        containers:
        - command: [kube-apiserver]
          livenessProbe: {httpGet: {port: 3990, scheme: HTTPS}}
      \($0)
      """
    }
  }

  @Test func aMarkerForSed() throws {
    try expectOnlySecondFails("pods/no-credentials-in-values", "#DB_SECRET#", "#k3Vx9QzL72mP#") {
      release("web", "password: '\($0)'")
    }
  }

  @Test func aGlobalRegistryReplacesTheDefault() throws {
    try expectOnlySecondFails("images/live-registries", "mirror.example", "") {
      release(
        "redis",
        "global: {imageRegistry: '\($0)'}, image: {registry: docker.io, repository: bitnami/redis, tag: 7.2.4}"
      )
    }
  }

  @Test func swappedPortsOfAService() throws {
    try expectOnlySecondFails("network/named-ports", "8080", "3000") {
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec: {defaultBackend: {service: {name: web, port: {number: \($0)}}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 8080, targetPort: 3000}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: web, image: web, ports: [{containerPort: 8080}]}]}
      """
    }
  }
}
