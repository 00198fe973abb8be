import Inventory
import Text

extension Input {
  static let uniqueKeys = Rule(
    "input/unique-keys",
    title: "Mappings have no duplicate keys",
    problem: "Duplicate key",
    severity: .high,
    why: """
      If a key appears twice, the last value replaces the first one without a warning. A probe or \
      a limit in the first one has no effect.
      """,
    fix: "Merge the two values, or remove the wrong one.",
    aliases: ["duplicate-keys"],
    examples: """
      # passes
      -- Namespace --
      # fails
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ↓metadata: {labels: {}}
      # passes: input/separated-documents reports two objects in one document
      -- two.yaml --
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      apiVersion: v1
      kind: Namespace
      metadata: {name: bank}
      # fails, mitigated: nothing is lost
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        ↓name: shop
      """,
    judging: \.uniqueKeyInputs
  ) { input, _ in
    guard let twin = input.duplicate else { return .passes }
    return .fails(
      "has the key \(twin.key) twice", related: [Related("first occurrence", at: twin.first)]
    ).mitigated(
      by: lines(at: twin.first) == lines(at: twin.second) ? "both have the same value" : nil)
  }

  /// The line of a key from there on, and the lines that are indented below it.
  private static func lines(at key: Location) -> [[UInt8]] {
    let bytes = key.file.bytes
    let start = min(max(key.offset, 0), bytes.count)
    let depth = start - (bytes[..<start].suffix(1_000).lastIndex(of: 0x0A).map { $0 + 1 } ?? 0)
    let all = bytes[start...].prefix(10_000).split(separator: 0x0A)
    let below = all.dropFirst().prefix { line in
      let blanks = line.prefix { $0 == 0x20 }.count
      return blanks > depth || blanks == depth && line.dropFirst(blanks).first == UInt8(ascii: "-")
    }
    // `name: "web"  # mine` is `name: web`.
    let words = all.first?.split(separator: 0x20) ?? []
    guard below.isEmpty, words.count == 2 || words.count > 2 && words[2].first == UInt8(ascii: "#")
    else {
      return (all.prefix(1) + below).map(Array.init)
    }
    return [words[1].filter { !"\"'\r".utf8.contains($0) }]
  }
}

/// A duplicate key, or all inputs without one.
struct KeyedInput: Subject {
  let title: String
  let location: Location
  let duplicate: Inputs.DuplicateKey?
}

extension Cluster {
  fileprivate var uniqueKeyInputs: [KeyedInput] {
    let merged = Set(inputs.lostSeparators.map(\.second.path))
    return keyedInputs(
      inputs.duplicateKeys.filter {
        $0.second.position.column > 1 || !merged.contains($0.second.path)
      })
  }

  /// One subject for each duplicate key, and one for all files without.
  func keyedInputs(_ duplicates: [Inputs.DuplicateKey]) -> [KeyedInput] {
    var subjects = duplicates.map {
      KeyedInput(title: $0.second.path.shownPath, location: $0.second, duplicate: $0)
    }
    let bad = Set(duplicates.map(\.second.path)).count
    if inputs.documents > bad, let place = firstLocation {
      subjects.append(KeyedInput(title: "all other files", location: place, duplicate: nil))
    }
    return subjects
  }
}
