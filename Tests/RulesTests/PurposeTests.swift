import Inventory
import Rules
import Testing
import Text

/// What findings say where the input shows what a container is there for.
@Suite struct PurposeTests {
  private func failure(_ id: String, _ text: String) throws -> Failure {
    let rule = try #require(Catalog.rules.first { $0.id == id })
    let options = ReadingOptions(now: ExampleTests.now)
    let cluster = ClusterReader.read(MarkedText(text).files, options: options)
    let failures = rule.judge(cluster).judgements.compactMap(\.failure)
    return try #require(failures.first)
  }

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
    #expect(try failure("workloads/replicas", text).mitigation == "it only sleeps")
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
    let fix = try failure("pods/no-privileged", text).fix
    #expect(fix?.text.holds("device plugin") == true)
  }
}
