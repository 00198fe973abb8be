import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// Whether the input has all values whose paths begin so. An entry in `valuesFrom` of Flux that has a
  /// `targetPath` sets only that value.
  public func showsAllValues(beginningWith starts: [String]) -> Bool {
    if showsAllValues { return true }
    let sources = object.spec["valuesFrom"].items
    guard object.group == "helm.toolkit.fluxcd.io", !sources.isEmpty, !hasUnknownValues,
      object.spec["postRenderers"] == nil, object.spec["chart"]["spec"]["valuesFiles"] == nil
    else { return false }
    return sources.allSatisfy { source in
      guard let path = source["targetPath"]?.text else { return false }
      return !starts.contains { path.hasPrefix($0) || $0.hasPrefix(path) }
    }
  }
}
