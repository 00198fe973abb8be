import Testing
import Text

/// A program does the same behind `sh -c`, or with a variable in its arguments.
@Suite struct WrappedProgramTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers:
    - {name: web, command: [sh, -c, "exec java ⟨-jar a.jar -Xmx512Mi¦-Xmx512Mi -jar a.jar⟩"]}

    workloads/writable-sentinel-config
    -- Deployment --
    spec.template.spec:
      containers:
      - name: web
        command: [sh, -c, "⟨cp /conf/a.conf /data; redis-sentinel /data¦exec redis-sentinel /conf⟩/a.conf"]
        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: redis}}]
    -- ConfigMap redis --
    data: {a.conf: port 26379}

    workloads/joined-replicas
    -- Deployment --
    spec.replicas: 3
    spec.template.spec.containers:
    - {name: web, image: "redis:8.2", command: [sh, -c, "exec redis-server ⟨$OPTIONS¦--appendonly yes⟩"]}
    -- Service --
    spec: {selector: {app: web}, ports: [{port: 6379}]}

    pods/no-debuggers
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      command: [node, "--inspect=$(ADDRESS)", a.js]
      env: [{name: ADDRESS, value: "⟨127.0.0.1¦0.0.0.0⟩:9229"}]
    """
}
