import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let sentAlerts = Rule(
    "observability/sent-alerts",
    title: "Prometheus sends its alerts to Alertmanager",
    problem: "Prometheus has no Alertmanager",
    severity: .high,
    why: """
      Prometheus only evaluates alerts. Without an Alertmanager in its configuration, alerts fire \
      but no one is notified.
      """,
    fix: """
      Set spec.alerting.alertmanagers to the Alertmanager Service: its namespace, its name, and \
      the name of its web port.
      """,
    examples: """
      -- PrometheusRule monitoring/disks --
      spec: {groups: [{name: disks, rules: [{alert: DiskFull, expr: up == 0}]}]}
      # passes
      -- Prometheus monitoring/main --
      spec:
        ruleSelector: {}
        alerting: {alertmanagers: [{namespace: monitoring, name: alertmanager, port: web}]}
      # fails, mitigated: the input is not the whole cluster, so alerts may have another way
      -- Prometheus monitoring/↓main --
      spec: {ruleSelector: {}}
      # fails, mitigated
      -- Prometheus monitoring/main --
      spec:
        ruleSelector: {}
        alerting: {alertmanagers: ↓[]}
      # fails, mitigated
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {alertmanager: {enabled: ↓false}}
      # fails, mitigated
      -- ConfigMap ↓prometheus --
      data:
        prometheus.yml: "rule_files: [alerts.yml]"
        alerts.yml: "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]"
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
      """,
    further: """
      # passes
      -- Prometheus monitoring/main --
      spec:
        ruleSelector: {}
        additionalAlertManagerConfigs: {name: outside, key: alertmanagers.yaml}
      # not applicable: it evaluates no rules
      -- Prometheus monitoring/main --
      spec: {replicas: 1}
      # fails, complete: no NetworkPolicy allows the port of Alertmanager
      -- Prometheus --
      spec.ruleSelector: {}
      spec.alerting.alertmanagers: [{name: ↓alertmanager-operated, port: web}]
      -- Alertmanager --
      -- NetworkPolicy --
      spec.ingress: [{ports: [{port: 9090}]}]
      # passes
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values:
          alertmanager: {enabled: false}
          prometheus: {prometheusSpec: {alertingEndpoints: [{name: outside, port: web}]}}
      # not assessed: other values may name one
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {alertmanager: {enabled: false}}
        valuesFrom: [{kind: Secret, name: main}]
      # passes
      -- ConfigMap prometheus --
      data:
        prometheus.yml: |
          rule_files: [alerts.yml]
          alerting:
            alertmanagers:
            - static_configs: [{targets: ["alertmanager:9093"]}]
        alerts.yml: "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]"
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
      # fails, complete
      -- Prometheus --
      spec.ruleSelector: {}
      spec.alerting.alertmanagers: [{name: ↓alertmanager-operated, port: web}]
      -- Alertmanager --
      spec.replicas: 0
      """,
    judging: \.evaluatingPrometheuses
  ) { prometheus, cluster in
    verdict(on: prometheus, in: cluster).mitigated(by: doubtAboutAlerts(in: cluster))
  }

  private static let unsent = "evaluates alerts, but does not send them to an Alertmanager"
  private static let unheard = "sends alerts to an Alertmanager that has no replicas"
  private static let fixForNoReplicas: Fix = "Set Alertmanager's replicas to 2 or more."

  /// `templates/prometheus/prometheus.yaml` of kube-prometheus-stack.
  private static func verdict(onStack stack: ChartRelease) -> Verdict {
    guard stack.showsAllValues else { return .notAssessed(missing: .other("the rendered chart")) }
    let spec = stack.values["prometheus"]["prometheusSpec"]
    if spec["additionalAlertManagerConfigs"].node.given != nil
      || !spec["additionalAlertManagerConfigsSecret"].entries.isEmpty
    {
      return .passes
    }
    if spec["disableAlerting"].text == "true" { return .notApplicable }
    let enabled = stack.values["alertmanager"]["enabled"].node
    if let replicas = stack.values["alertmanager"]["alertmanagerSpec"]["replicas"].node,
      replicas.int == 0, enabled?.bool != false, spec["alertingEndpoints"].node.given == nil
    {
      return .fails(unheard, at: replicas.location, fix: fixForNoReplicas)
    }
    if enabled?.bool != false || spec["alertingEndpoints"].node.given != nil {
      return Verdict.passes.relying(on: [enabled])
    }
    return .fails(
      unsent, at: enabled?.location,
      fix: """
        Set alertmanager.enabled to true and configure a receiver, or list another Alertmanager in \
        prometheus.prometheusSpec.alertingEndpoints.
        """)
  }

  private static func verdict(on prometheus: Object, in cluster: Cluster) -> Verdict {
    if let stack = cluster.evaluatingStacks.first(where: { $0.object === prometheus }) {
      return verdict(onStack: stack)
    }
    if let file = prometheus.prometheusFile {
      if file["alerting"]["alertmanagers"].given != nil { return .passes }
      return Verdict.fails(
        unsent, fix: "Add the Alertmanager address to alerting.alertmanagers in prometheus.yml."
      ).relying(on: [file["alerting"]])
    }
    let spec = prometheus.spec
    let managers = spec["alerting"]["alertmanagers"]
    if managers.items.count == 1,
      let failure = unreachable(managers.items[0], of: prometheus, in: cluster)
    {
      return failure
    }
    if !managers.items.isEmpty || spec["additionalAlertManagerConfigs"].given != nil {
      return .passes
    }
    return .fails(unsent, at: managers?.location ?? spec["alerting"]?.location)
  }

  private static func unreachable(_ target: Node, of prometheus: Object, in cluster: Cluster)
    -> Verdict?
  {
    guard let name = target["name"]?.text else { return nil }
    let namespace = target["namespace"]?.text ?? prometheus.namespace
    // The operator creates this Service for all Alertmanagers of a namespace.
    let operated = cluster.objects("Alertmanager").filter {
      name == "alertmanager-operated" && $0.namespace == namespace
    }
    let ports =
      cluster.traffic.service(name, in: namespace)?.ports.map { $0["name"]?.text }
      ?? operated.map { $0.spec["portName"]?.text ?? "web" }
    if ports.isEmpty {
      guard cluster.isWhole else { return nil }
      return .fails(
        "sends alerts to Service \(name), which does not exist in \(namespace ?? "its namespace")",
        at: target["name"]?.location
      ).missing(name)
    }
    let selected = cluster.traffic.service(name, in: namespace)?.object.spec["selector"]
    let managers = cluster.objects("Alertmanager").filter { manager in
      manager.namespace == namespace
        && (name == "alertmanager-operated"
          || selected.entries.contains { $0.value.text == manager.name })
    }
    if let first = managers.first, managers.allSatisfy({ $0.spec["replicas"]?.int == 0 }) {
      return .fails(
        unheard, at: target["name"]?.location,
        related: [Related("the Alertmanager", at: first.location)], fix: fixForNoReplicas)
    }
    if let policy = operated.lazy.compactMap({ closingPolicy(of: $0, in: cluster) }).first {
      return .fails(
        "sends alerts to Alertmanager port 9093, which no NetworkPolicy allows",
        at: target["name"]?.location,
        related: [Related("a NetworkPolicy that isolates the pods", at: policy.location)],
        fix: "Add an ingress rule for port 9093 from the Prometheus pods."
      ).missing("NetworkPolicy")
    }
    guard let port = target["port"]?.string, Int(port) == nil, !ports.contains(port) else {
      return nil
    }
    return .fails(
      "sends alerts to port \(port), which Service \(name) does not have",
      at: target["port"]?.location)
  }

  /// A policy that isolates the whole namespace of an Alertmanager, if none opens its web port.
  private static func closingPolicy(of manager: Object, in cluster: Cluster) -> Object? {
    guard cluster.isWhole, !cluster.traffic.hasPluginPolicies else { return nil }
    let policies = cluster.traffic.networkPolicies.filter {
      $0.namespace == manager.namespace && NetworkReach.limits($0, .ingress)
    }
    let web = TargetPort(number: 9093, name: manager.spec["portName"]?.text ?? "web")
    let openings = policies.flatMap { NetworkReach.openings(of: $0, .ingress) }
    if openings.contains(where: { $0.allows(web) || $0.isForMesh }) { return nil }
    return policies.first { LabelSelector($0.spec["podSelector"])?.isEmpty != false }
  }
}

