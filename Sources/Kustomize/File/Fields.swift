import Text
import YAML

/// A text of a kustomization, and where it stands.
struct PlacedText: Sendable {
  let text: String
  let place: Location
}

/// The fields of a checked mapping, whatever the case of their names; of equal ones the last counts.
struct Fields: Sendable {
  let place: Location
  private let entries: [Node.Entry]

  /// Those of another mapping come first, so that own ones count more.
  init(_ node: Node, adding other: Node? = nil) {
    place = node.location
    entries = other.entries + node.entries
  }

  init(_ node: Node, over others: [Node]) {
    place = node.location
    entries = others.flatMap(\.entries) + node.entries
  }

  subscript(name: String) -> Node? {
    let value = entries.last { FieldShape.isSame($0.key, name) }?.value
    return value?.isNull == true ? nil : value
  }

  /// Whether there are no fields but these, in lower-case letters.
  func holdsOnly(_ names: Set<String>) -> Bool {
    entries.allSatisfy { names.contains($0.key.lowercased()) }
  }

  /// Nil for a missing, null or empty text.
  func text(_ name: String) -> PlacedText? {
    guard let node = self[name], let text = node.string, !text.isEmpty else { return nil }
    return PlacedText(text: text, place: node.location)
  }

  func word(_ name: String) -> String { text(name)?.text ?? "" }
  func flag(_ name: String) -> Bool { self[name]?.bool ?? false }

  func texts(_ name: String) -> [PlacedText] {
    self[name].items.map { PlacedText(text: $0.string ?? "", place: $0.location) }
  }

  /// The entries of `patches` if all are paths, as kustomize took them until release 5.
  var pathsOfPatches: [PlacedText] {
    self["patches"].items.allSatisfy { $0.string != nil } ? texts("patches") : []
  }

  /// The items of a list of mappings.
  func list(_ name: String) -> [Fields] { self[name].items.map { Fields($0) } }

  func fields(_ name: String) -> Fields? { self[name].map { Fields($0) } }

  /// A mapping of strings, by key.
  func pairs(_ name: String) -> [(key: String, value: PlacedText)] {
    self[name].entries.map {
      ($0.key, PlacedText(text: $0.value.string ?? "", place: $0.value.location))
    }.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
  }
}
