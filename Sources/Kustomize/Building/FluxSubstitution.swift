import Text
import YAML

extension Resource {
  /// Whether Flux leaves `${NAME}` in the object alone.
  var keepsVariables: Bool {
    let name = "kustomize.toolkit.fluxcd.io/substitute"
    return annotation(name) == "disabled"
      || object["metadata"]?["labels"]?[name]?.text == "disabled"
  }
}

extension Value {
  /// Replaces Flux's variables in all values, but not in keys.
  mutating func substitute(_ variables: FluxSubstitution) {
    switch content {
    case .null: return
    case .scalar(let scalar):
      if scalar.text.holds("${") { replace(scalar, with: variables.apply(to: scalar.text)) }
    case .mapping(var fields):
      content = .null(isWritten: true)
      for index in fields.indices { fields[index].value.substitute(variables) }
      content = .mapping(fields)
    case .list(var items):
      content = .null(isWritten: true)
      for index in items.indices { items[index].substitute(variables) }
      content = .list(items)
    }
  }

  /// Flux writes the object without the quotes of its file, substitutes in that text, and reads it
  /// again. So a variable can bring quotes, a number or a list.
  private mutating func replace(_ old: Scalar, with text: String) {
    var scalar = old
    scalar.text = text
    let isVariable = old.text.hasPrefix("${")
    let isPlain = !old.text.holds(": ") && !old.text.holds(" #") && !old.text.holds("\n")
    var isWord: Bool { old.text.allSatisfy { Self.isOfWord($0) || "${}:=#".contains($0) } }
    if isVariable, text.count > 1, let quote = text.first, quote == "'" || quote == "\"",
      text.last == quote
    {
      scalar.text = String(text.dropFirst().dropLast())
      scalar.form = .quoted
    } else if Double(text) != nil, isWord, text.allSatisfy(Self.isOfWord) {
      scalar.form = .plain
    } else if let truth = Self.truths[text], isWord {
      (scalar.text, scalar.form) = (truth, .plain)
    } else if isVariable, old.text.hasSuffix("}"), isPlain, let collection = collection(in: text) {
      content = collection.content
      return
    }
    content = .scalar(scalar)
  }

  private func collection(in text: String) -> Value? {
    guard text.hasPrefix("[") || text.hasPrefix("{"), !text.holds("{{"), !text.holds("${") else {
      return nil
    }
    let stream = Stream(reading: Manifest.embedded(PlacedText(text: text, place: place)))
    guard stream.errors.isEmpty, let node = stream.documents.first else { return nil }
    return try? Value(json: node)
  }

  private static let truths = [
    "true": "true", "True": "true", "yes": "true", "on": "true",
    "false": "false", "False": "false", "no": "false", "off": "false",
  ]

  private static func isOfWord(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "._-".contains(character)
  }
}

/// `${NAME}` and its operators, as Flux evaluates them (fluxcd/pkg `envsubst/funcs.go`).
///
/// A variable without a known value stays as it is written, unless it has a default.
struct FluxSubstitution {
  private let values: [String: String]

  init(_ values: [String: String]) {
    self.values = values.mapValues { $0.holds("\n") ? $0.replacing("\n", with: "") : $0 }
  }

  func apply(to text: String, depth: Int = 0) -> String {
    var out = ""
    var rest = text[...]
    // Variables that hold variables can multiply; no object of Kubernetes is larger than this.
    while out.utf8.count < 1 << 21, let dollar = rest.firstRange(of: "$")?.lowerBound {
      out += rest[..<dollar]
      rest = rest[dollar...]
      guard rest.hasPrefix("${"), let end = Self.end(of: rest) else {
        // `$$` is a dollar sign.
        out += rest.prefix(1)
        rest = rest.dropFirst(rest.hasPrefix("$${") ? 2 : 1)
        continue
      }
      out += evaluate(rest[..<end].dropFirst(2), depth: depth) ?? String(rest[...end])
      rest = rest[rest.index(after: end)...]
    }
    return out + rest
  }

