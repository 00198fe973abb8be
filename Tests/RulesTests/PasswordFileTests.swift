import Testing

@Suite struct PasswordFileTests {
  @Test func aMountedPasswordCountsIfAVariablePointsToIt() throws {
    try Variants.expectOnlySecondToFail(
      """
      pods/no-default-passwords partial
      -- Secret db --
      stringData: {host: db, password: postgres}
      -- Deployment --
      spec.template.spec.volumes: [{name: db, secret: {secretName: db}}]
      spec.template.spec.containers:
      - name: web
        env: [{name: DB_FILE, value: /run/db/⟨host¦password⟩}]
        volumeMounts: [{name: db, mountPath: /run/db}]
      """)
  }
}
