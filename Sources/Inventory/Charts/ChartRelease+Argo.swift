import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// https://argo-cd.readthedocs.io/en/stable/user-guide/helm/: `valueFiles` come first, and `valuesObject`
  /// takes the place of `values`. Of a list generator, the elements nearest to production count.
  static func argo(_ object: Object, _ sources: [Node], _ files: ValueFiles) -> [ChartRelease] {
    let elements = object.spec["generators"].items.flatMap { $0["list"]["elements"].items }
    return sources.flatMap { source -> [ChartRelease] in
      let chosen = nearest(among: elements, for: source)
      return (chosen.isEmpty ? [nil] : chosen).map { argo(object, source, for: $0, files) }
    }
  }

  /// For each chart that the elements name, one element for each version at the rank nearest to production.
  private static func nearest(among elements: [Node], for source: Node) -> [Node?] {
    let ranked = elements.map { (element: $0, rank: rank(of: $0)) }
    guard source["chart"].isUnknown else {
      return ranked.min { $0.rank < $1.rank }.map { [$0.element] } ?? []
    }
    func text(_ key: String, _ element: Node) -> String {
      listed(source[key], in: element)?.text ?? ""
    }
    let best = Dictionary(
      ranked.map { (text("chart", $0.element), $0.rank) }, uniquingKeysWith: min)
    var seen: Set<[String]> = []
    return ranked.filter { element, rank in
      let chart = text("chart", element)
      return rank == best[chart] && seen.insert([chart, text("targetRevision", element)]).inserted
    }.map(\.element)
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
      hasUnknownValues: lacksFiles
        || source["chart"].isUnknown && object.spec["templatePatch"] != nil
        || mayDecide(parameters.compactMap { $0["name"]?.text }),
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
