import Text

extension Parser {
  /// What ends a template.
  private enum End: Equatable {
    case quote, file
    /// A line with only this word.
    case line(String)
  }

  func quoted() throws -> Expression {
    at += 1
    let template = try template(upTo: .quote)
    at += 1
    return template
  }

  /// What follows `<<`. The indentation that `<<-` would remove stays, so that all places are exact.
  func heredoc() throws -> Expression {
    _ = take("-")
    let word = try name().text
    if next == 0x0D { at += 1 }
    guard next == 0x0A else { throw Mistake() }
    at += 1
    let template = try template(upTo: .line(word))
    _ = try name()
    return template
  }

  /// The whole file as the template of `templatefile`; nil if it has a syntax error.
  func wholeTemplate() -> Expression? { try? template(upTo: .file) }

  /// A template with a directive, such as `%{ if … }`, is `unknown`.
  private func template(upTo end: End) throws -> Expression {
    let start = at
    var parts: [Expression] = []
    var (literal, literalStart, hasDirective) = ([UInt8](), at, false)
    while true {
      let isEnd = try isAt(end)
      let isDirective = next == UInt8(ascii: "%")
      if isEnd || isAt("${") || isAt("%{") {
        if !literal.isEmpty {
          parts.append(
            try made(.string, String(decoding: literal, as: UTF8.self), from: literalStart))
        }
        if isEnd { break }
        hasDirective = hasDirective || isDirective
        parts += try sequence(isDirective: isDirective)
        (literal, literalStart) = ([], at)
      } else if end == .quote, next == UInt8(ascii: "\\") {
        literal += try escaped()
      } else {
        // `$${` stands for `${`.
        if isAt("$${") || isAt("%%{") {
          literal.append(next)
          at += 2
        }
        literal.append(next)
        at += 1
      }
    }
    if hasDirective { return try made(.unknown, from: start) }
    // `"${var.size}"` has the value and type of what is in it.
    if parts.count == 1 { return parts[0] }
    return try made(parts.isEmpty ? .string : .template, "", parts, from: start)
  }

  private func isAt(_ end: End) throws -> Bool {
    guard at < bytes.count else {
      if end == .file { return true }
      throw Mistake()
    }
    switch end {
    case .file: return false
    case .quote:
      if next == 0x0A { throw Mistake() }
      return next == 0x22
    case .line(let word):
      guard bytes[at - 1] == 0x0A else { return false }
      let start = at
      defer { at = start }
      while next == 0x20 || next == 0x09 { at += 1 }
      guard isAtName, take(word: word) else { return false }
      while next == 0x20 || next == 0x09 || next == 0x0D { at += 1 }
      return next == 0x0A || next == 0
    }
  }

  /// The expression in `${…}`; none for a directive.
  private func sequence(isDirective: Bool) throws -> [Expression] {
    let outside = endsAtLine
    endsAtLine = false
    defer { endsAtLine = outside }
    at += 2
    _ = take("~")
    var found: [Expression] = []
    if !isDirective {
      found = [try expression()]
    } else if take(word: "for") {
      while !take(word: "in") { if !take(",") { _ = try name() } }
      _ = try expression()
    } else if try name().text == "if" {
      _ = try expression()
    }
    _ = take("~")
    try expect("}")
    return found
  }

  private func escaped() throws -> [UInt8] {
    at += 1
    let sign = next
    at += 1
    switch Unicode.Scalar(sign) {
    case "n": return [0x0A]
    case "r": return [0x0D]
    case "t": return [0x09]
    case "\"", "\\": return [sign]
    case "u", "U":
      let start = at
      at = min(bytes.count, at + (sign == UInt8(ascii: "u") ? 4 : 8))
      guard let number = Int(text(from: start), radix: 16), let scalar = Unicode.Scalar(number)
      else { throw Mistake() }
      return Array(String(scalar).utf8)
    default: throw Mistake()
    }
  }
}
