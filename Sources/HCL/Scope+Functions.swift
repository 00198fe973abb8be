import Text

// developer.hashicorp.com/terraform/language/functions: those with which people put values together.
extension Scope {
  /// nil for other functions and operators, and where an argument that decides is not known.
  func result(of call: Expression) -> Expression? {
    guard let written = call.parts.first else { return nil }
    let place = call.place
    if call.text == "?" { return choice(written).truth.map { value(of: call.parts[$0 ? 1 : 2]) } }
    let first = call.text.hasSuffix("file") ? choice(written) : value(of: written)
    let all = [first] + values(of: Array(call.parts.dropFirst()))
    let second = all.count > 1 ? all[1] : nil
    switch call.text {
    case "sensitive", "nonsensitive", "tolist", "tomap", "abspath": return first
    // A missing attribute looks like one that is not known, so only the first argument can decide.
    case "try": return first
    case "tostring": return first.string.map { Expression(.string, $0, at: first.place) }
    case "yamlencode", "jsonencode": return Expression(.encoded, "", [first], at: place)
    case "coalesce": return all.first { $0.kind != .null && $0.string != "" }
    case "lookup":
      guard first.kind == .map, second != nil, let key = choice(call.parts[1]).string else {
        return nil
      }
      return first[key] ?? (all.count > 2 ? all[2] : nil)
    case "merge": return joined(all, of: .map).flatMap { map(of: $0, at: place) }
    case "concat": return joined(all, of: .list).map { Expression(.list, "", $0, at: place) }
    case "toset" where first.kind == .list:
      var pairs: [Expression] = []
      for element in first.parts { pairs += [element, element] }
      return map(of: pairs, at: place).map { Expression(.set, "", $0.parts, at: place) }
    case "length": return first.entries.map { Expression(.word, "\($0.count)", at: place) }
    case "file", "templatefile":
      guard let file = first.string.flatMap(surroundings.file) else { return nil }
      let whole = Expression(.file, at: file.location())
      guard let variables = second else { return whole }
      guard budget.spend(file.bytes.count / 16), let template = Parser(file).wholeTemplate()
      else { return nil }
      // Its directives may stand inside one value, so that the rest can be read as it is.
      if template.kind == .unknown { return whole }
      return binding(variables.kind == .map ? variables.parts : [], at: place).value(of: template)
    default:
      return Self.truth(of: call.text, first, second ?? first).map {
        Expression(.word, $0 ? "true" : "false", at: place)
      }
    }
  }

  /// The parts of all values; nil unless each is of the kind or null.
  private func joined(_ values: [Expression], of kind: Expression.Kind) -> [Expression]? {
    var parts: [Expression] = []
    for value in values {
      guard value.kind == kind || value.kind == .null else { return nil }
      parts += value.parts
    }
    return parts
  }

  private static func truth(of sign: String, _ left: Expression, _ right: Expression) -> Bool? {
    switch sign {
    case "!": return left.truth.map { !$0 }
    case "&&", "||":
      let decides = sign == "||"
      if left.truth == decides || right.truth == decides { return decides }
      return left.truth == nil ? nil : right.truth
    case "==", "!=":
      if left.kind == .unknown || right.kind == .unknown { return nil }
      if left.kind == .null || right.kind == .null {
        return (left.kind == right.kind) == (sign == "==")
      }
      // The type of a variable may convert one to the other.
      guard let one = left.string, let other = right.string,
        (left.kind == .word) == (right.kind == .word)
      else { return nil }
      return (one == other) == (sign == "==")
    case "<", ">":
      guard let one = Int(left.text), let other = Int(right.text) else { return nil }
      return sign == "<" ? one < other : one > other
    default: return nil
    }
  }
}
