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
}
