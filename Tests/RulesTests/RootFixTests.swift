import Rules
import Testing

/// What pods/restricted-context advises where a container would not start without root.
@Suite struct RootFixTests {
  @Test(arguments: [
    ("securityContext: {capabilities: {add: [NET_ADMIN]}}", "Keep root"),
    ("command: [sh, -c, chown -R 1000 /data]", "seems to need root"),
    (
      "command: [sh, /tools/start], volumeMounts: [{name: a, mountPath: /tools}]",
      "seems to need root"
    ),
    ("command: [serve], volumeMounts: [{name: a, mountPath: /tools}]", "Set runAsNonRoot"),
  ]) func rootIsNotTakenAway(container: String, advice: String) throws {
    let text = """
      {apiVersion: v1, kind: ConfigMap, metadata: {name: tools}, data: {start: apk add curl}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: a, image: a, \(container)}]
        volumes: [{name: a, configMap: {name: tools}}]
      """
    let fix = try #require(Judged.failures("pods/restricted-context", text).first?.fix)
    #expect(fix.text.contains(advice))
  }
}
