import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let earlierDefinitions = Rule(
    "input/earlier-definitions",
    title: "Flux installs a chart before the custom resources that it defines",
    problem: "Chart is applied together with its custom resources",
    severity: .medium,
    why: """
      Flux checks all objects of a Kustomization before it applies them. In a new cluster, the \
      custom resource's kind is unknown, so the check fails and the chart is never installed. The \
      problem appears when the cluster is rebuilt.
      """,
    fix: """
      Move the custom resources to a second Kustomization with dependsOn. First annotate them with \
      kustomize.toolkit.fluxcd.io/prune: disabled, or Flux may delete them during the move.
      """,
    examples: """
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: infra, namespace: flux-system}
      spec: {path: ./infra}
      # fails
      -- infra/metallb.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: ↓metallb, namespace: metallb}
      spec:
        chart: {spec: {chart: metallb, version: 0.15.2, sourceRef: {kind: HelmRepository, name: charts}}}
      ---
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan, namespace: metallb}
      spec: {addresses: [10.0.9.0/24]}
      # passes
      -- infra/metallb.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: metallb, namespace: metallb}
      spec:
        chart: {spec: {chart: metallb, version: 0.15.2, sourceRef: {kind: HelmRepository, name: charts}}}
      -- flux/pool.yaml --
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan, namespace: metallb}
      spec: {addresses: [10.0.9.0/24]}
      """,
    further: """
      # not applicable: the definitions come from elsewhere
      -- infra/metallb.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: metallb, namespace: metallb}
      spec:
        chart: {spec: {chart: metallb, version: 0.15.2, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {crds: {enabled: false}}
      ---
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan, namespace: metallb}
      spec: {addresses: [10.0.9.0/24]}
      """,
    judging: definingReleases
  ) { subject, _ in
    let release = subject.release
    // `ApplyAll` in fluxcd/pkg `ssa` makes a dry run of a whole stage.
    guard let resource = subject.resource else { return .passes }
    return .fails(
      "installs the CRD for \(resource.title), which is in the same Kustomization",
      at: release.object.metadata["name"]?.location,
      related: [Related("the custom resource", at: resource.location)])
  }

  private static func definingReleases(_ cluster: Cluster) -> [DefiningRelease] {
    guard cluster.showsStartOfFlux else { return [] }
    return groupsOfCharts.flatMap { chart, group -> [DefiningRelease] in
      let releases = cluster.releases(ofChart: chart).filter {
        $0.object.group == "helm.toolkit.fluxcd.io" && !$0.object.isFromCluster
          && installsDefinitions($0)
      }
      if releases.isEmpty || cluster.mayDefine(group) { return [] }
      let byFile = Dictionary(grouping: cluster.objects.filter { $0.group == group }) {
        ObjectIdentifier($0.file)
      }
      return releases.map {
        DefiningRelease(release: $0, resource: byFile[ObjectIdentifier($0.object.file)]?.first)
      }
    }
  }

  private static let groupsOfCharts: KeyValuePairs<String, String> = [
    "cert-manager": "cert-manager.io", "metallb": "metallb.io", "keda": "keda.sh",
    "external-secrets": "external-secrets.io", "kube-prometheus-stack": "monitoring.coreos.com",
    "cloudnative-pg": "postgresql.cnpg.io", "kyverno": "kyverno.io", "velero": "velero.io",
    "longhorn": "longhorn.io", "strimzi-kafka-operator": "kafka.strimzi.io",
  ]

  private static func installsDefinitions(_ release: ChartRelease) -> Bool {
    let paths = ["installCRDs", "crds.enabled", "crds.install", "crds.create"]
    let switches = paths.compactMap { release.values[path: $0].node?.bool }
    return release.showsAllValues && release.object.spec["install"]["crds"]?.text != "Skip"
      && (switches.contains(true) || switches.isEmpty && release.chart != "cert-manager")
  }
}

/// A release that installs definitions, and the first custom resource of them that is built with it.
private struct DefiningRelease: ObjectSubject {
  let release: ChartRelease
  let resource: Object?
  var object: Object { release.object }
}

extension Cluster {
  /// Whether the definitions of a group may be installed apart from its chart.
  fileprivate func mayDefine(_ group: String) -> Bool {
    objects("CustomResourceDefinition").contains { $0.spec["group"]?.text == group }
      || inputs.deployment.installsByScript || releases.contains { $0.chart?.holds("crd") == true }
      || objects("Kustomization").contains { $0.name.holds("crd") }
      || inputs.deployment.missing.contains {
        $0.kind == .helmfile || $0.name.lowercased().holds("crd")
      }
  }
}
