public import Kubernetes
import Text
import YAML

extension Object {
  /// The destinations in `rules` of a VirtualService that are written as Istio recommends:
  /// `web.shop.svc.cluster.local`.
  func qualifiedDestinations(in rules: [Node]) -> [ObjectReference] {
    rules.flatMap { $0["route"].items }.compactMap { target in
      guard let host = target["destination"]["host"],
        case let labels = (host.text ?? "").pieces(".").map(String.init),
        labels.dropFirst(2) == ["svc", "cluster", "local"]
      else { return nil }
      return ObjectReference(
        from: self, to: "Service", labels[0], in: labels[1], node: host,
        port: target["destination"]["port"]["number"])
    }
  }

  /// The rules of a VirtualService, for all protocols.
  var meshRules: [Node] { ["http", "tcp", "tls"].flatMap { spec[$0].items } }
}

extension Cluster {
  /// The destinations of VirtualServices that have the full name of a Service that is in the input, or was
  /// in the earlier audit. Any other full name may belong to another team, or to another cluster of the mesh.
  public var qualifiedDestinations: [ObjectReference] {
    let routes = objects("VirtualService", group: "networking.istio.io")
    if routes.isEmpty { return [] }
    let present = Set(services.map { "\($0.name).\($0.object.namespace ?? "").svc.cluster.local" })
    // A ServiceEntry may give the host more ports.
    let entered = Set(objects("ServiceEntry").flatMap { $0.spec["hosts"].items.compactMap(\.text) })
    return routes.flatMap { $0.qualifiedDestinations(in: $0.meshRules) }.filter {
      let host = $0.node.text ?? ""
      return !entered.contains(host)
        && (present.contains(host) || inputs.formerFiles[$0.titleOfTarget] != nil)
    }
  }
}
