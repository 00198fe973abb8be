import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let fixedCharts = Rule(
    "versions/fixed-charts",
    title: "Helm releases have a fixed chart version",
    problem: "Chart version is not fixed",
    severity: .medium,
    why: """
      Without a fixed version, Flux and Argo CD install each new version of the chart as soon as \
      it is published, even one with breaking changes. The upgrade is untested, and there is no \
      commit to review or revert. Terraform takes the newest version only when it creates the \
      release, for example in a rebuilt cluster.
      """,
    fix: """
      Pin the chart to the deployed version. To find it, run helm list -A (Flux) or argocd app get \
      NAME (Argo CD). A tool such as Renovate can propose updates.
      """,
    examples: """
      # passes
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec:
        chart: {spec: {chart: redis, version: 1.2.3, sourceRef: {kind: HelmRepository, name: a}}}
      # fails
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec:
        chart: {spec: {chart: ↓redis, sourceRef: {kind: HelmRepository, name: a}}}
      """,
    further: """
      # passes: only new patches
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec:
        chart: {spec: {chart: redis, version: 1.2.x, sourceRef: {kind: HelmRepository, name: a}}}
      # passes
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: redis}
      spec:
        source: {repoURL: https://charts.example, chart: redis, targetRevision: '>=1.2.0 <1.3.0'}
      # fails
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec:
        chart:
          spec: {chart: redis, version: ↓'>=1.2.0', sourceRef: {kind: HelmRepository, name: a}}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: redis}
      spec:
        source: {repoURL: https://charts.example, chart: redis, targetRevision: ↓'*'}
      # fails
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: redis}
      spec: {url: oci://charts.example/redis, ref: {semver: ↓1.x}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec: {chartRef: {kind: OCIRepository, name: redis}}
      # not applicable: the version of a folder is that of the repository
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: redis}
      spec:
        chart: {spec: {chart: charts/redis, sourceRef: {kind: GitRepository, name: a}}}
      # not applicable
      -- Deployment --
      # passes: a date is one version
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: docs}
      spec:
        chart: {spec: {chart: docs, version: "20250216", sourceRef: {kind: HelmRepository, name: a}}}
      # fails, mitigated
      -- main.tf --
      resource "helm_release" "db" {
        chart = "↓oci://registry.example/db"
        values = [file("values.yaml")]
      }
      -- values.yaml --
      size: 1
      """,
    judging: \.ownReleases
  ) { release, _ in
    // Argo CD only renders charts, so Helm does not list them.
    let fix = Fix(
      release.object.group == "argoproj.io"
        ? "Set targetRevision to the deployed chart version, which argocd app get NAME shows."
        : "Pin the chart to the deployed version, which helm list -A shows."
    ).adding(
      // fluxcd/helm-controller, pull request 905.
      release.object.spec["chartRef"]["kind"]?.text == "OCIRepository"
        ? "Leave out the + and the digest that Flux appends." : nil
    ).adding("A tool such as Renovate can propose updates.")
    guard let version = release.version?.text else {
      // hashicorp/terraform-provider-helm, issue 912.
      if let place = release.placeInTerraform, release.choosesVersion {
        return .fails(
          "has no chart version, so a new cluster gets the newest one", at: place,
          fix:
            "Set version in the helm_release to the deployed chart version, which helm list -A shows."
        ).mitigated(by: "Terraform keeps the version that it has installed")
      }
      return release.choosesVersion
        ? .fails(
          "has no chart version, so it installs every new version", at: release.location, fix: fix)
        : .notApplicable
    }
    if hasPlaceholder(version) { return .notApplicable }
    return takesNewMinors(version)
      ? .fails(
        "installs every new chart version that matches \(version)",
        at: release.version?.location, fix: fix) : .passes
  }

  /// Whether a new minor or major version can match: only then do changes come that are no fixes.
  ///
  /// github.com/Masterminds/semver, "Checking Version Constraints".
  private static func takesNewMinors(_ text: String) -> Bool {
    if text == "latest" || ImageReference.movingTags.contains(text) { return true }
    // A date.
    if text.utf8.count >= 6, text.allSatisfy(\.isNumber) { return false }
    // `>=1.2.0 <1.3.0`
    let bounds = text.pieces(atAnyOf: " ,<>=").compactMap { Version($0) }
    if bounds.count == 2 {
      return bounds[0].major != bounds[1].major || bounds[1].minor - bounds[0].minor > 1
    }
    if text.contains(">") || text.contains("<") || text.hasPrefix("^") && !text.hasPrefix("^0.") {
      return true
    }
    let version = text.drop { "~^=v ".contains($0) }
    let parts = version.pieces(".", keepingEmpty: true).prefix(2)
    if !text.contains("~"), let first = parts.first, !first.allSatisfy(\.isNumber) {
      return ["*", "x", "X"].contains(String(first))
    }
    return parts.count < 2 || ["*", "x", "X"].contains(parts.last.map(String.init) ?? "")
  }
}

extension ChartRelease: ObjectSubject {}

extension Cluster {
  fileprivate var ownReleases: [ChartRelease] { releases.filter { !$0.isOfChartFile } }
}
