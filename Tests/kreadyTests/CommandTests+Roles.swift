import Foundation
import Testing

/// What a role grants.
extension CommandTests {
  @Test(arguments: ["get", "approve"])
  func twoPartsOfAnAggregatedRoleGrantApprovalTogether(_ verb: String) throws {
    try write(
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: other, namespace: shop}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: web}
      aggregationRule: {clusterRoleSelectors: [{matchLabels: {part: web}}]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: requests, labels: {part: web}}
      rules:
      - apiGroups: [certificates.k8s.io]
        resources: [certificatesigningrequests/approval]
        verbs: [update]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: signers, labels: {part: web}}
      rules: [{apiGroups: [certificates.k8s.io], resources: [signers], verbs: [\(verb)]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: web}
      roleRef: {kind: ClusterRole, name: web}
      subjects: [{kind: ServiceAccount, name: default, namespace: shop}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "web:1"}]}
      """, "roles.yaml")
    let report = try run("audit", "roles.yaml", "-o", "json").out
    #expect(report.contains("update on certificatesigningrequests/approval") == (verb == "approve"))
  }

  @Test func aWildcardInTheCoreGroupIsNotEveryResource() throws {
    try expectPhraseInSecondVariant(
      """
      every verb on every core resource
      -- web.yaml
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: web, namespace: shop}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: web}
      rules: [{apiGroups: ["⟨*¦⟩"], resources: ["*"], verbs: ["*"]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: web}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: web}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop, labels: {app: web}}
      spec: {serviceAccountName: web, containers: [{name: web, image: "web:1"}]}
      """, "--all")
  }
}
