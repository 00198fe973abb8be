import HCL
import Kubernetes
import Text
public import YAML

/// The values of a release, or a part of them, merged as Helm merges them: mappings key by key, while
/// anything else replaces what was set before (helm `pkg/cli/values/options.go`).
public struct ChartValues: Sendable {
  /// Mappings, of which later ones win; or the one value that has replaced all others.
  private let layers: [Node]

  private init(_ nodes: [Node]) {
    guard nodes.count > 1, let last = nodes.lastIndex(where: { !$0.isMapping }) else {
      layers = nodes
      return
    }
    // What is not known may be a mapping too.
    let first = Self.mayBeAnything(nodes[last]) ? last : last + 1
    layers = Array(nodes[min(first, nodes.count - 1)...])
  }

  /// The merge of whole documents. An empty one changes nothing.
  public init(documents: [Node]) { layers = documents.filter(\.isMapping) }

  /// The value that was set last; nil if none is set. Of a mapping, it is only the last part.
  public var node: Node? { layers.last }

  /// Whether it, or a mapping that it is merged with, is a placeholder.
  public var isPartlyUnknown: Bool { layers.contains { $0.isUnknown } }

  /// The text of a scalar.
  public var text: String? { node?.text }

  /// Whether `enabled: false` switches this part of the chart off.
  public var isOff: Bool { self["enabled"].node?.bool == false }

  /// Whether it stands for an expression of Terraform whose value is not known, nor anything below it.
  private static func mayBeAnything(_ node: Node) -> Bool { node.string == Expression.placeholder }

  public subscript(key: String) -> ChartValues {
    var found: [Node] = []
    for layer in layers {
      if let value = layer[key] ?? (Self.mayBeAnything(layer) ? layer : nil) { found.append(value) }
    }
    return ChartValues(found)
  }

  /// The part at keys that are joined by dots.
  public subscript(path path: String) -> ChartValues {
    path.pieces(".").reduce(self) { $0[String($1)] }
  }

  /// This part and the mappings and lists in it, without those that are switched off.
  public var activeParts: [ChartValues] {
    var parts = [self]
    var next = 0
    while next < parts.count, parts.count < Self.mostSteps {
      let part = parts[next]
      for item in part.items where item.isActivePart { parts.append(item) }
      for entry in part.entries where entry.value.isActivePart { parts.append(entry.value) }
      next += 1
    }
    return parts
  }

  private var isActivePart: Bool { text == nil && !isOff }

  /// Merged mappings can repeat each other without end; no real values have so many collections.
  public static let mostSteps = 20_000

  /// The elements of a list.
  public var items: [ChartValues] { node.items.map { ChartValues([$0]) } }

  /// The keys of a mapping in the order in which they are first set, with their values.
  public var entries: [(key: String, value: ChartValues)] {
    if layers.count < 2 {
      let own = node.entries
      var entries: [(key: String, value: ChartValues)] = []
      entries.reserveCapacity(own.count)
      for entry in own { entries.append((entry.key, ChartValues([entry.value]))) }
      return entries
    }
    var keys: [String] = []
    var values: [String: [Node]] = [:]
    for entry in layers.flatMap(\.entries) {
      if values[entry.key] == nil { keys.append(entry.key) }
      values[entry.key, default: []].append(entry.value)
    }
    return keys.map { ($0, ChartValues(values[$0] ?? [])) }
  }
}
