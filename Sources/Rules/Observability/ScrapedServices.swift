public import Inventory
public import Kubernetes
public import Text
import YAML

extension Observability {
  static let scrapedServices = Rule(
    "observability/scraped-services",
    title: "Monitors match existing Services, pods and ports",
    problem: "Monitor matches nothing",
    severity: .medium,
    why: """
      A ServiceMonitor that matches no Service or port collects no metrics, and no alert reports \
      it. Prometheus then has no target that could be down.
      """,
    fix: """
      Copy the Service's labels into the selector, and its port name into the endpoint. If the \
      Service lacks the port with these metrics, add it there.
      """,
    aliases: ["dangling-servicemonitor"],
    examples: """
      -- Service --
      metadata.labels.app: web
      spec.ports: [{name: metrics, port: 9090}]
      # passes
      -- ServiceMonitor --
      spec.selector: {matchLabels: {app: web}}
      spec.endpoints: [{port: metrics}]
      # fails
      -- ServiceMonitor --
      spec.selector: {matchLabels: {app: web}}
      spec.endpoints: [{port: ↓http-metrics}]
      # fails, complete
      -- ServiceMonitor ↓web --
      spec.selector: {matchLabels: {app: shop}}
      spec.endpoints: [{port: metrics}]
      # not assessed
      -- ServiceMonitor --
      spec.selector: {matchLabels: {app: shop}}
      spec.endpoints: [{port: metrics}]
      # not assessed: an operator may create the Service
      -- ServiceMonitor --
      spec.selector: {matchLabels: {app: web}}
      spec.endpoints: [{port: http-metrics}]
      -- input.yaml --
      {apiVersion: ceph.rook.io/v1, kind: CephCluster, metadata: {name: a}}
      # not applicable
      """,
    judging: \.traffic.serviceMonitors
  ) { monitor, cluster in
    if monitor.matched.isEmpty {
      guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
      return .fails("matches no \(monitor.kind)", at: monitor.object.location)
    }
    for endpoint in monitor.endpoints {
      guard let port = endpoint["port"], let name = port.text else { continue }
      if monitor.ports.contains(name) { continue }
      // An operator may create the intended Service.
      if ([monitor.object] + monitor.matched).contains(where: cluster.mayBeJoined) {
        return .notAssessed(missing: .wholeCluster)
      }
      return .fails(
        "scrapes port \(name), which no selected \(monitor.kind) has", at: port.location,
        related: monitor.matched.prefix(3).map {
          Related("a selected \(monitor.kind)", at: $0.location)
        })
    }
    return .passes
  }
}

extension MonitorReach: Subject {
  public var title: String { object.title }
  public var location: Location { object.location }
  public var apiObject: Object? { object }
}
