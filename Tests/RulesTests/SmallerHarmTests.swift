import Testing

@testable import Engine

/// Each test has an input that is harmless or only looks like a fault, and a neighbour that is one.
@Suite struct SmallerHarmTests {
  @Test(arguments: [
    "DB_PASSWORD=⟨`cat /run/password`¦Zq8vT2mLw9Xc4Rb7⟩",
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

  @Test func theMembersOfAReplicaSetAreEachOthersReplicas() throws {
    let members = [("1", "one"), ("2", "one"), ("3", "⟨one¦two⟩")].map { name, set in
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: store\(name)}
      spec:
        selector: {matchLabels: {app: a\(name)}}
        template:
          metadata: {labels: {app: a\(name)}}
          spec:
            containers:
            - {name: a, image: "mongo:8", args: [--replSet, \(set)], volumeMounts: [{name: a, mountPath: /data/db}]}
            volumes: [{name: a, persistentVolumeClaim: {claimName: a\(name)}}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: store\(name)}
      spec: {selector: {app: a\(name)}, ports: [{port: 27017}]}
      """
    }
    try Variants.expectOnlySecondToFail(
      "workloads/replicas\n-- input.yaml --\n\(members.joined(separator: "\n---\n"))"[...])
  }
}
