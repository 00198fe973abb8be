import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let defaultLimits = Rule(
    "quotas/default-limits",
    title: "Namespaces have default requests and limits",
    problem: "No default requests and limits",
    severity: .low, urgency: .other,
    why: """
      A container without requests and limits can use all of its node's memory. A LimitRange sets \
      defaults for containers that have none.
      """,
    fix: """
      Add a LimitRange of type Container with default and defaultRequest. Set the default memory \
      limit above what the containers use, because new pods that exceed it are killed. A default \
      limit must also be at least the request of each container that it applies to, or the pod is \
      rejected.
      """,
    aliases: ["KSV-0039", "NS003"],
    needs: [.manifests],
    examples: """
      # passes
      -- Namespace --
      -- Deployment --
      -- LimitRange bounds --
      spec.limits:
      - {type: Container, default: {memory: 256Mi}, defaultRequest: {cpu: 50m}}
      # fails, complete
      -- Namespace ↓shop --
      -- Deployment --
      """,
    further: """
      # passes
      -- Namespace --
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 128Mi}}
      # fails
      -- Namespace ↓shop --
      -- Deployment --
      -- ResourceQuota all --
      spec.hard: {requests.cpu: 20, requests.memory: 40Gi}
      # not assessed
      -- Namespace --
      -- Deployment --
      # not applicable
      -- Deployment kube-system/web --
      """,
    judging: tenants
  ) { namespace, cluster in
    let bare = namespace.workloads.filter { workload in
      !containersWithout("requests", "cpu", in: workload, cluster).isEmpty
        || !containersWithout("limits", "memory", in: workload, cluster).isEmpty
    }
    if bare.isEmpty { return .passes }
    if !isKnown(namespace, cluster) { return .notAssessed(missing: .wholeCluster) }
    let count = counted(bare.count, "workload")
    return .fails("has no defaults for \(count) without CPU requests or memory limits")
  }
}
