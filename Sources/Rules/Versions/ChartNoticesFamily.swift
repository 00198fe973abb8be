import Inventory
import Kubernetes
import Text
import YAML

/// What became of a public chart repository.
struct ChartNotice {
  /// The URL without its scheme.
  let address: String
  /// The first day on which it holds.
  let since: String
  /// The charts that it is about; all when empty.
  var charts: [String] = []
  let fix: Fix

  /// Judges a release by the notices; `state` completes "…, which".
  static func verdict(
    on release: ChartRelease, by notices: [ChartNotice], at now: Timestamp, _ state: String
  ) -> Verdict {
    guard let url = release.repository, let chart = release.chart, !hasPlaceholder(url) else {
      return .notApplicable
    }
    let address = String(url.pieces(around: "://").last ?? "").lowercased() + "/"
    let notice = notices.first {
      address.hasPrefix($0.address + "/") && now.date >= $0.since
        && ($0.charts.isEmpty || $0.charts.contains(chart))
    }
    guard let notice else { return .passes }
    return .fails(
      "installs the chart \(chart) from \(notice.address), which \(state) in \(notice.since.asMonth)",
      at: release.location,
      fix: notice.fix.adding(
        release.object.group == "argoproj.io"
          && release.object.applicationSpec["project"]?.text != "default"
          ? "If the AppProject limits sourceRepos, add the new URL there first." : nil))
  }

  /// Repositories that no longer answer.
  static let removals: [ChartNotice] = [
    // bitnami/sealed-secrets issue 1982
    ChartNotice(
      address: "bitnami-labs.github.io/sealed-secrets", since: "2026-06-15",
      fix: moved(to: "https://bitnami.github.io/sealed-secrets")),
    // kubernetes/website issue 54196
    ChartNotice(
      address: "kubernetes.github.io/dashboard", since: "2026-01-28",
      fix:
        "The Kubernetes Dashboard is retired. Replace it with Headlamp, using per-user logins and the same limits on who can reach it. Set clusterRoleBinding.create: false in Headlamp's chart, which otherwise binds cluster-admin. Point any Ingress at the new Service, and delete the Dashboard's admin account."
    ),
    // kubernetes-sigs/headlamp issue 3062
    ChartNotice(
      address: "headlamp-k8s.github.io/headlamp", since: "2025-04-01",
      fix: moved(to: "https://kubernetes-sigs.github.io/headlamp")),
    // kubereboot/kured issue 645
    ChartNotice(
      address: "weaveworks.github.io/kured", since: "2022-09-21",
      fix: moved(to: "https://kubereboot.github.io/charts")),
    // trueforge-org/truecharts issue 23570
    ChartNotice(
      address: "charts.truecharts.org", since: "2024-06-17",
      fix: "Use the OCI registry that TrueCharts documents, and check that it has your version."),
    // helm/charts issue 23944
    ChartNotice(
      address: "kubernetes-charts.storage.googleapis.com", since: "2020-11-13",
      fix: moved(to: "https://charts.helm.sh/stable").adding(ofArchive)),
    ChartNotice(
      address: "kubernetes-charts-incubator.storage.googleapis.com", since: "2020-11-13",
      fix: moved(to: "https://charts.helm.sh/incubator").adding(ofArchive)),
  ]

  /// Repositories that still answer, but get no new versions.
  static let freezes: [ChartNotice] = [
    // grafana/helm-charts issue 4087
    ChartNotice(
      address: "grafana.github.io/helm-charts", since: "2026-01-30",
      charts: ["grafana", "tempo", "tempo-distributed", "tempo-vulture", "grafana-mcp"],
      fix: ofGrafana),
    // grafana/loki issue 20705
    ChartNotice(
      address: "grafana.github.io/helm-charts", since: "2026-03-16", charts: ["loki"],
      fix: ofGrafana.adding(
        "If you run Grafana Enterprise Logs, keep the chart, and waive the finding.")),
    // istio/istio issue 61467
    ChartNotice(
      address: "istio-release.storage.googleapis.com/charts", since: "2026-08-31",
      fix: moved(to: "https://blob.istio.io/istio-release/charts").adding(ofIstio)),
    ChartNotice(
      address: "gcr.io/istio-release/charts", since: "2026-08-31",
      fix: moved(to: "oci://ghcr.io/istio/release/charts").adding(ofIstio)),
    // bjw-s-labs/helm-charts issue 378
    ChartNotice(
      address: "bjw-s.github.io/helm-charts", since: "2025-05-01",
      fix: moved(to: "https://bjw-s-labs.github.io/helm-charts")),
    // traefik/traefik-helm-chart issue 314
    ChartNotice(
      address: "containous.github.io/traefik-helm-chart", since: "2020-10-01",
      fix: moved(to: "https://traefik.github.io/charts")),
    // aws/karpenter-provider-aws issue 2865
    ChartNotice(
      address: "charts.karpenter.sh", since: "2022-10-31",
      fix:
        "Upgrade in steps to the chart in oci://public.ecr.aws/karpenter, following Karpenter's upgrade guide. Its values and custom resources change on the way, so do not jump to the latest version."
    ),
    // k8s-at-home/library-charts issue 179
    ChartNotice(address: "k8s-at-home.com/charts", since: "2022-08-21", fix: replaced),
    ChartNotice(address: "charts.helm.sh/stable", since: "2020-11-13", fix: replaced),
    ChartNotice(address: "charts.helm.sh/incubator", since: "2020-11-13", fix: replaced),
  ]

  private static func moved(to url: String) -> Fix {
    Fix(
      "Install the chart from \(url), and keep the name of the release. If your version is not there, take the next higher one whose appVersion is not lower, and read its upgrade notes."
    )
  }

  private static let ofGrafana = moved(to: "https://grafana-community.github.io/helm-charts")
    .adding(
      "Other charts, such as alloy, stay at the old URL, so do not change a repository that they share."
    )
  private static let ofArchive = "That is an archive, so move to a maintained chart next."
  private static let ofIstio =
    "Istio announced the shutdown of the old repository for December 2026."
  private static let replaced: Fix = """
    Migrate to a maintained chart. Its values and the names of its objects differ, so back up any \
    data, and keep the old volumes until the migration is done.
    """
}
