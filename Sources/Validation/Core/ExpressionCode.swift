import Text

/// An expression of CEL, cut into tokens as cel-go `parser/gen/CEL.g4` does it.
struct ExpressionCode {
  /// Words and operators, without comments, and with one `'` for each string.
  private var tokens: [String] = []
  /// Why the text cannot be cut into tokens, to follow "it".
  private(set) var problem: String?

  /// The tokens, with blanks between words.
  var code: String {
    tokens.indices.map { (isWord($0) && isWord($0 - 1) ? " " : "") + tokens[$0] }.joined()
  }

  init(_ text: String) {
    var rest = Array(text.unicodeScalars)[...]
    while let first = rest.first, problem == nil {
      let word = Self.text(rest.prefix(while: Self.isOfWord))
      let next = rest.dropFirst(word.utf8.count)
      let pair = Self.text(rest.prefix(2))
      if next.first == "'" || next.first == "\"",
        ["", "r", "b", "br", "rb"].contains(word.lowercased())
      {
        rest = string(next, isRaw: word.lowercased().holds("r"))
      } else if !word.isEmpty {
        tokens.append(word)
        rest = next
      } else if pair == "//" {
        rest = rest.drop { $0 != "\n" }
      } else if ["==", "!=", "<=", ">=", "&&", "||"].contains(pair) {
        tokens.append(pair)
        rest = rest.dropFirst(2)
      } else if first == "`" {
        // The quoted name of a field, which later versions may allow.
        tokens.append("_")
        rest = rest.dropFirst().drop { $0 != "`" }.dropFirst()
      } else {
        if ".,:?+-*/%!<>()[]{}".unicodeScalars.contains(first) {
          // `a.?b` is the field b of a.
          if first != "?" || tokens.last != "." { tokens.append(String(first)) }
        } else if !first.properties.isWhitespace {
          let hint = ["=": "; compare with ==", "#": "; comments begin with //"][String(first)]
          problem = "has a '\(first)' that CEL does not allow\(hint ?? "")"
        }
        rest = rest.dropFirst()
      }
    }
  }

  /// Reads the string at the start of the text, and returns what follows it.
  private mutating func string(_ text: ArraySlice<Unicode.Scalar>, isRaw: Bool) -> ArraySlice<
    Unicode.Scalar
  > {
    let quote = text.prefix(text.prefix(3).count { $0 == text.first } == 3 ? 3 : 1)
    var rest = text.dropFirst(quote.count)
    tokens.append("'")
    while !rest.starts(with: quote) {
      guard let next = rest.popFirst(), next != "\n" || quote.count == 3 else {
        problem = "has an unterminated string"
        break
      }
      if next == "\\", !isRaw, let escaped = rest.popFirst(),
        !"abfnrtv\"'\\?`xXuU0123".unicodeScalars.contains(escaped)
      {
        problem = "has an escape that CEL does not support; double the backslash, or write r'...'"
        break
      }
    }
    return rest.dropFirst(quote.count)
  }

  /// Two values without an operator, as with `and` and `not`, or `has` of something that is no field
  /// (cel-go `parser/macro.go`, `MakeHas`).
  var syntaxProblem: String? {
    var calls: [String] = []
    for (index, token) in tokens.enumerated() {
      let before = self[index - 1]
      if token == "(" { calls.append(before) }
      if token == ")", calls.popLast() == "has", before == "]" {
        return "uses has() with an index; write 'key' in map"
      }
      guard isWord(index) || token == "'",
        isWord(index - 1) || ["'", ")", "]", "}"].contains(before),
        token != "in", before != "in"
      else { continue }
      let operators = ["and": "&&", "or": "||", "not": "!"]
      for word in [token, before] {
        if let sign = operators[word.lowercased()] {
          return "uses \(word), which is \(sign) in CEL"
        }
      }
      return "has two values without an operator between them"
    }
    return nil
  }

  /// A name that is no variable, type or function. Macros declare their first arguments; where these
  /// are valid is not checked.
  func undeclaredName(among roots: Set<String>) -> String? {
    var known = roots.union(Self.words)
    for index in tokens.indices {
      // The fields of a message are names too.
      if self[index] == "{", isWord(index - 1), self[index - 1] != "in" { return nil }
      guard self[index] == "(", self[index - 2] == ".", self[index + 2] == "," else { continue }
      known.insert(self[index + 1])
      if self[index + 4] == "," { known.insert(self[index + 3]) }
    }
    for (index, token) in tokens.enumerated() where isWord(index) && !known.contains(token) {
      // Libraries add functions and their namespaces with each version: `sets.contains(`.
      let isCall = self[index + 1] == "(" || self[index + 1] == "." && self[index + 3] == "("
      // A word in capitals may be a placeholder.
      guard !isCall, self[index - 1] != ".", token.first?.isNumber == false,
        token != token.uppercased(), !hasCapitalPlaceholder(token)
      else { continue }
      return token == "params" && roots.contains("variables")
        ? "uses params, which is not defined without paramKind"
        : "uses \(token), which is not defined"
    }
    return nil
  }

  /// Constants, types, and the first parts of the names of types.
  private static let words: Set<String> = [
    "true", "false", "null", "in", "int", "uint", "double", "bool", "string", "bytes", "list",
    "map",
    "type", "dyn", "null_type", "optional_type", "google", "kubernetes", "net",
  ]

  private subscript(index: Int) -> String { tokens.indices.contains(index) ? tokens[index] : "" }

  private func isWord(_ index: Int) -> Bool {
    self[index].unicodeScalars.first.map(Self.isOfWord) ?? false
  }

  private static func isOfWord(_ scalar: Unicode.Scalar) -> Bool {
    scalar.isASCII && (scalar == "_" || Character(scalar).isLetter || Character(scalar).isNumber)
  }

  private static func text(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    String(String.UnicodeScalarView(scalars))
  }
}
