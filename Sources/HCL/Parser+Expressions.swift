import Text

extension Parser {
  func expression() throws -> Expression {
    try descend()
    defer { ascend() }
    skip()
    let start = at
    let first = try operation(above: 0)
    guard take("?") else { return first }
    let chosen = try expression()
    try expect(":")
    return try made(.call, "?", [first, chosen, try expression()], from: start)
  }

  /// Operands with the operators between them that bind more tightly than `level`.
  private func operation(above level: Int) throws -> Expression {
    skip()
    let start = at
    var left = try operand()
    while case (let length, let own) = nextOperator(), own > level {
      at += length
      let sign = text(from: at - length)
      left = try made(.call, sign, [left, try operation(above: own)], from: start)
    }
    return left
  }

  /// Its length in bytes and its precedence; 0 if none follows.
  private func nextOperator() -> (Int, Int) {
    switch Unicode.Scalar(skip()) {
    case "|": (2, isAt("||") ? 1 : 0)
    case "&": (2, isAt("&&") ? 2 : 0)
    case "=", "!": (2, isAt("==") || isAt("!=") ? 3 : 0)
    case "<", ">": (isAt("<=") || isAt(">=") ? 2 : 1, 4)
    case "+", "-": (1, 5)
    case "*", "/", "%": (1, 6)
    default: (0, 0)
    }
  }

  private func operand() throws -> Expression {
    let start = at
    if take("!") || take("-") {
      let sign = text(from: at - 1)
      try descend()
      defer { ascend() }
      let inner = try operand()
      return sign == "-" && inner.kind == .word
        ? try made(.word, "-" + inner.text, from: start)
        : try made(.call, sign, [inner], from: start)
    }
    var parts = [try term()]
    while true {
      // A splat has no key that could be followed.
      if take("[*]") || take(".*") {
        parts.append(try made(.unknown, from: start))
      } else if take("[") {
        parts += try items(upTo: "]")
      } else if !isAt("..."), take(".") {
        let digits = at
        while isAtDigit { at += 1 }
        parts.append(at > digits ? try made(.word, text(from: digits), from: digits) : try name())
      } else {
        return parts.count == 1 ? parts[0] : try made(.traversal, "", parts, from: start)
      }
    }
  }

  private func term() throws -> Expression {
    if skip() == 0x22 { return try quoted() }
    let start = at
    if take("<<") { return try heredoc() }
    if take("(") {
      guard case let inner = try items(upTo: ")"), inner.count == 1 else { throw Mistake() }
      return inner[0]
    }
    if take("[") {
      return try loop(upTo: "]", from: start) ?? made(.list, "", items(upTo: "]"), from: start)
    }
    if take("{") { return try loop(upTo: "}", from: start) ?? object(from: start) }
    if isAtDigit {
      while isAtDigit || isAtName || next == UInt8(ascii: ".") && !isAt("...") { at += 1 }
      return try made(.word, text(from: start), from: start)
    }
    _ = try name()
    // `provider::aws::arn_parse`
    while isAt("::"), take("::") { _ = try name() }
    let word = text(from: start)
    let kind: Expression.Kind =
      word == "null" ? .null : word == "true" || word == "false" ? .word : .name
    let plain = try made(kind, word, from: start)
    return take("(") ? try made(.call, word, items(upTo: ")"), from: start) : plain
  }

  /// Expressions between commas. An argument with `...` is a call of that operator.
  private func items(upTo end: StaticString) throws -> [Expression] {
    let outside = endsAtLine
    endsAtLine = false
    defer { endsAtLine = outside }
    var items: [Expression] = []
    while !take(end) {
      let item = try expression()
      items.append(take("...") ? try made(.call, "...", [item], from: item.place.offset) : item)
      if !take(","), !isAt(end) { throw Mistake() }
    }
    return items
  }

  private func object(from start: Int) throws -> Expression {
    let outside = endsAtLine
    endsAtLine = true
    defer { endsAtLine = outside }
    var parts: [Expression] = []
    while skip(lines: true) != UInt8(ascii: "}") {
      // A name is the key itself, unless it is in parentheses.
      let isBare = isAtName
      let key = try expression()
      if !take("=") { try expect(":") }
      let isName = isBare && key.parts.isEmpty
      parts += [isName ? Expression(.string, key.text, at: key.place) : key, try expression()]
      _ = take(",")
    }
    at += 1
    return try made(.map, "", parts, from: start)
  }

  /// nil, with the cursor where it was, unless `for` follows.
  private func loop(upTo end: StaticString, from start: Int) throws -> Expression? {
    let (outside, first) = (endsAtLine, at)
    endsAtLine = false
    defer { endsAtLine = outside }
    guard take(word: "for"), var names = try? [name()] else {
      at = first
      return nil
    }
    if take(",") { names.append(try name()) } else { names.insert(names[0], at: 0) }
    guard take(word: "in") else { throw Mistake() }
    let collection = try expression()
    try expect(":")
    var results = [try expression()]
    if take("=>") { results.append(try expression()) }
    let isGrouped = take("...")
    let condition = take(word: "if") ? try expression() : try made(.word, "true", from: start)
    try expect(end)
    return try made(
      isGrouped ? .unknown : .loop, "", names + [collection, condition] + results, from: start)
  }
}
