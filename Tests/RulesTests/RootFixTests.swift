import Rules
import Testing

/// What pods/restricted-context advises where a container would not start without root.
@Suite struct RootFixTests {
  @Test(arguments: [
    ("securityContext: {capabilities: {add: [NET_ADMIN]}}", "keep running it as root"),
    ("command: [sh, -c, chown -R 1000 /data]", "work that needs root"),
    ("securityContext: {runAsUser: 0}", "Also set runAsUser"),
    ("securityContext: {runAsUser: 101}, ports: [{containerPort: 80}]", "targetPort"),
    (
      "command: [sh, /tools/start], volumeMounts: [{name: a, mountPath: /tools}]",
      "work that needs root"
    ),
    (
      "command: [serve], volumeMounts: [{name: a, mountPath: /tools}]",
      "In the pod's securityContext, set runAsNonRoot"
    ),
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

  @Test(arguments: [
    ("caddy:2", "NET_BIND_SERVICE"), ("nginx:1.29", "nginx-unprivileged"), ("web:1", ""),
  ])
  func onlyServersGetTheirCaution(_ image: String, _ word: String) throws {
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: '\(image)'}]}}"
    let fix = try #require(Judged.failures("pods/restricted-context", pod).first?.fix?.text)
    #expect(["NET_BIND_SERVICE", "nginx-unprivileged"].filter(fix.contains).joined() == word)
  }
}
