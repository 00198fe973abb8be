import Inventory
import Kubernetes

extension RBAC {
  static let noEndpointWrites = clusterWideGrant(
    "rbac/no-endpoint-writes", of: .endpoints,
    title: "No role changes the endpoints of all Services",
    problem: "Role can change Service endpoints",
    severity: .low,
    why: """
      Anyone who can write Endpoints or EndpointSlices can send a Service's traffic to any \
      address. This gives access to other namespaces and bypasses NetworkPolicies (CVE-2021-25740).
      """,
    fix: """
      If the application keeps the endpoints of a Service up to date, as prometheus-operator does \
      for the kubelets, grant that access with a Role in that Service's namespace. If it uses \
      endpoints for leader election, switch it to Leases. Then remove create, update, patch and \
      delete on endpoints and endpointslices from this role.
      """,
    aliases: [
      "KSV-0056", "restrict-edit-for-endpoints",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [services, endpoints]
        verbs: [get, update]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [endpoints, services]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      """)
}
