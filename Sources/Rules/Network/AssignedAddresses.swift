import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let assignedAddresses = Rule(
    "network/assigned-addresses",
    title: "LoadBalancer Services have an external address",
    problem: "LoadBalancer Service is still pending",
    severity: .medium, urgency: .broken,
    why: """
      Until a controller assigns an address, clients outside the cluster can reach the Service only \
      through its node ports.
      """,
    fix: """
      Run kubectl describe service, and read its events. If there are none, check that the cluster has \
      a cloud controller or a load balancer such as MetalLB. If clients use the node ports, set type: \
      NodePort.
      """,
    examples: """
      -- Node --
      status.conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-11-19T12:00:00Z"}]
      # passes
      -- Service --
      metadata.uid: a
      metadata.creationTimestamp: "2026-11-01T12:00:00Z"
      spec.type: LoadBalancer
      status.loadBalancer: {ingress: [{ip: 203.0.113.7}]}
      # fails
      -- Service --
      metadata.uid: a
      metadata.creationTimestamp: "2026-11-01T12:00:00Z"
      spec.type: ↓LoadBalancer
      status.loadBalancer: {}
      """,
    further: """
      # not assessed: the Service is new
      -- Service --
      metadata.uid: a
      metadata.creationTimestamp: "2026-11-19T11:55:00Z"
      spec.type: LoadBalancer
      status.loadBalancer: {}
      # fails: as in the output of kubectl get all, a pod tells when it was dumped
      -- all.yaml --
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: a, uid: b, creationTimestamp: "2026-11-19T12:00:00Z"}}
      - apiVersion: v1
        kind: Service
        metadata: {name: web, uid: a, creationTimestamp: "2026-11-01T12:00:00Z"}
        spec: {type: ↓LoadBalancer}
        status: {loadBalancer: {}}
      """,
    judging: \.exposingServices
  ) { service, cluster in
    let object = service.object
    guard service.type == "LoadBalancer", object.isFromCluster,
      let status = object.node["status"]["loadBalancer"],
      let created = object.metadata["creationTimestamp"]?.text.flatMap({ Timestamp($0) }),
      // A manifest that was once exported keeps its old status.
      cluster.dumpTime != nil || cluster.hasCurrentStatus(object)
        || cluster.placement.hasRunningPods
    else { return .notApplicable }
    if !status["ingress"].items.isEmpty || !object.spec["externalIPs"].items.isEmpty {
      return .passes
    }
    let seen = cluster.isWhole ? cluster.dumpTime : cluster.earliestDumpTime(of: object)
    if (seen ?? cluster.now).days(since: created) < 1 {
      return .notAssessed(missing: .other("the status a day later"))
    }
    return .fails(
      "has no external address, although it was created on \(created.date)",
      at: object.spec["type"]?.location)
  }
}
