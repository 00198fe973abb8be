import Kubernetes
import Kustomize
import Text
import YAML

extension ChartRelease {
  /// What a chart in the inputs only brings along, as GitOps repositories do to set its values:
  /// the `dependencies` of `Chart.yaml`, with what `values.yaml` beside it says of each.
  static func dependencies(in files: [SourceFile], with deployed: DeployedValues) -> [ChartRelease]
  {
    let charts = topCharts(in: files).filter { $0.chart.bytes.holds("dependencies:") }
    if charts.isEmpty { return [] }
    // Files such as `values-prod.yaml` may replace the images.
    let replaced = Set(
      files.filter { file in
        let name = file.path.lastPiece("/")
        return name != "values.yaml" && name.holds("values")
          && ["repository:", "egistry:"].contains(where: file.bytes.holds)
      }.map { TreePath.parent($0.path) })
    // So may `values/production.yaml`, in the chart or beside it.
    var near: [Substring: Set<String>] = [:]
    for file in files
    where file.path.folder.lastPiece("/") == "values"
      && EnvironmentRank(TreePath.lastPart(file.path)) <= .unknown
    {
      for entry in Redaction.cleanedValues(file).documents.first.entries
      where (entry.value["image"]["repository"] ?? entry.value["image"]["registry"]) != nil {
        near[file.path.folder.folder, default: []].insert(entry.key)
      }
    }
    return charts.flatMap { file, values in
      let folder = file.path.folder
      return dependencies(of: file, values: values, deployed: deployed.values(for: file)) { name in
        replaced.contains(TreePath.parent(file.path))
          || [folder, folder.folder].contains { near[$0]?.contains(name) == true }
      }
    }
  }

  /// The charts in the inputs with their `values.yaml`, unless one of the releases has read that file.
  static func defaults(
    in files: [SourceFile], besides releases: [ChartRelease], with deployed: DeployedValues
  ) -> [ChartRelease] {
    let read = Set(releases.flatMap(\.documents).map(\.location.path))
    return topCharts(in: files).compactMap { file, values in
      guard let values, !read.contains(values.path),
        let name = Stream(reading: file).documents.first?["name"], let text = name.text,
        let object = standIn("Chart", of: "helm.sh/v2", named: text, at: name.location)
      else { return nil }
      return ChartRelease(
        object: object, chart: text, repository: nil, version: nil, choosesVersion: false,
        documents: Redaction.cleanedValues(values).documents + deployed.values(for: file),
        hasOtherValues: true,
        hasUnknownValues: true, location: name.location)
    }
  }

  /// Each `Chart.yaml` with its `values.yaml`, but for subcharts such as `shop/charts/db`.
  private static func topCharts(in files: [SourceFile]) -> [(
    chart: SourceFile, values: SourceFile?
  )] {
    let all = files.filter { $0.path.hasSuffix("Chart.yaml") }
    if all.isEmpty { return [] }
    let paths = Set(all.map { $0.path.pieces("/") })
    var values: [String: SourceFile] = [:]
    for file in files where file.path.hasSuffix("values.yaml") { values[file.path] = file }
    return all.compactMap { file in
      let parts = file.path.pieces("/")
      let parent: [Substring] = Array(parts.dropLast(3)) + ["Chart.yaml"]
      if parts.dropLast(2).last == "charts", paths.contains(parent) { return nil }
      return (file, values[file.path.dropLast(10) + "values.yaml"])
    }
  }

  private static func dependencies(
    of file: SourceFile, values: SourceFile?, deployed: [Node], isReplaced: (String) -> Bool
  )
    -> [ChartRelease]
  {
    guard let chart = Stream(reading: file).documents.first, let title = chart["name"]?.text else {
      return []
    }
    let defaults = values.flatMap { Redaction.cleanedValues($0).documents.first }
    let values = (defaults.map { [$0] } ?? []) + deployed
    return chart["dependencies"].items.compactMap { item in
      guard let name = item["name"], let text = name.text,
        item["repository"]?.text?.hasPrefix("file:") != true,
        isOn(item["condition"], values),
        let object = standIn("Chart", of: "helm.sh/v2", named: title, at: name.location)
      else { return nil }
      let own = values.compactMap { $0[item["alias"]?.text ?? text] }
      return ChartRelease(
        object: object, chart: text, repository: item["repository"]?.text,
        version: item["version"], choosesVersion: false,
        documents: own, hasOtherValues: false,
        hasUnknownValues: isReplaced(item["alias"]?.text ?? text)
          || values.contains { $0["global"]["imageRegistry"].given != nil },
        location: name.location)
    }
  }

  /// Helm, "Tags and Condition fields in dependencies": the first path that exists decides.
  private static func isOn(_ condition: Node?, _ values: [Node]) -> Bool {
    for path in (condition?.text ?? "").pieces(",") {
      for document in values.reversed() {
        let node = path.pieces(".").reduce(Optional(document)) { $0[String($1)] }
        if let decision = node?.bool { return decision }
      }
    }
    return true
  }

  /// An object that stands for the chart: it has a name and a place, and no more.
  static func standIn(
    _ kind: String, of apiVersion: String, named name: String, in namespace: String? = nil,
    at place: Location
  ) -> Object? {
    let isPlain = (name + (namespace ?? "")).utf8.allSatisfy {
      $0 > 0x20 && $0 != 0x22 && $0 != 0x5C
    }
    guard isPlain else { return nil }
    let more = namespace.map { ", namespace: \"\($0)\"" } ?? ""
    let text = "{apiVersion: \(apiVersion), kind: \(kind), metadata: {name: \"\(name)\"\(more)}}"
    let source = SourceFile(path: place.file.path, bytes: Array(text.utf8), enclosing: place)
    return Stream(reading: source).documents.first.flatMap { Object($0, in: source) }
  }

  /// Whether it stands for a `Chart.yaml` or one of its dependencies, and not for an installation: the
  /// values are only defaults, and `Chart.lock` may fix the version.
  public var isOfChartFile: Bool { object.group == "helm.sh" }
}
