import Engine
import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// What findings say where the input shows what a container is there for.
@Suite struct PurposeTests {
  @Test func oneReplicaThatSleepsCountsLess() throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - {name: a, image: "alpine:3.22", command: [sleep, infinity], ports: [{containerPort: 80}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      """
    #expect(try Judged.failure("workloads/replicas", text).mitigation == "it only sleeps")
  }

  @Test func aCommentThatNamesADeviceLeadsToADevicePlugin() throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec:
        containers:
        - name: a
          image: a
          securityContext:
            # needed for /dev/dri device access
            privileged: true
      """
    let fix = try Judged.failure("pods/no-privileged", text).fix
    #expect(fix?.text.holds("device plugin") == true)
  }

  @Test(arguments: [
    ("{}", "warn=baseline"), ("{podAnnotations: {linkerd.io/inject: enabled}}", "linkerd-cni"),
  ])
  func theLevelOfANamespaceAllowsForItsReleases(values: String, words: String) throws {
    let text = """
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: a, namespace: shop}
      spec:
        securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        containers:
        - name: a
          image: a
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec: {chart: {spec: {chart: web}}, values: \(values)}
      """
    #expect(try Judged.failure("pods/namespace-level", text).fix?.text.contains(words) == true)
  }

  @Test(arguments: [("Recreate", true), ("RollingUpdate", false)])
  func redisMattersLessIfItsClientIsMadeForOnePod(strategy: String, isLowered: Bool) throws {
    let client = """

      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: wiki, namespace: shop}
      spec:
        strategy: {type: \(strategy)}
        selector: {matchLabels: {app: wiki}}
        template:
          metadata: {labels: {app: wiki}}
          spec: {containers: [{name: a, image: "wiki:1", env: [{name: URL, value: "redis://web:80"}]}]}
      """
    let text = Self.service + Self.deployment("web", "{name: a, image: redis}") + client
    #expect(try (Judged.failure("workloads/replicas", text).mitigation != nil) == isLowered)
  }

  @Test func varnishNeedsNoReplication() throws {
    let text = Self.service + Self.deployment("web", "{name: a, image: varnish}")
    #expect(try Judged.failure("workloads/replicas", text).fix?.text.contains("purges") == true)
  }

  @Test(arguments: [("gateway", true), ("server", false)])
  func aGatewayOfMinIOCanHaveMoreReplicas(_ mode: String, _ isStateless: Bool) throws {
    let text =
      Self.service + Self.deployment("web", "{name: a, image: minio/minio, args: [\(mode)]}")
    let fix = try Judged.failure("workloads/replicas", text).fix
    #expect((fix?.text.holds("replicate their data") != true) == isStateless)
  }

  @Test func aRegistryOfSchemasNeedsItsOwnAddress() throws {
    let container = "{name: a, image: a, env: [{name: SCHEMA_REGISTRY_HOST_NAME, value: web}]}"
    let text = Self.service + Self.deployment("web", container)
    #expect(try Judged.failure("workloads/replicas", text).fix?.text.holds("status.podIP") == true)
  }

  @Test func aPreviewOfAPullRequestNeedsOneReplica() throws {
    let text = Self.service + Self.deployment("'web-pr-{{ .number }}'", "{name: a, image: a}")
    let cluster = Judged.cluster(text)
    #expect(cluster.workloads.map { cluster.isForDevelopment($0.object) } == [true])
  }

  private static let service = """
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {selector: {app: web}, ports: [{port: 80}]}
    ---

    """

  private static func deployment(_ name: String, _ container: String) -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name), namespace: shop}
    spec:
      selector: {matchLabels: {app: web, part: \(name)}}
      template:
        metadata: {labels: {app: web, part: \(name)}}
        spec: {containers: [\(container)]}
    """
  }

  @Test(arguments: [("", false), ("{name: web, image: 'web:1'},", true)])
  func aRetiredSidecarHidesNothing(_ application: String, _ hidesNothing: Bool) throws {
    let containers = "[\(application) {name: logs, image: 'grafana/promtail:3.5.0'}]"
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: \(containers)}}"
    let failure = try #require(Judged.failures("pods/no-retired-software", pod).first)
    #expect(failure.leads.isEmpty == hidesNothing)
  }
}
