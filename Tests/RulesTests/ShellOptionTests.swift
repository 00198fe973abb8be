import Testing
import Text

/// The options of a command count as the shell passes them on.
@Suite struct ShellOptionTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers: [{name: web, command: [sh, -c, "java ⟨-Xmx1g Main # not ¦⟩-Xmx1gb Main"]}]

    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers: [{name: web, command: [sh, -c, "java -Xmx512 ⟨$OPTIONS ¦⟩-jar a.jar"]}]

    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers: [{name: web, command: [sh, -c, "java -Xms⟨1¦2⟩g -Xmx1g -jar a.jar"]}]

    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers: [{name: web, command: [sh, -c, "java -Xmx1g -cp x ⟨Main -Xms2g¦-Xms2g Main⟩"]}]

    workloads/joined-replicas
    -- Deployment --
    spec.replicas: 3
    spec.template.spec.containers:
    - {name: web, image: "redis:8.2", command: [sh, -c, "redis-server --cluster-enabled ⟨yes¦no⟩"]}
    -- Service --
    spec: {selector: {app: web}, ports: [{port: 6379}]}
    """
}
