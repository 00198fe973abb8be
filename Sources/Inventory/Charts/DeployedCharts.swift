import Kubernetes
import Text
import YAML

/// The Applications of Argo CD that install a chart from a folder, with values of their own.
enum DeployedCharts {
  /// The source with such a chart.
  static func source(of object: Object) -> Node? {
    guard object.kind == "Application", object.group == "argoproj.io" else { return nil }
    return object.argoSources
      .first { $0["path"] != nil && $0["chart"] == nil && $0["helm"].given != nil }
  }

  /// One for each release of a chart that several Applications share: its folder alone would tell
  /// too little of what is not judged.
  static func missing(among objects: [Object], charts: [DeploymentNotes.Missing])
    -> [DeploymentNotes.Missing]
  {
    let folders = charts.filter { $0.kind == .localChart }.map { "/" + $0.name }
    if folders.isEmpty { return [] }
    let sources = objects.compactMap { object in source(of: object).map { (object, $0) } }
    let byPath = Dictionary(grouping: sources) { $0.1["path"]?.text ?? "" }
    return byPath.sorted { $0.key < $1.key }.flatMap { path, users -> [DeploymentNotes.Missing] in
      guard users.count > 1, let folder = folders.first(where: { $0.hasSuffix("/" + path) }) else {
        return []
      }
      return users.map { object, source in
        .init(
          kind: .chart, name: object.name, place: object.location,
          rendering: rendering(object, source["helm"], String(folder.dropFirst()).shownPath))
      }
    }
  }

  /// nil where values are not in files of the repository.
  private static func rendering(_ object: Object, _ helm: Node?, _ folder: String) -> String? {
    guard helm.entries.allSatisfy({ ["valueFiles", "releaseName"].contains($0.key) }) else {
      return nil
    }
    var words = ["helm", "template", helm["releaseName"]?.text ?? object.name, folder]
    if let namespace = object.spec["destination"]["namespace"]?.text { words += ["-n", namespace] }
    for name in helm["valueFiles"].items.map({ $0.text ?? "" }) {
      if name.hasPrefix("/") || name.holds(":") { return nil }
      words += ["-f", "\(folder)/\(name)"]
    }
    return words.allSatisfy(\.isPlainWord) ? words.joined(separator: " ") : nil
  }
}

extension Cluster {
  /// Whether an Application installs a chart of the repository in the namespace.
  public func hasUnrenderedChart(in namespace: String?) -> Bool {
    cache.namespacesOfLocalCharts.value {
      // A whole dump has the objects of its charts.
      let users = objects("Application").filter {
        DeployedCharts.source(of: $0) != nil && !(isWhole && $0.isFromCluster)
      }
      return Set(users.compactMap { $0.spec["destination"]["namespace"]?.text })
    }.contains(namespace ?? "")
  }
}
