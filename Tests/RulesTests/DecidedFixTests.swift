import Rules
import Testing

/// Where the input decides between the branches of a fix, only that branch is shown. Each case has
/// a part of the input, words that the fix has, and words that it lacks.
@Suite struct DecidedFixTests {
  private func check(_ id: String, _ text: String, _ has: String, _ lacks: String) throws {
    let rule = try #require(Catalog.rules(named: id).first)
    let failure = try Judged.failure(id, text)
    let fix = (failure.fix ?? rule.fix).text
    #expect(fix.contains(has))
    #expect(!fix.contains(lacks))
  }

  private func deployment(container: String = "image: a", pod: String = "", spec: String = "")
    -> String
  {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {template: {spec: {containers: [{name: a, \(container)}], \(pod)}}, \(spec)}
    """
  }

  @Test(arguments: [
    ("apiVersion: v1, kind: Secret, sops: {version: 3.9.0}", "SOPS", "Sealed"),
    ("apiVersion: bitnami.com/v1alpha1, kind: SealedSecret", "annotate", "SOPS"),
    ("apiVersion: external-secrets.io/v1, kind: ExternalSecret", "store", "SOPS"),
    ("apiVersion: v1, kind: ConfigMap", "Or use", "other Secrets"),
  ])
  func secretsUseTheToolOfTheOthers(_ input: String, _ has: String, _ lacks: String) throws {
    let text = """
      {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: Zu7kkq9Lm2}}
      ---
      {metadata: {name: other}, \(input)}
      """
    try check("pods/no-secrets-in-files", text, has, lacks)
  }

  @Test(arguments: [
    ("POSTGRES_PASSWORD", "ALTER USER", "Grafana"),
    ("GF_SECURITY_ADMIN_PASSWORD", "Grafana", "Many applications"),
    ("MYSQL_ROOT_PASSWORD", " Also make sure that both 'root'@'%'", "Grafana"),
    ("MYSQL_PASSWORD", "ALTER USER", "root"),
    ("ADMIN_PASSWORD", "Many applications", "ALTER"),
  ])
  func aPasswordIsChangedWhereItIsStored(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: "env: [{name: \(input), value: changeme}]")
    try check("pods/no-default-passwords", text, has, lacks)
  }

  @Test(arguments: [
    ("env: [{name: API_PASSWORD, value: Zu7kkq9Lm2}]", "revoke", "$(NAME)"),
    ("args: [--password=Zu7kkq9Lm2]", "$(NAME)", "probe"),
  ])
  func onlyArgumentsNeedAReference(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: input)
    try check("pods/no-literal-credentials", text, has, lacks)
  }

  @Test(arguments: [
    ("versions/fixed-charts", "argocd", "helm list"),
    ("pods/no-credentials-in-values", "variables", "valuesFrom"),
  ])
  func argoGetsNoAdviceForFlux(_ input: String, _ has: String, _ lacks: String) throws {
    let text = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {chart: web, targetRevision: '*', helm: {valuesObject: {password: Zu7kkq9Lm2}}}}
      """
    try check(input, text, has, lacks)
  }

  @Test(arguments: [
    ("versions/fixed-charts", "helm list", "argocd"),
    ("pods/no-credentials-in-values", "valuesFrom", "--set-file"),
  ])
  func fluxGetsOnlyItsOwnAdvice(_ input: String, _ has: String, _ lacks: String) throws {
    let text = """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec:
        chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: a}}}
        values: {password: Zu7kkq9Lm2}
      """
    try check(input, text, has, lacks)
  }

  @Test(arguments: [
    ("replicas: 1", "Recreate", "readOnly"),
    ("replicas: 2", "ReadWriteMany", "Recreate"),
    ("strategy: {type: Recreate}", "claim", "Recreate"),
  ])
  func aHostPathKeepsWhatItHas(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(
      container: "volumeMounts: [{name: v, mountPath: /v, readOnly: true}]",
      pod: "volumes: [{name: v, hostPath: {path: /srv/a}}]", spec: input)
    try check("pods/no-host-paths", text, has, lacks)
  }

  @Test(arguments: [
    ("nginx", "NGINX", "Traefik"),
    ("traefik", "Traefik", "nginx"),
    ("contour", "Check that", "Traefik"),
    ("public", "but Traefik", "Check that"),
  ])
  func theClassDecidesTheRedirect(_ input: String, _ has: String, _ lacks: String) throws {
    let text = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec: {ingressClassName: \(input), rules: [{host: shop.example.com}]}
      """
    try check("tls/encrypted-ingresses", text, has, lacks)
  }

  @Test(arguments: [
    ("redis:5", "backup", "old data"),
    ("rabbitmq:3.8", "latest patch", "skip"),
    ("mysql:5.7", "skip", "MongoDB"),
    ("mariadb:10.4", "Galera", "MongoDB"),
    ("rabbitmq:3.8", "feature flags", "MongoDB"),
    ("python:2.7", "commands", "CronJob"),
  ])
  func anUpgradeFitsTheProduct(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: "image: '\(input)'")
    try check("images/supported-bases", text, has, lacks)
  }

  @Test(arguments: [
    ("k8s.gcr.io", "Replace k8s.gcr.io", "project"),
    ("gcr.io/google_containers", "project name", "k8s.gcr.io"),
  ])
  func theNewRegistryIsNamed(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: "image: '\(input)/pause:3.1'")
    try check("images/updated-registries", text, has, lacks)
  }

  @Test(arguments: [
    ("cpu: 1", "memory", "cpu"),
    ("memory: 1Gi", "cpu", "memory"),
  ])
  func onlyTheMissingRequestIsAskedFor(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: "resources: {requests: {\(input)}}")
    try check("quotas/requests", text, has, lacks)
  }

  @Test(arguments: [
    ("periodSeconds: 2", "product", "3 or more"),
    ("failureThreshold: 1", "3 or more", "product"),
  ])
  func onlyWhatIsTooLowIsRaised(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(container: "livenessProbe: {tcpSocket: {port: 80}, \(input)}")
    try check("workloads/probe-timing", text, has, lacks)
  }

  @Test(arguments: [
    ("", "Deadline", "role label"),
    ("nodeName: a", "tolerates", "Forbid"),
    ("nodeName: a", "Deadline", "Forbid"),
    ("nodeName: a, activeDeadlineSeconds: 60", "role label", "Deadline"),
  ])
  func aBackupJobGetsWhatItLacks(_ input: String, _ has: String, _ lacks: String) throws {
    let text = """
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: etcd-backup}
      spec:
        schedule: 0 1 * * *
        concurrencyPolicy: Forbid
        jobTemplate:
          spec:
            template:
              spec: {containers: [{name: a, command: [etcdctl, snapshot, save, /a.db]}], \(input)}
      """
    try check("backup/sturdy-jobs", text, has, lacks)
  }

  @Test(arguments: [
    ("effect: NoExecute", "tolerationSeconds", "effect"),
    ("operator: Exists", "effect", "first"),
  ])
  func anEffectIsNotAskedForAgain(_ input: String, _ has: String, _ lacks: String) throws {
    let text = deployment(pod: "tolerations: [{key: node.kubernetes.io/unreachable, \(input)}]")
    try check("workloads/leaves-lost-nodes", text, has, lacks)
  }

  @Test func traefikNeedsItsSecureEntryPoint() throws {
    let text = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, annotations: {traefik.ingress.kubernetes.io/router.entrypoints: web}}
      spec: {rules: [{host: shop.example.com}]}
      """
    try check("tls/encrypted-ingresses", text, "websecure", "nginx")
  }
}
