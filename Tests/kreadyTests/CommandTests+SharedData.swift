import Testing

extension CommandTests {
  @Test(arguments: [
    """
    2 servers on the same files
    -- a.yaml
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: a, image: "postgres:17", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data⟨, subPathExpr: $(POD)¦⟩}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    ---
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}
    """,
    """
    one SQLite database in PVC data
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4", env: [{name: DB, value: "sqlite:////⟨tmp¦data⟩/a.db"}], volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    ---
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteMany]}}
    """,
    """
    connects to db, but no NetworkPolicy
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: a, image: "postgres:17"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: db, labels: {app: db}}, spec: {selector: {app: db}, ports: [{name: http, port: 5432}]}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db}, spec: {podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: ⟨backup¦web⟩}}}]}]}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: backup}
    spec:
      template:
        metadata: {labels: {app: backup}}
        spec: {containers: [{name: a, image: "postgres:17", command: [sh, -c, "pg_dump -h db shop | upload"]}]}
    """,
  ])
  func replicasAndJobsEndangerData(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test func explainNumbersKeysInsteadOfPrintingThem() throws {
    let page = try run("explain", "ha/agreeing-service-account-keys").out
    #expect(page.contains("-----BEGIN PUBLIC KEY-----\n  (key 2)\n  -----END PUBLIC KEY-----"))
    #expect(!page.contains("MFkw"))
  }
}