extension Cluster {
  /// The Prometheus objects, releases and ConfigMaps that load alerting rules.
  fileprivate var evaluatingPrometheuses: [Object] {
    let rules = alertingObjects
    let stacks: [Object] = evaluatingStacks.filter {
      !rules.isEmpty || $0.values["defaultRules"]["create"].text != "false"
    }.map(\.object)
    if rules.isEmpty { return stacks }
    let operated: [Object] = objects("Prometheus").filter { prometheus in
      guard let selector = LabelSelector(prometheus.spec["ruleSelector"]) else { return false }
      return rules.contains { selector.matches($0.labels) }
    }
    return operated + stacks + plainConfigurations(beside: rules)
  }

  private func plainConfigurations(beside rules: [Object]) -> [Object] {
    // Prometheus 1 has the address of Alertmanager in an argument.
    guard let server = firstWorkload(running: ["prometheus"]),
      !server.template.running.contains(where: { container in
        container.arguments.contains { $0.text?.holds("alertmanager.url") == true }
      })
    else { return [] }
    return objects("ConfigMap", group: "").filter { map in
      map.prometheusFile["rule_files"].given != nil
        && rules.contains { $0.kind == "ConfigMap" && $0.namespace == map.namespace }
    }
  }
}

extension Object {
  /// The configuration of Prometheus in a ConfigMap, unless it is a template.
  var prometheusFile: Node? {
    let data = node["data"]
    guard let text = (data["prometheus.yml"] ?? data["prometheus.yaml"])?.text, !text.holds("{{")
    else { return nil }
    return Stream(reading: SourceFile(path: file.path, text: text)).documents.first
  }
}
