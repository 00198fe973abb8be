import Inventory
import Kubernetes

extension RBAC {
  static let noApproval = clusterWideGrant(
    "rbac/no-approval", of: .approval,
    title: "No role approves certificate requests for arbitrary users",
    problem: "Role approves any client certificate",
    severity: .medium,
    why: """
      Anyone who can approve requests for the signer kubernetes.io/kube-apiserver-client can get a \
      client certificate for any user. The certificate is valid until it expires.
      """,
    fix: """
      Use resourceNames to restrict the approve verb to the signers that the role needs, such as \
      kubernetes.io/kubelet-serving.
      """,
    aliases: [
      "CIS 5.1.11", "C-0280", "CKV_K8S_156", "approve_csrs", "restrict-clusterrole-csr",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [certificates.k8s.io]
        resources: [certificatesigningrequests/approval]
        verbs: [update]
      - apiGroups: [certificates.k8s.io]
        resources: [signers]
        verbs: [approve]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [certificates.k8s.io]
        resources: [certificatesigningrequests/approval]
        verbs: [update]
      - apiGroups: [certificates.k8s.io]
        resources: [signers]
        resourceNames: [kubernetes.io/kubelet-serving]
        verbs: [approve]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      """)
}
