import Text
public import YAML

extension Object {
  /// The values of a ConfigMap without Grafana dashboards, which can fill megabytes, and name many
  /// Services that they do not call.
  public var valuesWithoutDashboards: [Node] {
    node["data"].entries.filter { entry in
      let place = entry.value.location
      let keys: [StaticString] = ["\"panels", "\"gridPos", "\"schemaVersion"]
      return !entry.key.hasSuffix(".json")
        || keys.contains {
          place.file.bytes.firstPlace(of: $0, in: place.offset..<place.offset + place.length) == nil
        }
    }.map(\.value)
  }
}
