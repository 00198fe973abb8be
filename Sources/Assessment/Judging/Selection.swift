public import Engine
import Text

/// Selects the rules of an audit: those that match an include pattern and no exclude pattern.
/// Without include patterns, all rules match.
public struct Selection: Sendable {
  public var included: [String] = []
  public var excluded: [String] = []

  public init(included: [String] = [], excluded: [String] = []) {
    self.included = included
    self.excluded = excluded
  }

  public func contains(_ rule: Rule) -> Bool { includes(rule) && !excludes(rule) }

  func includes(_ rule: Rule) -> Bool {
    included.isEmpty || included.contains { Self.names($0, rule) }
  }

  func excludes(_ rule: Rule) -> Bool { excluded.contains { Self.names($0, rule) } }

  /// Whether a word matches the id, area or an alias of the rule; it can contain `*` and `?`.
  static func names(_ word: String, _ rule: Rule) -> Bool {
    let wanted = Array(word.lowercased().utf8)
    let candidates = [rule.id, rule.area] + rule.aliases.map { $0.lowercased() }
    return candidates.contains { matches(Array($0.utf8), wanted) } || rule.isNamed(word)
  }

  /// The words that match no rule, each with the most similar name that does.
  public func unknown(among rules: [Rule]) -> [(word: String, nearest: String?)] {
    let unknown = (included + excluded).filter { word in
      !rules.contains { Self.names(word, $0) }
    }
    if unknown.isEmpty { return [] }
    let names = Set(rules.flatMap { [$0.id, $0.area] + $0.aliases }).sorted()
    return unknown.map { ($0, nearest(to: $0, among: names)) }
  }

  /// Whether `pattern` matches the whole `text`; `*` matches any number of bytes and `?` one.
  static func matches(_ text: [UInt8], _ pattern: [UInt8]) -> Bool {
    let star = UInt8(ascii: "*")
    let one = UInt8(ascii: "?")
    var t = 0
    var p = 0
    var resume: (text: Int, pattern: Int)?
    while t < text.count {
      if p < pattern.count, pattern[p] == star {
        resume = (t, p + 1)
        p += 1
      } else if p < pattern.count, pattern[p] == one || pattern[p] == text[t] {
        t += 1
        p += 1
      } else if let last = resume {
        resume = (last.text + 1, last.pattern)
        t = last.text + 1
        p = last.pattern
      } else {
        return false
      }
    }
    return pattern[p...].allSatisfy { $0 == star }
  }
}
