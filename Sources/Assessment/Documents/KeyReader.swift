import Engine
import Text
import YAML

/// Reads the keys of a document of our own and reports each mistake with its location.
struct KeyReader {
  private var problems: [InvalidDocument.Problem] = []
  /// Whether to look for unknown and missing keys.
  var checksKeys = true

  mutating func problem(_ message: String, at location: Location) {
    problems.append(.init(message, at: location))
  }

  /// The only document of the file; `thing` is what the file should be.
  mutating func document(
    in file: SourceFile, _ thing: String
  ) throws(InvalidDocument) -> Node {
    let stream = Stream(reading: file)
    problems = stream.errors.map { .init($0.message, at: $0.location) }
    guard problems.isEmpty, let document = stream.documents.first else {
      if problems.isEmpty { problem("is not a \(thing)", at: file.location()) }
      throw InvalidDocument(problems: problems)
    }
    if let second = stream.documents.dropFirst().first {
      problem("a file must contain only one \(thing)", at: second.location)
    }
    return document
  }

  /// The value that was read, if there were no mistakes.
  func checked<Value>(_ value: Value?) throws(InvalidDocument) -> Value {
    guard problems.isEmpty, let value else {
      throw InvalidDocument(problems: problems.sorted { $0.location.offset < $1.location.offset })
    }
    return value
  }

  mutating func check(_ node: Node, known: [String], needed: [String]) {
    guard checksKeys else { return }
    guard node.isMapping else {
      let keys: String = needed.isEmpty ? "" : " with " + needed.joined(separator: ", ")
      problem("must be a mapping\(keys)", at: node.location)
      return
    }
    for entry in node.entries where !known.contains(entry.key) {
      let guess = nearest(to: entry.key, among: known).map { "; did you mean \($0)?" } ?? ""
      problem("unknown key \(visible(entry.key))\(guess)", at: entry.keyLocation)
    }
    for key in needed where node[key] == nil {
      problem("\(key) is missing", at: node.location)
    }
  }

  mutating func text(_ node: Node, _ key: String) -> String? {
    guard let value = node[key], !value.isNull else { return nil }
    guard let text = value.text, !text.isEmpty else {
      problem("\(key) must be a string", at: value.location)
      return nil
    }
    return text
  }

  mutating func list(_ node: Node, _ key: String) -> [String] {
    guard let value = node[key], !value.isNull else { return [] }
    guard value.isSequence else {
      problem("\(key) must be a list", at: value.location)
      return []
    }
    let items = value.items
    var texts: [String] = []
    texts.reserveCapacity(items.count)
    for item in items {
      if let text = item.text {
        texts.append(text)
      } else {
        problem("\(key) must be a list of names", at: item.location)
      }
    }
    return texts
  }

  /// The rule with this id, or all that make the check with this id in another tool.
  mutating func rules(_ name: String, among rules: [Rule], at place: Location) -> [Rule] {
    let named = rules.filter { $0.isNamed(name) }
    if !named.isEmpty { return named }
    let near = nearest(to: name, among: rules.map(\.id))
    problem(
      "unknown rule \(visible(name))\(near.map { "; did you mean \($0)?" } ?? "")", at: place)
    return []
  }

  /// A value from a fixed list.
  mutating func word<Word: RawRepresentable<String> & CaseIterable>(
    _ node: Node, _ key: String
  ) -> Word? {
    if let text = node.text, let word = Word(rawValue: text) { return word }
    let words = Word.allCases.map(\.rawValue).joined(separator: ", ")
    problem("\(key) must be one of \(words)", at: node.location)
    return nil
  }
}

extension Rule {
  /// Whether `name` is its id or that of the same check in another tool.
  func isNamed(_ name: String) -> Bool {
    let name = name.lowercased()
    if id == name || aliases.contains(where: { $0.lowercased() == name }) { return true }
    // Numbered checks have several spellings, such as `cis-5.2.2` and `AVD-KSV-0017`.
    guard let last = name.utf8.last, last >= 0x30, last <= 0x39 else { return false }
    let peer = PeerID(name)
    return aliases.contains { PeerID($0) == peer }
  }
}
