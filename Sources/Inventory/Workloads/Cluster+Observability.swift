public import Kubernetes
import Text
public import YAML

extension Cluster {
  /// The first workload that runs an image with one of the names.
  public func firstWorkload(running names: Set<String>) -> Workload? {
    workloads.first { $0.runs(names) }
  }

  /// The alerting rules of Prometheus or VictoriaMetrics objects, of Prometheus' own files, and of
  /// ConfigMaps with such files.
  public var alertingRules: [Node] { ruleGroups.flatMap { Self.alerts(in: $0.groups) } }

  /// The objects that hold alerting rules.
  public var alertingObjects: [Object] {
    ruleGroups.filter { !Self.alerts(in: $0.groups).isEmpty }.map(\.object)
  }

  private static func alerts(in groups: Node) -> [Node] {
    groups.items.flatMap { $0["rules"].items }.filter { $0["alert"] != nil }
  }

  private var ruleGroups: [(object: Object, groups: Node)] {
    cache.ruleGroups.value { findRuleGroups() }
  }

  private func findRuleGroups() -> [(object: Object, groups: Node)] {
    let objects = (objects("PrometheusRule") + objects("VMRule")).compactMap { object in
      object.spec["groups"].map { (object, $0) }
    }
    let files = ruleFiles.compactMap { file in
      file.node["groups"].map { (file, $0) }
    }
    return objects + files + mountedRules
  }

  private var mountedRules: [(object: Object, groups: Node)] {
    objects("ConfigMap", group: "").flatMap { map in
      map.node["data"].entries.flatMap { entry -> [(object: Object, groups: Node)] in
        guard let text = entry.value.string, text.holds("alert:"), text.holds("groups:") else {
          return []
        }
        return EmbeddedDocument.read(entry.value).compactMap { node, _ in
          node["groups"].map { (map, $0) }
        }
      }
    }
  }
}
