public import Inventory

extension Cluster {
  /// The verdict on something missing that a chart may create; nil if the name of no unrendered
  /// chart or remote base matches.
  public func unrenderedChart(where matches: (String) -> Bool) -> Verdict? {
    unrenderedSoftware.contains(where: matches)
      ? .notAssessed(missing: .other("the rendered chart")) : nil
  }
}