  /// What stands between the braces; nil if its value is unknown.
  private func evaluate(_ expression: Substring, depth: Int) -> String? {
    if expression.hasPrefix("#") {
      guard let value = values[String(expression.dropFirst())], !value.holds("${") else {
        return nil
      }
      return String(value.utf8.count)
    }
    let name = expression.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    let (value, tail) = (values[String(name)], expression[name.endIndex...])
    if tail.isEmpty { return value }
    if let sign = [":=", ":-", "="].first(where: { tail.hasPrefix($0) }) {
      if let value, !value.isEmpty { return value }
      // A default may hold variables in turn.
      let other = String(tail.dropFirst(sign.count))
      return depth < 10 ? apply(to: other, depth: depth + 1) : other
    }
    // The limits keep the work of the operators small.
    guard let value, !value.holds("${"), !tail.holds("${"), value.utf8.count <= 256,
      tail.utf8.count <= 64
    else { return nil }
    return Self.operate(on: value, tail)
  }

  private static func operate(on value: String, _ operation: Substring) -> String? {
    switch operation {
    case ",,": return value.lowercased()
    case "^^": return value.uppercased()
    case ",": return value.prefix(1).lowercased() + value.dropFirst()
    case "^": return value.prefix(1).uppercased() + value.dropFirst()
    default: break
    }
    let rest = operation.dropFirst()
    switch operation.first {
    case "/": return replaced(value, rest)
    case "#", "%":
      let isLongest = rest.first == operation.first
      let pattern = isLongest ? rest.dropFirst() : rest
      return trimmed(value, pattern, atStart: operation.first == "#", isLongest: isLongest)
    case ":": return rest.hasPrefix("?") ? value : part(of: value, rest)
    default: return nil
    }
  }

  /// `/old/new` after `/`, `#` or `%` for all, the start or the end; else for the first.
  private static func replaced(_ value: String, _ arguments: Substring) -> String? {
    let mode = arguments.first.flatMap { "/#%".contains($0) ? $0 : nil }
    let rest = arguments.dropFirst(mode == nil ? 0 : 1)
    let old = String(rest.prefix { $0 != "/" })
    let new = String(rest.dropFirst(old.count + 1))
    if old.isEmpty || rest.contains("\\") { return nil }
    switch mode {
    case "/": return value.replacing(old, with: new)
    case "#": return value.hasPrefix(old) ? new + value.dropFirst(old.count) : value
    case "%": return value.hasSuffix(old) ? value.dropLast(old.count) + new : value
    default:
      guard let range = value.firstRange(of: old) else { return value }
      return String(value[..<range.lowerBound]) + new + value[range.upperBound...]
    }
  }

  /// nil for patterns with other wildcards than one `*`, which matches no slash.
  private static func trimmed(
    _ value: String, _ pattern: Substring, atStart: Bool, isLongest: Bool
  ) -> String? {
    let parts = pattern.pieces("*", keepingEmpty: true).map { Array($0.utf8) }
    guard parts.count <= 2, let head = parts.first,
      !pattern.contains(where: { "?[\\".contains($0) })
    else { return nil }
    let (bytes, tail) = (Array(value.utf8), parts.count == 2 ? parts[1] : [])
    let lengths = (0...bytes.count).filter { length in
      let part = atStart ? bytes.prefix(length) : bytes.suffix(length)
      let gap = length - head.count - tail.count
      return length > 0 && (gap == 0 || gap > 0 && parts.count == 2) && part.starts(with: head)
        && part.suffix(tail.count).elementsEqual(tail)
        && !part.dropFirst(head.count).prefix(gap).contains(UInt8(ascii: "/"))
    }
    let length = (isLongest ? lengths.last : lengths.first) ?? 0
    return String(
      decoding: atStart ? bytes.dropFirst(length) : bytes.dropLast(length), as: UTF8.self)
  }

  /// `start` or `start:length`, in bytes.
  private static func part(of value: String, _ arguments: Substring) -> String? {
    let numbers = arguments.pieces(":").map { $0.first?.isNumber == true ? Int($0) ?? -1 : -1 }
    guard let start = numbers.first, numbers.count <= 2, !numbers.contains(-1) else { return nil }
    let rest = value.utf8.dropFirst(min(start, value.utf8.count))
    let length = numbers.count == 2 ? min(numbers[1], rest.count) : rest.count
    return String(decoding: rest.prefix(length), as: UTF8.self)
  }

  /// The brace that closes the one at the start.
  private static func end(of text: Substring) -> Substring.Index? {
    var depth = 0
    for index in text.indices {
      if text[index] == "{" { depth += 1 }
      if text[index] == "}" {
        depth -= 1
        if depth == 0 { return index }
      }
    }
    return nil
  }
}
