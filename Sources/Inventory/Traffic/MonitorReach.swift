public import Kubernetes
import Text
public import YAML

/// A ServiceMonitor with what it selects.
public struct MonitorReach: Sendable {
  public let object: Object
  /// What it selects: `Service`.
  public let kind: String
  public let endpoints: [Node]
  public let matched: [Object]
  /// The port names of all matched objects.
  public let ports: Set<String>
}

extension TrafficFacts {
  /// The ServiceMonitors with a selector.
  public var serviceMonitors: [MonitorReach] { cluster.cache.monitors.value(findMonitors) }

  /// Whether Prometheus reads metrics from the port of the Service, as a ServiceMonitor tells.
  public func isScraped(_ port: Node, of service: Service) -> Bool {
    let scraped = cluster.cache.scrapedPorts.value {
      var ports: [ObjectIdentifier: Set<String>] = [:]
      for monitor in serviceMonitors {
        let names = monitor.endpoints.compactMap { $0["port"]?.text ?? $0["targetPort"]?.text }
        for object in monitor.matched {
          ports[ObjectIdentifier(object), default: []].formUnion(names)
        }
      }
      return ports
    }
    guard let names = scraped[ObjectIdentifier(service.object)] else { return false }
    return ["name", "targetPort"].contains { port[$0]?.text.map(names.contains) ?? false }
  }

  private func findMonitors() -> [MonitorReach] {
    let monitors = cluster.objects("ServiceMonitor", group: "monitoring.coreos.com")
    if monitors.isEmpty { return [] }
    var byLabel: [String: [Int]] = [:]
    for (index, service) in cluster.services.enumerated() {
      for pair in service.object.labels.pairs {
        byLabel["\(pair.key)=\(pair.value)", default: []].append(index)
      }
    }
    return monitors.compactMap { monitor in
      guard let selector = LabelSelector(monitor.spec["selector"]), !selector.isEmpty else {
        return nil
      }
      let lists = Labels(selector.node["matchLabels"]).pairs.map {
        byLabel["\($0.key)=\($0.value)"] ?? []
      }
      let candidates = lists.min { $0.count < $1.count } ?? Array(cluster.services.indices)
      let found = candidates.map { cluster.services[$0] }.filter {
        isInReach($0.object, of: monitor) && selector.matches($0.object.labels)
      }
      let ports = found.flatMap { $0.ports.compactMap { $0["name"]?.text } }
      return MonitorReach(
        object: monitor, kind: "Service", endpoints: monitor.spec["endpoints"].items,
        matched: found.map(\.object), ports: Set(ports))
    }
  }

  private func isInReach(_ service: Object, of monitor: Object) -> Bool {
    let namespaces = monitor.spec["namespaceSelector"]
    if namespaces["any"]?.bool == true { return true }
    let names = namespaces["matchNames"].items.compactMap(\.text)
    if names.isEmpty { return cluster.sharesNamespace(service, monitor) }
    return service.namespace.map(names.contains) ?? true
  }
}
