import Text
public import YAML

// The values of charts, in which any key may hold a credential or the name of one.
extension Redaction {
  /// The credentials in an object that installs a chart.
  static func chart(_ object: Node, _ ranges: inout [Range<Int>]) {
    var steps = 0
    var pending = [object]
    while let node = pending.popLast(), steps < mostSteps {
      steps += 1
      if let name = node["name"]?.string, let value = node["value"] {
        credential(value, named: name, &ranges)
      }
      let entries = node.entries
      for list in LiteralCredential.argumentLists(in: node, entries) { arguments(list, &ranges) }
      for item in node.items {
        if item.isMapping || item.isSequence { pending.append(item) }
      }
      for entry in entries {
        let (key, value) = (entry.key, entry.value)
        if value.isMapping || value.isSequence {
          if LiteralCredential.namesKeys(key) || areIdentifiers(key, value) { continue }
          pending.append(value)
        } else {
          credential(value, named: key, &ranges)
        }
      }
    }
  }

  /// Whether it maps names to the UUIDs by which a store such as Bitwarden knows their values.
  private static func areIdentifiers(_ key: String, _ value: Node) -> Bool {
    key.hasSuffix("Ids") && value.isMapping
      && value.entries.allSatisfy { $0.value.text?.pieces("-").map(\.count) == [8, 4, 4, 4, 12] }
  }

  /// Merged mappings can repeat each other without end.
  private static let mostSteps = 100_000

  private static func credential(_ value: Node, named name: String, _ ranges: inout [Range<Int>]) {
    guard let text = value.text, !text.isEmpty else { return }
    var found: [Range<Int>] = []
    written(value, named: name, &found)
    if found.isEmpty { return }
    // `secretKey: DB_PASSWORD` names a key of a Secret. The collect scripts write `<removed>` for it.
    let isVariable =
      text != "REMOVED_BY_KREADY" && text.utf8.contains(UInt8(ascii: "_"))
      && text.utf8.allSatisfy { !(UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) }
    if !isVariable, !LiteralCredential.isReference(text) { ranges += found }
  }
}

extension LiteralCredential {
  /// The lists of arguments in a mapping of values: `command` with `args`, `extraArgs` and the like.
  public static func argumentLists(in node: Node, _ entries: [Node.Entry]) -> [[Node]] {
    var lists: [[Node]] = []
    var hasCommand = false
    for entry in entries where entry.value.isSequence {
      let key = entry.key
      if key == "command" || key == "args" {
        hasCommand = true
      } else if key.hasSuffix("Args") || key.hasSuffix("Arguments") || key.hasSuffix("Flags") {
        lists.append(entry.value.items)
      }
    }
    if hasCommand { lists.append(node["command"].items + node["args"].items) }
    return lists.isEmpty ? [] : lists.map { list in list.filter { $0.text != nil } }
  }

  /// Whether what is below the key tells where a Secret has its values: `secretKeys`, `secretKeyRef`.
  public static func namesKeys(_ key: String) -> Bool {
    let key = key.lowercased()
    return key.hasSuffix("keys") || key.hasSuffix("keyref") || key.hasSuffix("secretrefkey")
      || key.hasPrefix("existingsecret") || ["secretnames", "secretpaths"].contains(key)
  }
}
