public import YAML

/// A core Service.
///
/// A class, so that what was read of it is read once.
public final class Service: Sendable {
  public let object: Object
  public let type: String
  public let ports: [Node]

  public init?(_ object: Object) {
    guard object.group.isEmpty, object.kind == "Service" else { return nil }
    self.object = object
    type = object.spec["type"].given?.text ?? "ClusterIP"
    ports = object.spec["ports"].items
  }

  public var name: String { object.name }
  public var namespace: String? { object.namespace }
  public var isHeadless: Bool { object.spec["clusterIP"]?.text == "None" }
  /// Whether its type makes it reachable from outside the cluster.
  public var isExternal: Bool { type == "LoadBalancer" || type == "NodePort" }
  public var selector: Labels { Labels(object.spec["selector"]) }

  /// Whether it sends traffic to pods with these labels; one without a selector has endpoints
  /// made by hand, and an ExternalName none at all.
  public func selects(_ labels: Labels) -> Bool {
    type != "ExternalName" && !selector.isEmpty && labels.contains(selector)
  }
}

extension Node {
  /// Of a Service's port, the name or number of the pod's port (kubernetes `SetDefaults_Service`).
  public var targetPort: Node? {
    self["targetPort"]?.int == 0 ? self["port"] : self["targetPort"].given ?? self["port"]
  }
}
