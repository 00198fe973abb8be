import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let reachableMetrics = Rule(
    "observability/reachable-metrics",
    title: "Prometheus can reach control-plane metrics",
    problem: "Metrics cannot be scraped",
    severity: .medium,
    why: """
      Prometheus cannot read metrics that are served only on 127.0.0.1, so its alerts report the \
      component as down or never fire.
      """,
    fix: Fix(
      """
      Set --bind-address=0.0.0.0 for the controller manager and the scheduler, whose ports require \
      authentication. For kube-proxy, use 0.0.0.0:10249, and protect the port with a firewall. \
      Scrape etcd at its https:// client URL with a client certificate.
      """,
      .set("bind-address", to: "0.0.0.0")),
    examples: """
      # passes
      -- ServiceMonitor monitoring/kube-scheduler --
      spec.selector.matchLabels: {k8s-app: kube-scheduler}
      cp-1$ kube-scheduler --bind-address=0.0.0.0
      # fails
      -- ServiceMonitor monitoring/kube-scheduler --
      spec.selector.matchLabels: {k8s-app: kube-scheduler}
      cp-1$ kube-scheduler ↓--bind-address=127.0.0.1
      """,
    further: """
      # fails
      -- ServiceMonitor monitoring/kube-prometheus-stack-kube-etcd --
      spec.selector.matchLabels: {k8s-app: kube-etcd}
      cp-1$ etcd --name=a ↓--listen-metrics-urls=http://127.0.0.1:2381
      # fails
      -- ServiceMonitor monitoring/kube-proxy --
      spec.selector.matchLabels: {k8s-app: kube-proxy}
      cp-1$ ↓kube-proxy --v=2
      # not applicable: no monitor scrapes it
      -- ServiceMonitor monitoring/coredns --
      spec.selector.matchLabels: {k8s-app: coredns}
      cp-1$ kube-scheduler --bind-address=127.0.0.1
      # not applicable: a PodMonitor uses the port for clients
      -- monitor.yaml --
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata: {name: etcd, namespace: monitoring}
      spec: {selector: {}, podMetricsEndpoints: [{scheme: https}]}
      cp-1$ etcd --name=a --listen-metrics-urls=http://127.0.0.1:2381
      # not applicable: the monitor uses the port for clients
      -- ServiceMonitor monitoring/etcd --
      spec.endpoints: [{port: client, scheme: https}]
      cp-1$ etcd --name=a --listen-metrics-urls=http://127.0.0.1:2381
      """,
    judging: \.scrapedComponents
  ) { scraped, _ in
    let component = scraped.component
    let option = component[scraped.option]
    if option.isUnknown { return .notAssessed(missing: .configuration(of: component.program)) }
    var value = option.value ?? ""
    // kubeadm writes an empty address, which means the default.
    if value.isEmpty, component.program == .kubeProxy { value = "127.0.0.1:10249" }
    if value.isEmpty { return .notApplicable }
    let isLocal = value.pieces(",").allSatisfy { URLHost.isLoopback(URLHost.of(String($0)) ?? "") }
    if !isLocal { return .passes }
    // etcd also serves its metrics on the port for clients.
    if component.program == .etcd, value.hasPrefix("http://"),
      scraped.monitor.scrapesOverTLS
    {
      return .notApplicable
    }
    return .fails(
      "serves metrics only on \(value), but \(scraped.monitor.title) scrapes them",
      at: option.isSet ? option.location : nil,
      related: [Related("the monitor", at: scraped.monitor.location)],
      fix: fix(for: component.program))
  }

  private static func fix(for program: Program) -> Fix {
    switch program {
    case .etcd:
      // Installers give all members the same value, and etcd exits on another host's address.
      Fix(
        """
        Have the monitor scrape etcd's client port with scheme: https and a client certificate. \
        That certificate gives access to etcd's data. To avoid this, use 0.0.0.0 in \
        --listen-metrics-urls, protect the port with a firewall, and waive etcd/private-metrics.
        """)
    case .kubeProxy:
      Fix(
        """
        Set metricsBindAddress to 0.0.0.0:10249, protect the port with a firewall, and waive \
        nodes/kube-proxy-metrics.
        """,
        .set("metrics-bind-address"))
    default:
      Fix(
        "Set --bind-address=0.0.0.0. The port requires authentication.",
        .set("bind-address", to: "0.0.0.0"))
    }
  }
}

/// A component whose metrics a monitor scrapes.
struct ScrapedComponent: Subject {
  let component: Component
  /// The flag for the address of its metrics.
  let option: String
  let monitor: Object

  var title: String { component.title }
  var location: Location { component.location }
  var hostName: String? { component.host }
  var configured: Program? { component.program }
}

extension Cluster {
  fileprivate var scrapedComponents: [ScrapedComponent] {
    let kinds = ["ServiceMonitor", "PodMonitor", "VMServiceScrape", "VMPodScrape", "ScrapeConfig"]
    // Rancher's PushProx reaches localhost on each node.
    let monitors = kinds.flatMap { objects($0) }.filter {
      $0.spec["endpoints"].items.first["proxyUrl"] == nil
    }
    if monitors.isEmpty { return [] }
    let parts: [(Program, String, [String])] = [
      (.kubeControllerManager, "bind-address", ["kube-controller-manager"]),
      (.kubeScheduler, "bind-address", ["kube-scheduler"]),
      (.etcd, "listen-metrics-urls", ["etcd", "kube-etcd"]),
      (.kubeProxy, "metrics-bind-address", ["kube-proxy"]),
    ]
    return parts.flatMap { program, option, names -> [ScrapedComponent] in
      guard let monitor = monitors.first(where: { $0.scrapes(names) }) else { return [] }
      return components(program).map {
        ScrapedComponent(component: $0, option: option, monitor: monitor)
      }
    }
  }
}

extension Object {
  /// Whether a monitor selects the Services or pods of a component, by its labels or its own name.
  fileprivate func scrapes(_ names: [String]) -> Bool {
    let values = (LabelSelector(spec["selector"])?.requiredLabels ?? []).map(\.value)
    return names.contains { component in
      name == component || values.contains { $0 == component || $0.hasSuffix("-" + component) }
    }
  }

  fileprivate var scrapesOverTLS: Bool {
    guard let spec else { return false }
    // A ScrapeConfig has no list of endpoints.
    let endpoints: [Node] = spec["endpoints"].items + spec["podMetricsEndpoints"].items + [spec]
    return endpoints.contains { $0["scheme"]?.text?.lowercased() == "https" }
  }
}
