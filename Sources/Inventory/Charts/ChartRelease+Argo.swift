import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// https://argo-cd.readthedocs.io/en/stable/user-guide/helm/: `valueFiles` come first, and `valuesObject`
  /// takes the place of `values`. Of a list generator, the element nearest to production counts.
  static func argo(_ object: Object, _ sources: [Node], _ files: ValueFiles) -> [ChartRelease] {
    let element = object.spec["generators"].items.flatMap { $0["list"]["elements"].items }.min {
      rank(of: $0) < rank(of: $1)
    }
    return sources.map { source in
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
      let chart = source["chart"]
      let version = source["targetRevision"]
      // With the chart in the list too, each element is another program.
      let listed =
        version.isUnknown && !chart.isUnknown ? version?.text?.pieces(atAnyOf: "{}. ") : nil
      return ChartRelease(
        object: object, chart: chart?.text.map(lastPart), repository: source["repoURL"]?.text,
        version: listed.flatMap { element[$0.joined(separator: ".")] } ?? version,
        choosesVersion: true, documents: read + own,
        hasOtherValues: lacksFiles || !parameters.isEmpty,
        hasUnknownValues: lacksFiles || mayDecide(parameters.compactMap { $0["name"]?.text }),
        location: chart?.location ?? object.location)
    }
  }

  private static func rank(of element: Node) -> EnvironmentRank {
    EnvironmentRank(element.entries.compactMap(\.value.text).joined(separator: "/"))
  }
}
