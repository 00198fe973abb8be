public import Engine
public import Text
import YAML

/// A document of `kind: Config`: what somebody sets in every run, and the severities of rules.
public struct Configuration: Sendable {
  /// A key with the name and meaning of a flag.
  public struct Key: Sendable {
    public enum Kind: Sendable {
      /// `true` or `false`
      case toggle
      case word
      /// One word or a list of them.
      case words
    }

    public let name: String
    public let kind: Kind
    /// A value for the template.
    public let example: String

    public init(_ name: String, _ kind: Kind, _ example: String) {
      self.name = name
      self.kind = kind
      self.example = example
    }
  }

  /// The rules with a severity of their own, and those that are off.
  public private(set) var changes: [RuleChange] = []

  /// Reads the file and passes on each word of each key; `set` returns what is wrong with it.
  public init(
    reading file: SourceFile, keys: [Key], rules known: [Rule], _ set: (Key, String) -> String?
  ) throws(InvalidDocument) {
    var reader = KeyReader()
    let document = try reader.document(in: file, "configuration")
    reader.check(
      document, known: ["apiVersion", "kind", "rules"] + keys.map(\.name), needed: ["kind"])
    if let kind = document["kind"], kind.text != "Config" {
      reader.problem("kind must be Config", at: kind.location)
    }
    for key in keys {
      guard let value = document[key.name], !value.isNull else { continue }
      for (word, place) in Self.words(value, key, &reader) {
        if let problem = set(key, word) { reader.problem(problem, at: place) }
      }
    }
    if let rules = document["rules"], !rules.isNull {
      changes = Self.changes(rules, known, &reader)
    }
    self = try reader.checked(self)
  }

  private static func words(
    _ value: Node, _ key: Key, _ reader: inout KeyReader
  ) -> [(String, Location)] {
    switch key.kind {
    case .toggle:
      guard let isOn = value.bool else {
        reader.problem("\(key.name) must be true or false", at: value.location)
        return []
      }
      return isOn ? [("", value.location)] : []
    case .word, .words:
      let nodes = value.isSequence && key.kind == .words ? value.items : [value]
      return nodes.compactMap { node in
        // As it is written: 1.30 is a version, and not 1.3.
        if let word = node.written, !word.isEmpty { return (word, node.location) }
        let list = key.kind == .words ? " or a list of them" : ""
        reader.problem("\(key.name) must be a word\(list)", at: node.location)
        return nil
      }
    }
  }

  private static func changes(_ rules: Node, _ known: [Rule], _ reader: inout KeyReader)
    -> [RuleChange]
  {
    guard rules.isMapping else {
      reader.problem(
        "rules must be a mapping such as images/pinned-tags: medium", at: rules.location)
      return []
    }
    let severities = Severity.allCases.map(\.rawValue) + ["off"]
    return rules.entries.flatMap { entry -> [RuleChange] in
      let named = reader.rules(entry.key, among: known, at: entry.keyLocation)
      let word = entry.value.written?.lowercased() ?? ""
      guard severities.contains(word) else {
        reader.problem(
          "the severity must be one of \(severities.joined(separator: ", "))",
          at: entry.value.location)
        return []
      }
      // An entry with the id of a rule overrules one with an alias.
      return named.filter { $0.id == entry.key || rules[$0.id] == nil }.map {
        RuleChange($0, to: Severity(rawValue: word))
      }
    }
  }
}

extension Node {
  /// The text of a scalar as it is written; nil for null and collections.
  fileprivate var written: String? {
    if isNull || isMapping || isSequence { return nil }
    let values = Values(self)
    return values.written(values.root).text
  }
}
