import Kubernetes
import Text
import YAML

/// The files of values with which the Applications of Argo CD install the charts of the repository.
struct DeployedValues {
  /// The `valueFiles` of each source that may be for production, by the folder of its chart; none if
  /// something else wins over them.
  private var lists: [[Substring]: [[String]]] = [:]
  private let files: ValueFiles

  init(_ objects: [Object], _ files: ValueFiles) {
    self.files = files
    for object in objects
    where object.group == "argoproj.io" && object.kind.hasPrefix("Application") {
      for source in object.argoSources {
        guard let path = source["path"]?.text else { continue }
        let helm = source["helm"]
        let names = helm["valueFiles"].items.compactMap(\.text)
        let isLast = ["values", "valuesObject", "parameters"].allSatisfy { helm[$0].given == nil }
        let isForTrials = (names + [object.name]).contains { EnvironmentRank($0) > .unknown }
        lists[path.pieces("/").filter { $0 != "." }, default: []].append(
          isLast && !isForTrials && names.count <= 16 ? names : [])
      }
    }
  }

  /// What all Applications of a `Chart.yaml` set beyond its `values.yaml`; later ones win.
  func values(for chart: SourceFile) -> [Node] {
    // The path of a source begins at the top of the repository, which may lie anywhere.
    let parts = chart.path.pieces("/").dropLast()
    guard let all = parts.indices.lazy.compactMap({ lists[Array(parts[$0...])] }).first else {
      return []
    }
    let folder = String(chart.path.dropLast("Chart.yaml".count))
    let common = (all.first ?? []).filter { name in all.allSatisfy { $0.contains(name) } }
    return common.drop { $0 == "values.yaml" }
      .compactMap { files.values(at: Fragment.joined(folder, $0)) }
      // What is encrypted or filled in later would hide the values that are known.
      .filter { $0["sops"] == nil && !$0.location.file.bytes.holds("{{") }
  }
}
