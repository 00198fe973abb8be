import Text

/// Which objects a patch or a replacement is for.
struct Selector {
  private enum Wanted {
    /// An expression without a special character, as nearly all are.
    case word(String)
    case pattern(Pattern)

    func matches(_ text: String) -> Bool {
      switch self {
      case .word(let word): word == text
      case .pattern(let pattern): pattern.matches(text)
      }
    }
  }

  private let group, version, kind, name, namespace: Wanted?
  private let labels: LabelExpression?
  private let annotations: LabelExpression?

  /// Group, version, kind, name and namespace are regular expressions that have to fit as a whole.
  init(_ fields: Fields, onlyMetadata: Bool = false) throws(BuildError) {
    func pattern(_ field: String) throws(BuildError) -> Wanted? {
      guard !onlyMetadata, let text = fields.text(field) else { return nil }
      if text.text.utf8.allSatisfy({ $0 < 0x80 && !#"\.+*?()|[]{}^$"#.utf8.contains($0) }) {
        return .word(text.text)
      }
      guard let pattern = Pattern("^(?:\(text.text))$") else {
        throw BuildError(
          "has the target \(field) \(text.text), which is not a valid regular expression",
          at: text.place)
      }
      return .pattern(pattern)
    }
    group = try pattern("group")
    version = try pattern("version")
    kind = try pattern("kind")
    name = try pattern("name")
    namespace = try pattern("namespace")
    labels = try fields.text("labelSelector").map(LabelExpression.init)
    annotations = try fields.text("annotationSelector").map(LabelExpression.init)
  }

  /// Name and namespace may be the first or the present ones.
  func matches(_ resource: Resource) -> Bool {
    let (present, first) = (resource.identity, resource.original)
    func fits(_ wanted: Wanted?, _ text: String, _ other: String? = nil) -> Bool {
      guard let wanted else { return true }
      return wanted.matches(text) || other.map(wanted.matches) == true
    }
    return fits(kind, present.type.kind) && fits(group, present.type.group)
      && fits(version, present.type.version) && fits(name, first.name, present.name)
      && fits(namespace, Self.place(first), Self.place(present)) && matchesMetadata(resource)
  }

  /// Whether labels and annotations fit.
  func matchesMetadata(_ resource: Resource) -> Bool {
    (labels?.matches(resource.metadata("labels")) ?? true)
      && (annotations?.matches(resource.metadata("annotations")) ?? true)
  }

  private static func place(_ identity: Identity) -> String {
    identity.type.isClusterScoped ? "_non_namespaceable_" : identity.place
  }
}

/// A selector in Kubernetes' text form: `app=web,tier in (a, b),!old`.
struct LabelExpression {
  private enum Test {
    case isIn(Set<String>)
    case isNotIn(Set<String>)
    case exists, isMissing
  }

  private var tests: [(key: String, test: Test)] = []

  init(_ text: PlacedText) throws(BuildError) {
    for part in Self.parts(of: text.text) {
      guard let test = Self.test(part) else {
        throw BuildError("has the invalid selector \(text.text)", at: text.place)
      }
      tests.append(test)
    }
  }

  func matches(_ labels: [String: String]) -> Bool {
    tests.allSatisfy { key, test in
      switch test {
      case .isIn(let values): labels[key].map(values.contains) ?? false
      case .isNotIn(let values): labels[key].map { !values.contains($0) } ?? true
      case .exists: labels[key] != nil
      case .isMissing: labels[key] == nil
      }
    }
  }

  /// Parts between commas that stand in no brackets.
  private static func parts(of text: String) -> [Substring] {
    var parts: [Substring] = []
    var start = text.startIndex
    var depth = 0
    for index in text.indices {
      switch text[index] {
      case "(": depth += 1
      case ")": depth -= 1
      case "," where depth <= 0:
        parts.append(text[start..<index])
        start = text.index(after: index)
      default: break
      }
    }
    return parts + [text[start...]]
  }

  private static func test(_ part: Substring) -> (key: String, test: Test)? {
    let words = part.pieces(" ")
    if words.count >= 2,
      words[1] == "in" || words[1] == "notin" || words[1].hasPrefix("in(")
        || words[1].hasPrefix("notin(")
    {
      guard let open = part.firstIndex(of: "("), let close = part.lastIndex(of: ")"), open < close
      else { return nil }
      let values = Set(
        part[part.index(after: open)..<close].pieces(",").map { trimmed($0) })
      return (String(words[0]), words[1].hasPrefix("in") ? .isIn(values) : .isNotIn(values))
    }
    let text = trimmed(part)
    if text.hasPrefix("!") { return (trimmed(text.dropFirst()), .isMissing) }
    guard let sign = text.firstIndex(of: "=") else { return text.isEmpty ? nil : (text, .exists) }
    var key = text[..<sign]
    let isNegated = key.hasSuffix("!")
    if isNegated { key = key.dropLast() }
    var value = text[text.index(after: sign)...]
    if value.hasPrefix("=") { value = value.dropFirst() }
    let values: Set = [trimmed(value)]
    return (trimmed(key), isNegated ? .isNotIn(values) : .isIn(values))
  }

  private static func trimmed(_ text: some StringProtocol) -> String {
    String(text.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }
}
