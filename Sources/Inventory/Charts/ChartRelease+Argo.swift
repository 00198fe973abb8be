import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// https://argo-cd.readthedocs.io/en/stable/user-guide/helm/: `valueFiles` come first, and `valuesObject`
  /// takes the place of `values`. Of a list generator, the element nearest to production counts.
  static func argo(_ object: Object, _ sources: [Node], _ files: ValueFiles) -> [ChartRelease] {
    let elements = object.spec["generators"].items.flatMap { $0["list"]["elements"].items }
    return sources.flatMap { source -> [ChartRelease] in
      // With the chart in the list too, each chart is another program.
      let charts = Dictionary(grouping: elements.prefix(200)) {
        listed(source["chart"], in: $0)?.text
      }
      let nearest = charts.sorted { $0.key ?? "" < $1.key ?? "" }.map { _, all in
        all.min { rank(of: $0) < rank(of: $1) }
      }
      return (nearest.isEmpty ? [nil] : nearest).map { argo(object, source, for: $0, files) }
    }
  }

  private static func argo(
    _ object: Object, _ source: Node, for element: Node?, _ files: ValueFiles
  )
    -> ChartRelease
  {
    let helm = source["helm"]
    let named = helm["valueFiles"].items
    // `$values/apps/web.yaml` is in the repository of another source; other files are in the chart.
    let read = named.prefix(32).compactMap(\.text).filter { $0.hasPrefix("$") }.compactMap {
      files.values(endingIn: Generators.filled($0, from: element).drop { $0 != "/" })
    }
    let own = helm["valuesObject"].map { [$0] } ?? texts(helm["values"])
    let parameters = helm["parameters"].items
    let lacksFiles =
      read.count < named.count || !helm["fileParameters"].items.isEmpty
      || own.isEmpty && helm["values"]?.text?.holds("{{") == true
    let chart = listed(source["chart"], in: element)
    let version = source["targetRevision"]
    return ChartRelease(
      object: object, chart: chart?.text.map(lastPart),
      repository: listed(source["repoURL"], in: element)?.text,
      version: chart.isUnknown ? version : listed(version, in: element),
      choosesVersion: true, documents: read + own,
      hasOtherValues: lacksFiles || !parameters.isEmpty,
      hasUnknownValues: lacksFiles || mayDecide(parameters.compactMap { $0["name"]?.text }),
      location: chart?.location ?? object.location)
  }

  /// The value of the element that a field such as `{{ .chart }}` names; otherwise the field.
  private static func listed(_ field: Node?, in element: Node?) -> Node? {
    guard field.isUnknown, let name = field?.text?.pieces(atAnyOf: "{}. ") else { return field }
    return element[name.joined(separator: ".")] ?? field
  }

  private static func rank(of element: Node) -> EnvironmentRank {
    EnvironmentRank(element.entries.compactMap(\.value.text).joined(separator: "/"))
  }
}
