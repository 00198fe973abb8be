import Inventory
import Kubernetes

extension RBAC {
  static let noVolumeCreation = clusterWideGrant(
    "rbac/no-volume-creation", of: .volumes,
    title: "Only storage provisioners create PersistentVolumes",
    problem: "Role can create PersistentVolumes",
    severity: .low,
    why: """
      A PersistentVolume of type hostPath gives a pod access to any file on a node. Pod Security \
      Standards do not prevent this, because the pod refers only to a claim.
      """,
    fix: """
      If the application provisions volumes itself, keep the permission, and waive the finding. \
      Otherwise, remove create on persistentvolumes from the role, and let a StorageClass \
      provision the volumes.
      """,
    aliases: [
      "CIS 5.1.9", "C-0278",
    ],
    examples: """
      -- ClusterRole --
      rules:
      - ↓apiGroups: [""]
        resources: [persistentvolumes]
        verbs: [get, create]
      # passes
      -- ClusterRole --
      rules:
      - apiGroups: [""]
        resources: [persistentvolumes]
        verbs: [create, delete]
      - apiGroups: [storage.k8s.io]
        resources: [storageclasses]
        verbs: [get, list, watch]
      -- ClusterRoleBinding --
      # passes
      -- RoleBinding --
      # fails
      -- ClusterRoleBinding --
      """,
    exemptingRoles: provisions
  )

  /// Storage provisioners read the StorageClass of a claim before they create its volume.
  @Sendable static func provisions(_ role: Role) -> Bool {
    role.rules.contains {
      $0.covers("storageclasses", in: "storage.k8s.io") && ($0.allows("get") || $0.allows("watch"))
    }
  }
}
