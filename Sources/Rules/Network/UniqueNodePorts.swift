import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let uniqueNodePorts = Rule(
    "network/unique-node-ports",
    title: "Each node port belongs to one Service",
    problem: "Two Services request the same node port",
    severity: .high, urgency: .rejected,
    why: """
      Node ports are shared by all namespaces and protocols. The API server rejects the Service that \
      is applied second: "provided port is already allocated".
      """,
    fix: """
      Find out which Service has the port now (kubectl get service -A), and leave that one as it is. \
      Give the other Service a free port, or remove its nodePort to have one assigned.
      """,
    examples: """
      -- first.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: first, namespace: shop}
      spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}
      # passes, complete
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80, nodePort: 30081}]
      # fails, complete
      -- Service mail/web --
      spec.type: NodePort
      spec.ports: [{port: 53, protocol: UDP, nodePort: ↓30080}]
      # fails, mitigated: they may be alternatives
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80, nodePort: ↓30080}]
      """,
    judging: fixedNodePorts
  ) { request, cluster in
    guard let rival = request.rival else { return .passes }
    let isCertain =
      cluster.isWhole || rival.file === request.object.file
      || cluster.isOneCluster && cluster.syncsAllToItself
    // The namespaces may be in different clusters.
    if !isCertain, rival.namespace != request.object.namespace {
      return .notAssessed(missing: .wholeCluster)
    }
    return .fails(
      "requests node port \(request.port.text ?? ""), as \(rival.title) does",
      at: request.port.location, related: [Related("the other Service", at: rival.location)]
    ).mitigated(by: isCertain ? nil : "only one of them may be applied")
  }

  /// A Service with a fixed node port, and an earlier one that has the same.
  private struct FixedNodePort: ObjectSubject {
    let object: Object
    let port: Node
    var rival: Object?
  }

  @Sendable private static func fixedNodePorts(_ cluster: Cluster) -> [FixedNodePort] {
    var owners: [Int: Object] = [:]
    var found: [FixedNodePort] = []
    for service in cluster.services where service.isExternal {
      var requests: [FixedNodePort] = []
      for port in service.ports.compactMap({ $0["nodePort"] }) {
        guard let number = port.int, number > 0 else { continue }
        let owner = owners[number, default: service.object]
        owners[number] = owner
        // Two copies of a Service replace each other, and the API server has accepted those of a dump.
        let isSame =
          owner.name == service.name
          && (owner.namespace == service.namespace
            || [owner.namespace, service.namespace].contains {
              $0.map { hasPlaceholder($0) } ?? true
            })
        let isRival = !isSame && !(owner.wasStored && service.object.wasStored)
        requests.append(
          FixedNodePort(object: service.object, port: port, rival: isRival ? owner : nil))
      }
      if let request = requests.first(where: { $0.rival != nil }) ?? requests.first {
        found.append(request)
      }
    }
    return found
  }
}
