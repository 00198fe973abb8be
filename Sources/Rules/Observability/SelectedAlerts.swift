import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let selectedAlerts = Rule(
    "observability/selected-alerts",
    title: "Prometheus loads every PrometheusRule",
    problem: "No Prometheus loads the alerting rules",
    severity: .high,
    why: """
      Prometheus loads only the PrometheusRules that its ruleSelector and ruleNamespaceSelector \
      match. Alerts in any other PrometheusRule never fire, and no error is reported.
      """,
    fix: """
      Label the PrometheusRule to match the ruleSelector. To load all rules, set ruleSelector and \
      ruleNamespaceSelector to {}; in kube-prometheus-stack, also set \
      ruleSelectorNilUsesHelmValues: false.
      """,
    examples: """
      -- PrometheusRule monitoring/disks --
      metadata.labels: ↓{team: storage}
      spec: {groups: [{name: disks, rules: [{alert: DiskFull, expr: up == 0}]}]}
      # passes
      -- Prometheus monitoring/main --
      spec: {ruleSelector: {}}
      # fails
      -- Prometheus monitoring/main --
      spec: {ruleSelector: {matchLabels: {release: main}}}
      """,
    further: """
      # passes
      -- Prometheus monitoring/main --
      spec: {ruleSelector: {matchLabels: {team: storage}}}
      # fails: an absent ruleSelector matches nothing
      -- Prometheus monitoring/main --
      spec: {replicas: 2}
      # fails: an absent ruleNamespaceSelector matches only the namespace of Prometheus
      -- Prometheus metrics/main --
      spec: {ruleSelector: {}}
      # passes
      -- Prometheus metrics/main --
      spec: {ruleSelector: {}, ruleNamespaceSelector: {}}
      # not assessed: VMAlert may load the rules
      -- Prometheus monitoring/main --
      spec: {replicas: 2}
      -- vmalert.yaml --
      {apiVersion: operator.victoriametrics.com/v1beta1, kind: VMAlert, metadata: {name: main}}
      # not applicable: Prometheus is not in the input
      # fails: by default, the chart selects the label of its release
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
      # passes
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {prometheus: {prometheusSpec: {ruleSelectorNilUsesHelmValues: false}}}
      # passes
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        values: {prometheus: {prometheusSpec: {ruleSelector: {matchLabels: {team: storage}}}}}
      # not assessed: other values may set the selector
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: Secret, name: main}]
      # passes: Flux puts the target namespace before the name
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        targetNamespace: metrics
      -- PrometheusRule monitoring/disks --
      metadata.labels: {release: metrics-main}
      spec: {groups: [{name: disks, rules: [{alert: DiskFull, expr: up == 0}]}]}
      # fails: the Secret sets only another value
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: Secret, name: main, valuesKey: a, targetPath: grafana.adminPassword}]
      # not assessed
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: kube-prometheus-stack}}
        valuesFrom: [{kind: Secret, name: main, valuesKey: a, targetPath: prometheus.prometheusSpec.ruleSelectorNilUsesHelmValues}]
      """,
    judging: \.loadableRules
  ) { rules, cluster in
    let loaders = cluster.ruleLoaders
    if loaders.isEmpty {
      return selection(of: rules.object, byCharts: cluster.evaluatingStacks, "rule", in: cluster)
    }
    return selection(of: rules.object, by: loaders, "rule", in: cluster)
  }
}

/// An object with alerting rules that the Prometheus operator hands to Prometheus.
private struct LoadableRules: ObjectSubject {
  let object: Object
}

extension Cluster {
  /// The objects whose rules run: a ThanosRuler selects rules as a Prometheus does.
  fileprivate var ruleLoaders: [Object] {
    objects("Prometheus")
      + objects("ThanosRuler")
  }

  fileprivate var loadableRules: [LoadableRules] {
    if ruleLoaders.isEmpty, evaluatingStacks.isEmpty { return [] }
    return objects("PrometheusRule").map { LoadableRules(object: $0) }
  }
}
