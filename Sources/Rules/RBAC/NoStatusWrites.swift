import Inventory
import Kubernetes

extension RBAC {
  static let noStatusWrites = clusterWideGrant(
    "rbac/no-status-writes", of: .statuses,
    title: "Only the control plane changes the status of nodes, pods and Services",
    problem: "Role can change the status of nodes, pods or Services",
    severity: .info,
    why: """
      A forged status can attract pods to a node, mark broken pods as ready, or claim an external \
      IP address for a Service (CVE-2020-8554). The scheduler and load balancers trust the status \
      of these objects.
      """,
    fix: """
      Remove the status subresources only if the application does not write them. Keep them for \
      load balancer controllers, job controllers and applications that publish devices or \
      readiness gates, and let only administrators create pods in their namespace.
      """,
    aliases: [
      "CKV2_K8S_4", "modify_node_status", "modify_pod_status",
      "modify_service_status_cve_2020_8554", "steal_pods",
    ],
    examples: """
      # fails
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [nodes, nodes/status]
        verbs: [get, patch]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes/status]
        verbs: [get]
      -- ClusterRoleBinding --
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes, nodes/status]
        verbs: [get, patch]
      -- RoleBinding --
      # passes: without the subresource, the API server ignores changes of the status
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes]
        verbs: [get, patch, update]
      -- ClusterRoleBinding --
      # passes: the cloud controller manager is part of the control plane
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [nodes/status, services/status]
        verbs: [patch, update]
      -- ClusterRoleBinding --
      subjects: [{kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}]
      """,
    exempting: isCloudController
  )

  /// kubernetes `cmd/cloud-controller-manager`: a part of the control plane that installers deploy,
  /// so its role is not among those that the API server creates.
  @Sendable private static func isCloudController(_ binding: Binding) -> Bool {
    binding.subjects.allSatisfy {
      $0.isServiceAccount && $0.namespace == "kube-system"
        && ($0.name.hasSuffix("cloud-controller-manager") || $0.name == "cloud-node-controller")
    }
  }
}
