import Testing

@testable import Engine

/// Each test has an input that is harmless or only looks like a fault, and a neighbour that is one.
@Suite struct SmallerHarmTests {
  @Test(arguments: [
    "token = ⟨@user.reset_token¦Zq8vT2mLw9Xc4Rb7⟩",
    "login(auth_token: ⟨session_token¦Zq8vT2mLw9Xc4Rb7⟩)",
  ])
  func aVariableOfAProgramIsNoCredential(_ line: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      pods/no-credentials-in-config-maps
      -- input.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web}
      data:
        login.rb: |
          \(line)
      """)
  }

  @Test func aServiceMaySelectAnApplicationInTheNextFolder() throws {
    func application(_ name: String, in namespace: String) -> String {
      """
      -- \(name)/all.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: \(name), namespace: \(namespace)}
      spec:
        selector: {matchLabels: {app: worker}}
        template:
          metadata: {labels: {app: worker}}
          spec: {containers: [{name: a, image: "shop/\(name):1", ports: [{containerPort: 80}]}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: \(name), namespace: shop}
      spec: {selector: {app: worker}, ports: [{port: 80}]}
      """
    }
    try Variants.expectOnlySecondToFail(
      """
      network/one-workload-per-service
      \(application("mail", in: "shop"))
      \(application("print", in: "⟨bank¦shop⟩"))
      """)
  }
}
