import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let compatibleAddOns = Rule(
    "versions/compatible-add-ons",
    title: "Add-ons work with the cluster version",
    problem: "Add-on is too old for Kubernetes",
    severity: .high, urgency: .dated,
    why: """
      Add-on controllers call the Kubernetes API directly. If a release needs an API version that \
      the cluster no longer serves, it starts but does nothing, or it crashes repeatedly. This can \
      happen even if its manifests are valid.
      """,
    fix: "Upgrade the add-on before you upgrade the cluster.",
    traits: [.upgrade],
    examples: """
      -- Node --
      status.nodeInfo.kubeletVersion: v1.26.15
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: ↓registry.k8s.io/ingress-nginx/controller:v0.51.0
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v1.13.3
      """,
    further: """
      # not assessed: it does not watch Ingresses
      -- Deployment --
      spec.template.spec.containers: [{name: dns, image: "registry.example/external-dns:v0.9.0", args: [--source=service]}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: keda
        image: ↓ghcr.io/kedacore/keda:2.8.1
      # fails: a mirror of the image
      -- Deployment --
      spec.template.spec.containers:
      - name: dns
        image: ↓registry.example/mirror/external-dns:v0.9.0
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: traefik
        image: ↓docker.io/rancher/mirrored-library-traefik:2.4.8
        args: [--providers.kubernetesingress]
      # fails: the label tells the release
      -- Deployment --
      spec.template.metadata.labels: {app: web, app.kubernetes.io/version: 1.9.3}
      spec.template.spec.containers:
      - name: discovery
        image: ↓docker.io/istio/pilot@sha256:17cf998181b7c09cc79570067da6c7ac6f7fc6b1102dff051df951c801717cc6
      # fails: charts before 4.0 have a controller before 1.0
      -- release.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec:
        source: {chart: ingress-nginx, targetRevision: ↓3.35.0}
      # passes: the cluster still serves what it needs
      -- Node --
      status.nodeInfo.kubeletVersion: v1.21.14
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v0.51.0
      # fails: it needs a newer cluster
      -- Node --
      status.nodeInfo.kubeletVersion: v1.18.20
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: ↓registry.k8s.io/ingress-nginx/controller:v1.3.1
      # not applicable
      -- Deployment --
      # passes
      -- release.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec:
        source: {chart: ingress-nginx, targetRevision: 4.4.0}
      """,
    judging: \.addOns
  ) { use, cluster in
    guard let addOn = AddOn.of(use) else { return .notApplicable }
    let tagged = addOn.release(of: use)
    guard tagged != nil || addOn.name == "ingress-nginx" && isOfOldChart(use, in: cluster) else {
      return .notApplicable
    }
    let release = tagged ?? Version(major: 0, minor: 0)
    let minor = cluster.servedMinor
    var name = addOn.successor == nil ? "\(addOn.name) \(release)" : addOn.name
    if tagged == nil { name = "an old release of \(addOn.name)" }
    if let oldest = addOn.oldest, release >= addOn.works, minor < oldest {
      return .fails(
        "runs \(name), which needs Kubernetes 1.\(oldest) or later",
        at: use.container.imageLocation,
        fix: "Upgrade the cluster, or use a release of \(addOn.name) before \(addOn.works).")
    }
    if release >= addOn.works || minor < addOn.since { return .passes }
    // It watches only the kinds of its sources.
    let sources = use.container.settings.filter { $0.name == "source" }
    if addOn.name == "external-dns", !sources.isEmpty,
      !sources.contains(where: { $0.value.holds("ingress") })
    {
      return .notAssessed(missing: .other("the APIs that the sources of external-dns use"))
    }
    let better = addOn.successor ?? "\(addOn.name) \(addOn.works)"
    return .fails(
      "runs \(name), which does not work with Kubernetes 1.\(addOn.since) and later: "
        + "it needs \(addOn.need)",
      at: use.container.imageLocation,
      fix: addOn.isRetired
        ? """
        Give every Ingress a class: since 1.0, the controller ignores Ingresses without one. \
        Upgrade the chart or the whole manifest to the latest release that supports the cluster, and \
        keep the old host ports, nodeSelector and load balancer address. CVE-2025-1974 is fixed in 1.11.5 and 1.12.1. Then plan its replacement: \(addOn.name) was \
        retired in March 2026 and gets no more fixes.
        """
        : "Upgrade to \(better) or later, choosing a release that supports the cluster version. Read the upgrade notes first: some projects do not let you skip minor versions. Apply that release's RBAC roles too."
    ).mitigated(by: olderCluster(than: addOn.since, cluster)).mitigated(
      by: cluster.version == nil && use.workload.object.wasStored
        ? "the cluster that runs it may be older" : nil)
  }

  /// Whether it is the default image of a chart of ingress-nginx before 4.0, the first with controller 1.0.
  private static func isOfOldChart(_ use: WorkloadContainer, in cluster: Cluster) -> Bool {
    cluster.releases.contains { release in
      guard release.object === use.workload.object, release.chart == "ingress-nginx",
        release.showsAllValues, release.values["controller"]["image"]["digest"].node == nil,
        let text = release.version?.text
      else { return false }
      return (text.hasPrefix("2.") || text.hasPrefix("3.")) && !text.holds(" ") && !text.holds("|")
    }
  }
}

extension Cluster {
  fileprivate var addOns: [WorkloadContainer] { imageUses.filter { AddOn.of($0) != nil } }
}
