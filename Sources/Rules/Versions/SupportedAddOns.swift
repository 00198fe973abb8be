import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let supportedAddOns = Rule(
    "versions/supported-add-ons",
    title: "Add-ons run supported releases",
    problem: "Add-on release is end-of-life",
    severity: .medium, urgency: .dated,
    why: """
      These add-ons have broad access to the cluster, or handle its traffic or logins. A release that has \
      reached end of life gets no security fixes, and is not tested with new versions of \
      Kubernetes. The longer you wait, the more releases you have to upgrade through.
      """,
    fix: """
      Upgrade to a supported release. Read the upgrade notes of each minor version in between, \
      because many add-ons must not skip one.
      """,
    traits: [.upgrade],
    examples: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: ↓quay.io/jetstack/cert-manager-controller:v1.9.2
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: quay.io/jetstack/cert-manager-controller:v1.20.1
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"quay.io/keycloak/keycloak:24.0.5"}]
      # fails: a mirror with one folder
      -- DaemonSet --
      spec.template.spec.containers: [{name: a, image: ↓"rancher/mirrored-cilium-cilium:v1.12.3"}]
      # fails: the chart has this release
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cert-manager}
      spec:
        source:
          repoURL: https://charts.jetstack.io
          chart: cert-manager
          targetRevision: ↓v1.9.2
      # passes: it ended less than half a year ago
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: quay.io/jetstack/cert-manager-controller:v1.19.4
      # fails: a rebuild with one image for all parts, and its own number after the version
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: ↓registry.example/mirror/cert-manager:1.1.0.1
        command: [controller]
      # not applicable: the tag of an own image need not be the version of Argo CD
      -- Deployment --
      spec.template.spec.containers:
      - name: controller
        image: registry.example/shop/argocd:1.0.0
      # not applicable
      -- Deployment --
      # fails: this is Flux 2.3
      -- Deployment --
      spec.template.spec.containers: [{name: manager, image: ↓"ghcr.io/fluxcd/kustomize-controller:v1.3.0"}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: manager, image: "ghcr.io/fluxcd/kustomize-controller:v1.8.5"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: proxy, image: ↓"traefik:v2.6.1"}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: proxy, image: "traefik:v3.7"}]
      # fails: the chart installs Traefik 2.10
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: traefik}
      spec:
        source: {repoURL: "https://traefik.github.io/charts", chart: traefik, targetRevision: ↓23.1.0}
      # fails: the chart installs Argo CD 2.9
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: argo-cd}
      spec:
        source:
          repoURL: https://argoproj.github.io/argo-helm
          chart: argo-cd
          targetRevision: ↓5.51.6
      # fails: the URL has the release
      -- kustomization.yaml --
      resources:
      - ↓https://github.com/cert-manager/cert-manager/releases/download/v1.10.1/cert-manager.yaml
      # not applicable: the kustomization replaces the tag
      -- kustomization.yaml --
      resources: ["github.com/argoproj/argo-cd//manifests/cluster-install?ref=v2.8.3"]
      images: [{name: quay.io/argoproj/argocd, newTag: v3.4.6}]
      # not applicable: only the definitions of its kinds
      -- kustomization.yaml --
      resources: ["https://github.com/cert-manager/cert-manager/releases/download/v1.10.1/cert-manager.crds.yaml"]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"docker.io/rook/ceph:v1.13.10"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"grafana/grafana:7.1.0"}]
      # fails: a script applies the manifests of an old release
      -- install.sh --
      kubectl apply -f ↓https://github.com/cert-manager/cert-manager/releases/download/v1.8.0/cert-manager.yaml
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {chart: istiod, repoURL: "https://istio-release.storage.googleapis.com/charts", targetRevision: ↓1.23.3}}
      # fails: the range stays in one release
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {chart: rook-ceph, repoURL: "https://charts.rook.io/release", targetRevision: ↓v1.13.x}}
      """,
    judging: \.datedAddOns
  ) { use, cluster in
    let addOn = use.value
    guard let version = addOn.version else { return .notApplicable }
    let ends = AddOnReleases.ends[addOn.name] ?? []
    let oldest = ends.first.flatMap { Version($0.release) }
    let isOlder = oldest.map { version.release < $0 } ?? false
    let release = isOlder ? ends.first?.release : version.release.description
    guard let end = ends.first(where: { $0.release == release })?.end,
      let day = Timestamp(end), cluster.now.days(since: day) > mostDays
    else { return .passes }
    let time = "\(isOlder ? "before" : "in") \(String(end).asMonth)"
    let ended = ends.last { Timestamp($0.end).map { $0 < cluster.now } ?? false }?.release
    let isChart = !use.isRemote && use.apiObject?.template == nil
    return .fails(
      "\(use.runs(addOn.name, version)), which reached end of life \(time)",
      at: use.place,
      fix: Fix(
        "Upgrade \(addOn.name) to a supported release (newer than \(ended ?? version.release.description)). If that needs a newer Kubernetes, alternate between add-on and cluster upgrades. Read the upgrade notes of each minor version "
          + "in between, because many add-ons cannot skip versions. Update the chart or the whole manifest, not only the images."
      ).adding(isChart ? "For a chart, compare its appVersion." : nil)
        .adding(caution(about: addOn.name, version)))
  }

  /// From the upgrade notes of each project.
  private static func caution(about name: String, _ version: Version) -> String? {
    switch name {
    case "Flux": "Flux 2.7 removes old API versions: follow its upgrade procedure first."
    case "External Secrets" where version < Version(major: 0, minor: 17):
      "From 0.17 on, v1beta1 is not served: change the manifests to v1 while you run 0.16."
    case "Grafana":
      "Back up its database first: the upgrade migrates it, which cannot be undone. Newer releases need more memory, so check its limit."
    case "Keycloak":
      "Back up its database, and stop all old pods first: the upgrade migrates it, which cannot be undone. Test custom themes and providers."
    case "Rook":
      "Upgrade only while Ceph is healthy, and check which versions of Ceph each release supports."
    // cloudnative-pg/cloudnative-pg, pull request 11083; the removal was postponed several times.
    case "CloudNativePG":
      "By default, each upgrade of the operator restarts all its databases. If they back up with barmanObjectStore, move to the Barman Cloud Plugin before 1.32, when that field is due to be removed."
    // cert-manager.io/docs/releases/upgrading/upgrading-0.10-0.11
    case "cert-manager" where version < Version(major: 0, minor: 11):
      "From 0.11 on, certmanager.k8s.io is ignored: change it to cert-manager.io in resources and Ingress annotations, or certificates are not renewed."
    default: nil
    }
  }

  /// Some of them end a release every four months, and upgrades take time.
  private static let mostDays = 180
}

private typealias DatedAddOn = Versioned<(name: String, version: Version?)>

extension Cluster {
  fileprivate var datedAddOns: [DatedAddOn] {
    imageUses.compactMap { use in
      // Jobs use such images for the tools in them.
      guard use.workload.isLongRunning, use.container.runsAlong, let image = use.container.image,
        let name = AddOnReleases.of(use.container)?.name
      else { return nil }
      let tagged = image.tag.flatMap { Version($0) } ?? AddOnReleases.rebuilt(image)
      let version = name == "Flux" ? tagged.flatMap { releaseOfFlux($0, use.workload) } : tagged
      return DatedAddOn(use, (name, version))
    } + remoteAddOns
  }

  /// Flux 2.N has kustomize-controller 1.N. Before that, only the label of its Deployment tells.
  private func releaseOfFlux(_ controller: Version, _ workload: Workload) -> Version? {
    if controller.major == 1 { return Version(major: 2, minor: controller.minor) }
    return workload.object.labels["app.kubernetes.io/version"].flatMap { Version($0) }
  }

  /// What a script applies may be out of date, if the input has another installation.
  private var scriptedAddOns: [DeploymentNotes.Missing] {
    inputs.deployment.scriptedManifests.filter { manifest in
      guard let (name, image) = AddOnReleases.installed(by: manifest.name) else { return false }
      return !inputs.deployment.remoteResources.contains {
        AddOnReleases.installed(by: $0.name)?.name == name
      } && !imageUses.contains { $0.container.image.map { AddOn.isName(image, of: $0) } == true }
        && !releases.contains { release in
          manifest.name.pieces("/").prefix(4).last == release.chart?.lastPiece("/")
        }
    }
  }

  /// The manifests of the projects, by the tag in their URL.
  private var remoteAddOns: [DatedAddOn] {
    var seen: Set<String> = []
    // By image, because each answer searches all patches.
    var replaced: [String: Bool] = [:]
    return (inputs.deployment.remoteResources + scriptedAddOns).compactMap { base in
      guard let (name, image) = AddOnReleases.installed(by: base.name) else { return nil }
      let tags = base.name.pieces(atAnyOf: "/=&?").filter { $0.hasPrefix("v") }
      guard let version = tags.compactMap({ Version($0) }).first,
        seen.insert(name + base.place.path).inserted
      else { return nil }
      let isReplaced = replaced[image] ?? inputs.deployment.mayReplace(image: image)
      replaced[image] = isReplaced
      if isReplaced { return nil }
      return DatedAddOn(remote: name, at: base.place, (name, version))
    }
  }
}
