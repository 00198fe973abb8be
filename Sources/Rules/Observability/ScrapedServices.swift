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
      A ServiceMonitor that matches no Service or port collects no metrics. No alert fires, \
      because Prometheus has no target to report as down.
      """,
    fix: """
      Copy the Service's labels into the selector, and its port name into the endpoint. If the \
      Service does not expose the metrics port, add it.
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
      """,
    further: """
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
      guard cluster.isWhole else {
        return .notAssessed(missing: .wholeCluster)
      }
      // The operator creates this one (`--kubelet-service`).
      if !monitor.object.isFromCluster, monitor.object.name.hasSuffix("kubelet") {
        return .notAssessed(missing: .objects("Service"))
      }
      return .fails("matches no \(monitor.kind)", at: monitor.object.location).missing(
        labels: monitor.object.spec["selector"])
    }
    for endpoint in monitor.endpoints {
      guard let port = endpoint["port"], let name = port.text else { continue }
      if monitor.ports.contains(name) { continue }
      // An operator may create the intended Service.
      if ([monitor.object] + monitor.matched).contains(where: cluster.mayBeJoined) {
        return .notAssessed(missing: .wholeCluster)
      }
      return .fails(
        "scrapes port \(name), which does not exist on any selected \(monitor.kind)",
        at: port.location,
        related: monitor.matched.prefix(3).map {
          Related("a selected \(monitor.kind)", at: $0.location)
        }
      ).missing(name)
    }
    return .passes
  }
}

extension MonitorReach: Subject {
  public var title: String { object.title }
  public var location: Location { object.location }
  public var apiObject: Object? { object }
}
