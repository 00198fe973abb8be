import Foundation
import Testing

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
}
