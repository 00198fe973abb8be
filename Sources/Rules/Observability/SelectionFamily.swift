import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static func doubtAboutAlerts(in cluster: Cluster) -> String? {
    cluster.isWhole ? nil : "something outside the input may deliver the alerts"
  }

  /// Whether one of the loaders selects the object with the selectors whose names begin with `field`.
  static func selection(
    of object: Object, by loaders: [Object], _ field: String, in cluster: Cluster
  ) -> Verdict {
    var isUnknown = false
    for loader in loaders {
      switch loads(loader, object, field, cluster) {
      case true?: return .passes
      case nil: isUnknown = true
      case false?: break
      }
    }
    if isUnknown { return .notAssessed(missing: .objects("Namespace")) }
    // The Prometheus of a chart selects the rules with the label of its release.
    let hasChart = cluster.inputs.deployment.missing.contains { missing in
      let name = missing.name.lowercased()
      return missing.kind != .tasks && missing.kind != .resources
        && ["prometheus", "monitoring"].contains(where: name.holds)
        && !["crds", "exporter", "adapter", "pushgateway"].contains(where: name.holds)
    }
    if hasChart || cluster.mayInstall(["kube-prometheus-stack", "kube-prometheus"]) {
      return .notAssessed(missing: .other("the Prometheus chart's objects"))
    }
    let hasAlloy = cluster.releases(ofChart: "alloy").contains {
      !$0.showsAllValues
        || $0.documents.contains { $0.location.file.bytes.holds(".rules.kubernetes") }
    }
    if field == "rule", hasAlloy || !cluster.objects("VMAlert").isEmpty {
      return .notAssessed(missing: .other("the rules that VMAlert or Alloy loads"))
    }
    let loader = loaders.first
    let selector = loader?.spec["\(field)Selector"]
    return .fails(
      "has no effect, because no Prometheus selects it",
      at: object.labels.node?.location,
      related: loader.map { [Related("\(field)Selector", at: selector?.location ?? $0.location)] }
        ?? []
    ).relying(on: (loaders + [object]).map { $0.metadata["namespace"] })
  }

  /// The same for the Prometheus that releases of kube-prometheus-stack make.
  static func selection(
    of object: Object, byCharts stacks: [ChartRelease], _ field: String, in cluster: Cluster
  ) -> Verdict {
    let answers: [Bool?] = stacks.map { selects($0, object.labels, field) }
    if answers.contains(true) { return .passes }
    guard let stack = stacks.first, !answers.contains(nil), !cluster.hasOtherPrometheus else {
      return .notAssessed(missing: .other("the Prometheus chart's objects"))
    }
    return .fails(
      "has no effect, because kube-prometheus-stack's Prometheus does not select it",
      at: object.labels.node?.location,
      related: [Related("the release", at: stack.location)],
      fix: Fix(
        """
        Set prometheus.prometheusSpec.\(field)SelectorNilUsesHelmValues to false in the values. If \
        the values set a \(field)Selector, label the \(object.kind) to match it instead.
        """))
  }

  /// `templates/prometheus/prometheus.yaml` of the chart; nil where the input does not tell.
  private static func selects(_ stack: ChartRelease, _ labels: Labels, _ field: String) -> Bool? {
    let spec = stack.values["prometheus"]["prometheusSpec"]
    guard
      stack.showsAllValues(beginningWith: ["prometheus.prometheusSpec.\(field)", "thanosRuler"]),
      stack.values["thanosRuler"]["enabled"].text != "true",
      spec["\(field)NamespaceSelector"].entries.isEmpty
    else { return nil }
    if let selector = LabelSelector(spec["\(field)Selector"].node) {
      if selector.node.holdsUnknown { return nil }
      if !selector.node.entries.isEmpty { return selector.matches(labels) }
    }
    if let flag = spec["\(field)SelectorNilUsesHelmValues"].node, flag.bool != true {
      return flag.bool == false ? true : nil
    }
    guard let label = labels["release"] else { return false }
    // Flux shortens longer names.
    guard let name = stack.installation?.name ?? releaseName(stack.object),
      !hasPlaceholder(name + label), name.utf8.count <= 53
    else {
      return nil
    }
    return label == name
  }

  private static func releaseName(_ object: Object) -> String? {
    let spec = object.spec
    if object.group == "helm.toolkit.fluxcd.io" {
      if let name = spec["releaseName"]?.text { return name }
      guard let namespace = spec["targetNamespace"]?.text else { return object.name }
      return "\(namespace)-\(object.name)"
    }
    guard object.kind == "Application" else { return nil }
    let source = object.argoSources.first { $0["chart"]?.text == "kube-prometheus-stack" }
    let helm: Node? = (source ?? object.argoSources.first)["helm"]
    return helm["releaseName"]?.text ?? object.name
  }

  /// Documentation/api-reference/api.md of prometheus-operator: an empty selector matches all, an
  /// absent one nothing, and only the own namespace.
  private static func loads(_ loader: Object, _ object: Object, _ field: String, _ cluster: Cluster)
    -> Bool?
  {
    guard let selector = LabelSelector(loader.spec["\(field)Selector"]),
      selector.matches(object.labels)
    else { return false }
    guard let namespaces = LabelSelector(loader.spec["\(field)NamespaceSelector"]) else {
      // People choose the namespace of the one or the other when they apply it.
      return loader.namespace == object.namespace || loader.namespace == nil
        || object.namespace == nil
    }
    if namespaces.isEmpty { return true }
    return cluster.traffic.namespaceMatches(namespaces, object.namespace ?? "")
  }
}

extension Cluster {
  /// The releases of kube-prometheus-stack, unless the input has objects of the kind that they make.
  func prometheusStacks(without kind: String) -> [ChartRelease] {
    objects(kind).isEmpty ? releases(ofChart: "kube-prometheus-stack") : []
  }

  /// Those whose Prometheus evaluates rules.
  var evaluatingStacks: [ChartRelease] {
    prometheusStacks(without: "Prometheus").filter {
      let prometheus = $0.values["prometheus"]
      return !prometheus.isOff && prometheus["agentMode"].text != "true"
    }
  }

  /// Whether another program may read rules and monitors, or Flux may add labels to them.
  fileprivate var hasOtherPrometheus: Bool {
    let readers = [
      "kube-prometheus", "prometheus-operator", "rancher-monitoring", "victoria-metrics-k8s-stack",
      "victoria-metrics-operator", "alloy", "k8s-monitoring", "opentelemetry-kube-stack",
      "opentelemetry-target-allocator", "grafana-agent-operator",
    ]
    if mayInstall(readers) { return true }
    return mixesDestinations || !objects("VMAlert").isEmpty
      || objects("Kustomization").contains { $0.spec["commonMetadata"]["labels"]["release"] != nil }
  }

  var monitorObjects: [Object] { objects("ServiceMonitor") + objects("PodMonitor") }
}
