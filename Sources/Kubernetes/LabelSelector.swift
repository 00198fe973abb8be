import Text
public import YAML

/// A `metav1.LabelSelector`; an empty one matches everything.
///
/// Semantics of apimachinery `LabelSelectorAsSelector`: requirements are joined by AND,
/// `NotIn` and `DoesNotExist` also match objects without the key.
public struct LabelSelector: Sendable {
  public let node: Node

  /// nil when there is no selector at all, which means different things in different kinds.
  public init?(_ node: Node?) {
    guard let node, !node.isNull else { return nil }
    self.node = node
  }

  /// The selector of a NetworkPolicy, which selects all pods if it is left out.
  public init?(podsOf policy: Object) {
    self.init(policy.spec["podSelector"].given ?? PodTemplate.nothing)
  }

  public var isEmpty: Bool {
    node["matchLabels"].entries.isEmpty && node["matchExpressions"].items.isEmpty
  }

  public func matches(_ labels: Labels) -> Bool { matches { labels[$0] } }

  /// Whether it matches pods of the workload: all of them, or one by a label that its controller
  /// gives to each.
  public func matches(podsOf workload: Workload) -> Bool {
    let labels = workload.podLabels
    let keys = keys
    guard keys.contains(where: Labels.ofSinglePods.contains) else {
      return workload.hasPods(where: matches)
    }
    if let pod = requiredLabel("statefulset.kubernetes.io/pod-name") {
      guard workload.kind == "StatefulSet", pod.hasPrefix(workload.name + "-"),
        Int(pod.dropFirst(workload.name.count + 1)) != nil
      else { return false }
    }
    let pairs = Labels(node["matchLabels"]).pairs.filter { !Labels.ofSinglePods.contains($0.key) }
    return pairs.allSatisfy { labels[$0.key] == $0.value }
      && node["matchExpressions"].items.allSatisfy { expression in
        Labels.ofSinglePods.contains(expression["key"]?.text ?? "")
          || Self.holds(expression) { labels[$0] }
      }
  }

  /// Whether it matches an object whose labels are told by `value`.
  public func matches(_ value: (String) -> String?) -> Bool {
    guard Labels(node["matchLabels"]).pairs.allSatisfy({ value($0.key) == $0.value }) else {
      return false
    }
    return node["matchExpressions"].items.allSatisfy { Self.holds($0, value) }
  }

  /// The values that decide whether it matches the labels: its own, and those of the labels it looks at.
  public func values(comparedWith labels: Labels) -> [Node?] {
    [node] + keys.map { labels.node[$0] }
  }

  /// The labels that every match has: `matchLabels`, and `In` expressions with one value.
  public var requiredLabels: [(key: String, value: String)] {
    var pairs = Labels(node["matchLabels"]).pairs
    for expression in node["matchExpressions"].items where expression["operator"]?.text == "In" {
      let values = expression["values"].items
      guard values.count == 1, let key = expression["key"]?.text, let value = values[0].text
      else { continue }
      pairs.append((key: key, value: value))
    }
    return pairs
  }

  /// The value of one of the `requiredLabels`.
  public func requiredLabel(_ key: String) -> String? {
    requiredLabels.first { $0.key == key }?.value
  }

  /// The labels it looks at.
  public var keys: [String] {
    Labels(node["matchLabels"]).pairs.map(\.key)
      + node["matchExpressions"].items.compactMap { $0["key"]?.text }
  }

  private static func holds(_ expression: Node, _ label: (String) -> String?) -> Bool {
    guard let key = expression["key"]?.text else { return false }
    let values = expression["values"].items.compactMap(\.text)
    let value = label(key)
    switch expression["operator"]?.text {
    case "In": return value.map(values.contains) ?? false
    case "NotIn": return value.map { !values.contains($0) } ?? true
    case "Exists": return value != nil
    case "DoesNotExist": return value == nil
    default: return false
    }
  }
}

extension LabelSelector {
  /// Whether a new label could make a namespace match. The API server keeps the one with its name fixed.
  public var readsMoreThanName: Bool { keys.contains { $0 != "kubernetes.io/metadata.name" } }
}
