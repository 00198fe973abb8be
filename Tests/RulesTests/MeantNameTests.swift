import Inventory
import Rules
import Testing
import Text

/// Names that lead nowhere, where the input shows what was meant.
@Suite struct MeantNameTests {
  private func messages(_ id: String, _ documents: String...) throws -> [String] {
    let rule = try #require(Catalog.rules(named: id).first)
    let file = SourceFile(path: "a.yaml", text: documents.joined(separator: "\n---\n"))
    let cluster = ClusterReader.read([file], options: ReadingOptions(now: Timestamp(seconds: 0)))
    return rule.judge(cluster).judgements.compactMap { $0.failure?.message }
  }

  @Test(arguments: [("db-url", 0), ("db_url", 1)])
  func aKeyOfASecretProviderClass(_ key: String, _ count: Int) throws {
    let provider = """
      apiVersion: secrets-store.csi.x-k8s.io/v1
      kind: SecretProviderClass
      metadata: {name: vault, namespace: shop}
      spec: {secretObjects: [{secretName: db, data: [{objectName: url, key: db-url}]}]}
      """
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec:
        containers:
        - {name: web, env: [{name: URL, valueFrom: {secretKeyRef: {name: db, key: \(key)}}}]}
      """
    #expect(try messages("objects/existing-settings", provider, pod).count == count)
  }

  @Test(arguments: [("", 1), (", labels: {aggregate-to-runner: 'true'}", 0)])
  func anUnboundRoleInTheSameFile(_ labels: String, _ count: Int) throws {
    let role = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: gitlab-runner\(labels)}
      """
    let binding = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: runner, namespace: ci}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: runner}
      """
    #expect(try messages("objects/resolved-references", role, binding).count == count)
  }

  @Test func theNameOfAPortInPlaceOfItsService() throws {
    let service = """
      apiVersion: v1
      kind: Service
      metadata: {name: shop-service, namespace: shop}
      spec: {ports: [{name: backend, port: 3001}]}
      """
    let route = """
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec: {routes: [{services: [{name: backend, port: 3001}]}]}
      """
    #expect(
      try messages("objects/resolved-references", service, route) == [
        "refers to Service backend, which is not in the input; did you mean shop-service?"
      ])
  }
}
