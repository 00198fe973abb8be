import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let alertsDelivered = Rule(
    "observability/alerts-delivered",
    title: "Alerts are delivered to a receiver",
    problem: "Alerts are not delivered",
    severity: .high,
    why: """
      Alertmanager's default receiver discards all alerts, so they fire but no one is notified.
      """,
    fix: """
      Configure a receiver in Alertmanager, such as a pager, chat or email, and route the alerts \
      to it. By default, an AlertmanagerConfig matches only alerts from its own namespace. To \
      cover all alerts, put it in the Alertmanager's namespace and reference it in \
      alertmanagerConfiguration. It then replaces the configuration in the Secret.
      """,
    aliases: ["alert_receiver_configured"],
    examples: """
      # passes
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec: {receivers: [{name: pager, pagerdutyConfigs: [{}]}]}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main}
      spec: {alertmanagerConfiguration: {name: all}}
      # fails, mitigated: the input is not the whole cluster, so alerts may have another way
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec: {receivers: [{name: ↓"null"}]}
      # fails, mitigated: the pager gets no alerts
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec:
        route: {receiver: ↓none}
        receivers: [{name: none}, {name: pager, pagerdutyConfigs: [{}]}]
      # fails, mitigated
      -- ConfigMap ↓alertmanager --
      data:
        alertmanager.yml: |
          receivers: [{name: "null"}]
      # fails, mitigated
      -- input.yaml --
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main}
      spec:
        receivers: [{name: none}, {name: chat, slackConfigs: [{channel: ops}]}]
        route:
          receiver: ↓slack
      # fails, mitigated
      -- input.yaml --
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: main}
      spec:
        receivers: [{name: none}, {name: chat, slackConfigs: [{channel: ops}]}]
        route:
          receiver: chat
          routes: [{receiver: ↓none, matchers: [{name: severity, value: critical}]}]
      # fails, mitigated
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {alertmanager: {config: {route: {receiver: "null"}, receivers: [{name: ↓"null"}]}}}
      # fails, mitigated: only the heartbeat is sent
      -- ConfigMap ↓alertmanager --
      data:
        alertmanager.yml: |
          route: {receiver: none, routes: [{receiver: ping, matchers: [alertname = Watchdog]}]}
          receivers: [{name: none}, {name: ping, webhook_configs: [{}]}]
      """,
    further: """
      # not assessed: by default, it gets only the alerts of its own namespace
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec: {receivers: [{name: pager, pagerdutyConfigs: [{}]}]}
      # passes
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec:
        route: {receiver: none, routes: [{receiver: pager}]}
        receivers: [{name: none}, {name: pager, pagerdutyConfigs: [{}]}]
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main}
      spec: {alertmanagerConfigMatcherStrategy: {type: None}}
      # passes
      -- ConfigMap alertmanager --
      data:
        alertmanager.yml: |
          receivers: [{name: mail, email_configs: [{to: ops@example.com}]}]
      # not assessed
      {apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {name: m}}
      # fails, complete: no alert has this severity
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec:
        route: {receiver: pager, matchers: ↓[{name: severity, value: page}]}
        receivers: [{name: pager, pagerdutyConfigs: [{}]}]
      -- PrometheusRule --
      spec.groups: [{name: web, rules: [{alert: Down, expr: up == 0, labels: {severity: critical}}]}]
      # passes: the second configuration silences one alert
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec: {receivers: [{name: pager, pagerdutyConfigs: [{}]}]}
      ---
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: quiet}
      spec:
        route: {receiver: none, matchers: [{name: alertname, value: CPUThrottlingHigh}]}
        receivers: [{name: none}]
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main}
      spec: {alertmanagerConfiguration: {name: all}}
      # not assessed: the ConfigMap is mounted, but not loaded
      apiVersion: monitoring.coreos.com/v1
      kind: Alertmanager
      metadata: {name: main, namespace: shop}
      spec: {alertmanagerConfiguration: {name: all}, configMaps: [old]}
      -- ConfigMap old --
      data: {alertmanager.yml: "receivers: [{name: none}]"}
      # not assessed: VictoriaMetrics adds a matcher for the namespace too
      apiVersion: operator.victoriametrics.com/v1beta1
      kind: VMAlertmanagerConfig
      metadata: {name: all}
      spec: {receivers: [{name: pager, pagerduty_configs: [{}]}]}
      # passes
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values:
          alertmanager:
            config: {route: {receiver: a, routes: []}, receivers: [{name: a, email_configs: [{}]}]}
      # fails, complete
      apiVersion: monitoring.coreos.com/v1alpha1
      kind: AlertmanagerConfig
      metadata: {name: all}
      spec:
        route: {receiver: pager, routes: [↓{receiver: none}]}
        receivers: [{name: none}, {name: pager, pagerdutyConfigs: [{}]}]
      """,
    judging: \.alertConfigurations
  ) { configuration, cluster in
    verdict(on: configuration, in: cluster).mitigated(by: doubtAboutAlerts(in: cluster))
  }

  private static func verdict(on configuration: AlertConfiguration, in cluster: Cluster) -> Verdict
  {
    guard let receivers = configuration.receivers else {
      return .notAssessed(
        missing: .other("the Alertmanager configuration (AlertmanagerConfig or ConfigMap)"))
    }
    // The operator merges each AlertmanagerConfig into the main configuration.
    let isPart = configuration.object.kind == "AlertmanagerConfig"
    if isPart, configuration.route == nil, receivers.isEmpty, !configuration.inhibitions.isEmpty {
      return .notApplicable
    }
    if receivers.contains(where: delivers) {
      if let reason = refusedField(of: configuration) {
        return .fails(
          "is invalid, because \(reason)", fix: "Correct it, and run amtool check-config.")
      }
      let working = Set(receivers.filter(delivers).compactMap { $0["name"]?.text })
      if let rule = configuration.inhibitions.first(where: alwaysInhibits) {
        return .fails(
          "lets Watchdog, which always fires, inhibit other alerts",
          at: configuration.isEmbedded ? nil : rule.location,
          fix: "Remove this inhibition rule.")
      }
      if let failure = lostRoute(of: configuration, receivers, working) { return failure }
      if let failure = idleRoute(of: configuration, working, in: cluster) { return failure }
      guard let unused = unheard(configuration.route, working) else {
        guard let rest = unheard(configuration.route, working, ignoring: ["alertname=Watchdog"]),
          cluster.alertConfigurations.count == 1,
          !isPart
            || !cluster.releases(ofChart: "kube-prometheus-stack").contains(where: {
              $0.values[path: "alertmanager.config"].node != nil
            })
        else { return scope(of: configuration.object, in: cluster) }
        return .fails(
          "notifies only for Watchdog, and drops all other alerts",
          at: configuration.isEmbedded ? nil : rest.location,
          fix: "Add a receiver that notifies people, and make it the route's receiver.")
      }
      return .fails(
        "sends all alerts to \(unused.text ?? ""), a receiver that notifies nobody",
        at: configuration.isEmbedded ? nil : unused.location,
        fix: Fix(
          "Set the route's receiver to one of those that notify: \(working.sorted().firstNames)."))
    }
    // One of several configurations may be there to silence the alerts that it matches.
    let routes = [configuration.route] + configuration.route["routes"].items
    if !configuration.isEmbedded, routes.contains(where: { $0["matchers"].given != nil }),
      !cluster.objects("Alertmanager").isEmpty
        || cluster.alertConfigurations.prefix(100).contains(where: {
          $0.receivers?.contains(where: delivers) == true
        })
    {
      return .notApplicable
    }
    if configuration.object.isChartRelease, cluster.valuesContain(kind: "AlertmanagerConfig") {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    let first = configuration.isEmbedded ? nil : receivers.first
    let place = (first["name"] ?? first)?.location
    return .fails("has no receiver that sends notifications", at: place)
  }

  /// Passes a configuration that notifies, unless it gets only the alerts of its own namespace. The
  /// other alerts then follow the main configuration, which is usually in a Secret.
  private static func scope(of object: Object, in cluster: Cluster) -> Verdict {
    if ["ConfigMap", "Secret"].contains(object.kind) || object.isChartRelease { return .passes }
    if getsAllAlerts(object, in: cluster) { return .passes }
    let isCovered = cluster.objects("AlertmanagerConfig").prefix(100).contains {
      getsAllAlerts($0, in: cluster) && $0.spec["receivers"].items.contains(where: delivers)
    }
    if isCovered { return .notApplicable }
    return .notAssessed(missing: .other("the Alertmanager configuration for all namespaces"))
  }

  private static func getsAllAlerts(_ object: Object, in cluster: Cluster) -> Bool {
    if object.kind == "VMAlertmanagerConfig" {
      return cluster.objects("VMAlertmanager").contains {
        $0.spec["disableNamespaceMatcher"]?.bool == true
      }
    }
    return cluster.objects("Alertmanager").contains { manager in
      let strategy = manager.spec["alertmanagerConfigMatcherStrategy"]["type"]?.text
      if strategy == "None" { return true }
      guard cluster.sharesNamespace(manager, object) else { return false }
      return strategy == "OnNamespaceExceptForAlertmanagerNamespace"
        || manager.spec["alertmanagerConfiguration"]["name"]?.text == object.name
    }
  }

  /// The failure of the only configuration, if its only route that notifies waits for a severity that
  /// no alert has.
  private static func idleRoute(
    of configuration: AlertConfiguration, _ working: Set<String>, in cluster: Cluster
  ) -> Verdict? {
    // A chart has alerting rules that are not in the input.
    guard cluster.isWhole, !configuration.object.isChartRelease, let root = configuration.route
    else { return nil }
    let children = root["routes"].items
    let notifying = ([root] + children).filter { working.contains($0["receiver"]?.text ?? "") }
    guard notifying.count == 1, let route = notifying.first,
      children.allSatisfy({ $0["routes"].items.isEmpty }),
      let wanted = conditions(route["match"], route["matchers"]).first(where: {
        $0.hasPrefix("severity=") && !$0.holds("~") && !$0.holds("|") && !$0.holds(",")
      })?.dropFirst("severity=".count), cluster.alertConfigurations.count == 1
    else { return nil }
    let used = Set(cluster.alertingRules.map { $0["labels"]["severity"]?.text ?? "" })
    let hasGroupLabels = cluster.ruleObjects.contains {
      $0.spec["groups"].items.contains { $0["labels"].given != nil }
    }
    if used.isEmpty || hasGroupLabels || used.contains(where: { $0 == wanted || $0.holds("{{") }) {
      return nil
    }
    return .fails(
      "notifies only for severity \(wanted), which no alerting rule has",
      at: configuration.isEmbedded ? nil : (route["matchers"] ?? route["match"])?.location,
      fix: "Match a severity that the alerting rules use, or remove the matcher.")
  }

  /// The receiver of the default route, if no route leads to one of the working receivers.
  private static func unheard(_ root: Node?, _ working: Set<String>, ignoring: [String]? = nil)
    -> Node?
  {
    guard let root, let receiver = root["receiver"], let name = receiver.text,
      !working.contains(name)
    else { return nil }
    var open = root["routes"].items
    while let route = open.popLast() {
      if conditions(route["match"], route["matchers"]) == ignoring { continue }
      if let name = route["receiver"]?.text, working.contains(name) { return nil }
      open += route["routes"].items
    }
    return receiver
  }

  private static func alwaysInhibits(_ rule: Node) -> Bool {
    let sources = conditions(rule["source_match"], rule["sourceMatch"] ?? rule["source_matchers"])
    let targets = conditions(rule["target_match"], rule["targetMatch"] ?? rule["target_matchers"])
    // People use it to silence single alerts for good.
    return sources == ["alertname=Watchdog"] && rule["equal"].given == nil && targets.count == 1
      && targets[0].hasPrefix("severity=") && targets[0].holds("critical")
  }

  private static func delivers(_ receiver: Node) -> Bool {
    receiver.entries.contains { entry in
      let isChannel = entry.key.hasSuffix("_configs") || entry.key.hasSuffix("Configs")
      return isChannel && !entry.value.items.isEmpty
    }
  }
}
