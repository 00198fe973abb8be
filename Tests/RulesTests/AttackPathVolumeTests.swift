import Rules
import Testing

@Suite struct AttackPathVolumeTests {
  @Test func everyVolumeThatOpensTheNodeIsNamed() throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: a, image: web, volumeMounts: [{name: a}, {name: b}]}]
            volumes: [{name: a, hostPath: {path: /etc}}, {name: b, hostPath: {path: /proc}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
      """
    let failure = try Judged.failure("network/no-attack-paths", text)
    #expect(failure.message.contains("mounts /etc, /proc from"))
  }
}
