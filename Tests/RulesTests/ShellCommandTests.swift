import Testing
import Text

/// A program does the same when a shell starts it.
@Suite struct ShellCommandTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "mongo:8", command: [sh, -c, "set -e; ⟨¦mongod & ⟩exec mongos --configdb $SERVERS"]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "postgres:17", command: [sh, -c, "exec ⟨tail -f /dev/null¦postgres⟩"]}]

    pods/no-debuggers
    -- Deployment --
    spec.template.spec.containers: [{name: a, command: [sh, -c, "exec dlv exec --listen=⟨127.0.0.1¦⟩:2345 /a -- --listen=:80"]}]

    rbac/leader-locks
    -- Deployment --
    spec.template.spec.serviceAccountName: watcher
    spec.template.spec.containers: [{name: a, command: [sh, -c, "exec /manager --leader-elect=⟨false¦true⟩"]}]
    -- RoleBinding --
    -- ClusterRole --
    rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
    """
}
