import Kubernetes
import Text

/// Puts the charts of Argo CD into the cluster that runs them. Their Applications are objects of the
/// cluster in which Argo CD runs.
struct ChartDestinations: Sendable {
  private var own = ""
  private var others: Set<String> = []
  /// The files of other clusters with Applications that install charts.
  private(set) var files: [SourceFile] = []

  init() {}

  init(for name: String?, among clusters: [(name: String?, roots: [Root])]) {
    let all = clusters.flatMap(\.roots)
    let destinations = Set(all.compactMap(\.cluster)).subtracting([""])
    guard let name, destinations.contains(name) else { return }
    own = name
    others = destinations.intersection(clusters.compactMap(\.name)).subtracting([name])
    // `eu-west` beside `prod` does not decide the verdict, but may be production too.
    if EnvironmentRank(name) == .production {
      others = others.filter { EnvironmentRank($0) != .unknown }
    }
    var seen = Set(
      all.filter { $0.cluster == name || $0.cluster == "" }.flatMap(\.files)
        .map(ObjectIdentifier.init))
    files = all.flatMap(\.files).filter {
      seen.insert(ObjectIdentifier($0)).inserted && $0.bytes.holds("argoproj.io/")
        && $0.bytes.holds("chart:")
    }
  }

  /// Whether an object of `files` installs a chart in this cluster.
  func brings(_ object: Object) -> Bool {
    object.isChartRelease && [own, ""].contains(GitOpsObject(object)?.destination)
  }

  func isForAnotherCluster(_ release: ChartRelease) -> Bool {
    !others.isEmpty && GitOpsObject(release.object)?.destination.map(others.contains) == true
  }
}
