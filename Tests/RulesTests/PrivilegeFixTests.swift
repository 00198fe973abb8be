import Rules
import Testing

/// What is advised for a container that would not start without privileged mode.
@Suite struct PrivilegeFixTests {
  @Test(arguments: [
    ("volumeMounts: [{name: a, mountPropagation: Bidirectional}]", "keep both settings"),
    ("ports: [{containerPort: 2049}]", "keep the server"),
  ]) func requiredPrivilegeIsKept(container: String, advice: String) throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: a, image: a, securityContext: {privileged: true}, \(container)}]}
      """
    let fix = try #require(Judged.failure("pods/no-privileged", text).fix)
    #expect(fix.text.contains(advice))
  }
}
