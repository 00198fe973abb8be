public import Text

/// What the expressions of a module refer to.
public protocol Surroundings {
  /// The value for the first names of a reference such as `var.db.size`, and how many names it takes;
  /// nil if it is not known.
  func value(for names: [String]) -> (value: Expression, count: Int)?

  /// The file that `file` and `templatefile` read for a path.
  func file(at path: String) -> SourceFile?
}

/// Limits the work of all scopes that share it, because values may refer to each other without end.
public final class Budget {
  private var steps: Int
  fileprivate var depth = 0
  /// Whether the value that is asked for chooses between others, as a condition, a key or a path does.
  public fileprivate(set) var isChoosing = false

  /// Whether some value is unknown only because the limit was reached.
  public var isSpent: Bool { steps <= 0 }

  public init(steps: Int) { self.steps = steps }

  /// Whether so much work may still be done.
  public func spend(_ count: Int) -> Bool {
    if steps > 0 { steps -= count }
    return steps > 0
  }
}

/// Finds the values of expressions. What the files do not decide is `unknown`, and is never guessed.
public final class Scope {
  let surroundings: any Surroundings
  let budget: Budget
  /// A `map` with the names of loops and templates.
  private let bound: Expression?

  public convenience init(_ surroundings: any Surroundings, budget: Budget) {
    self.init(surroundings, budget, bound: nil)
  }

  private init(_ surroundings: any Surroundings, _ budget: Budget, bound: Expression?) {
    (self.surroundings, self.budget, self.bound) = (surroundings, budget, bound)
  }

  /// The scope with further names and their values, in turn.
  func binding(_ parts: [Expression], at place: Location) -> Scope {
    let all = (bound?.parts ?? []) + parts
    _ = budget.spend(all.count)
    return Scope(surroundings, budget, bound: Expression(.map, "", all, at: place))
  }

  /// One scope for each element of the block's `for_each`, in which `name` has its `key` and `value`;
  /// nil if the elements are not known.
  public func each(of block: Block, as name: String) -> [Scope]? {
    guard let entries = value("for_each", of: block)?.entries else { return nil }
    func word(_ text: String) -> Expression { Expression(.string, text, at: block.place) }
    var scopes: [Scope] = []
    for entry in entries {
      let each = Expression(
        .map, "", [word("key"), entry.key, word("value"), entry.value], at: block.place)
      scopes.append(binding([word(name), each], at: block.place))
    }
    return scopes
  }

  /// The value of an attribute; nil if it is not set or is null.
  public func value(_ name: String, of block: Block) -> Expression? {
    guard let written = block[name], case let found = value(of: written), found.kind != .null
    else { return nil }
    return found
  }

  public func value(of expression: Expression) -> Expression {
    budget.depth += 1
    defer { budget.depth -= 1 }
    if budget.depth <= Parser.deepest, budget.spend(1), let found = reduced(expression),
      found.height <= Parser.deepest, budget.spend(found.weight)
    {
      return found
    }
    return Expression(.unknown, at: expression.place)
  }

  /// The value of an expression that chooses between others.
  public func choice(_ expression: Expression) -> Expression {
    let outside = budget.isChoosing
    budget.isChoosing = true
    defer { budget.isChoosing = outside }
    return value(of: expression)
  }

  func values(of expressions: [Expression]) -> [Expression] {
    var found: [Expression] = []
    for expression in expressions { found.append(value(of: expression)) }
    return found
  }

  private func reduced(_ expression: Expression) -> Expression? {
    let (parts, place) = (expression.parts, expression.place)
    switch expression.kind {
    case .null, .string, .word, .set, .encoded, .file: return expression
    case .unknown: return nil
    case .name: return bound?[expression.text]
    case .traversal: return followed(parts)
    case .list: return Expression(.list, "", values(of: parts), at: place)
    case .map: return map(of: values(of: parts), at: place)
    case .template: return template(of: values(of: parts), at: place)
    case .call: return result(of: expression)
    case .loop: return repeated(parts, at: place)
    }
  }

  private func followed(_ parts: [Expression]) -> Expression? {
    var names = [parts[0].text]
    for key in parts.dropFirst() {
      guard let name = choice(key).string else { return nil }
      names.append(name)
    }
    let isOutside = parts[0].kind == .name && bound?[names[0]] == nil
    guard let start = isOutside ? surroundings.value(for: names) : (value(of: parts[0]), 1)
    else { return nil }
    var found: Expression? = start.0
    for name in names.dropFirst(start.1) { found = found?[name] }
    return found
  }

  /// nil if a key is not known, since it could be any. Of equal keys, the last one counts.
  func map(of parts: [Expression], at place: Location) -> Expression? {
    var kept: [Expression] = []
    var places: [String: Int] = [:]
    for index in parts.indices where index % 2 == 0 {
      guard let key = parts[index].string else { return nil }
      if let earlier = places[key] {
        kept[earlier] = parts[index + 1]
      } else {
        kept += [Expression(.string, key, at: parts[index].place), parts[index + 1]]
        places[key] = kept.count - 1
      }
    }
    return Expression(.map, "", kept, at: place)
  }

  private func template(of values: [Expression], at place: Location) -> Expression {
    var parts: [Expression] = []
    for value in values {
      if value.kind == .template {
        parts += value.parts
      } else if value.kind == .file, case let bytes = value.place.file.bytes,
        budget.spend(bytes.count / 64)
      {
        let whole = value.place.file.location(length: bytes.count)
        parts.append(Expression(.string, String(decoding: bytes, as: UTF8.self), at: whole))
      } else {
        parts.append(
          Expression(value.string == nil ? .unknown : .string, value.text, at: value.place))
      }
    }
    return Expression(.template, "", parts, at: place)
  }

  private func repeated(_ parts: [Expression], at place: Location) -> Expression? {
    guard let entries = value(of: parts[2]).entries else { return nil }
    var results: [Expression] = []
    for entry in entries {
      let scope = binding([parts[0], entry.key, parts[1], entry.value], at: place)
      guard let isWanted = scope.choice(parts[3]).truth else { return nil }
      if isWanted { results += scope.values(of: Array(parts[4...])) }
    }
    return parts.count == 5
      ? Expression(.list, "", results, at: place) : map(of: results, at: place)
  }
}

extension Expression {
  /// The steps that it costs to copy or join its parts.
  fileprivate var weight: Int {
    var bytes = text.utf8.count
    for part in parts { bytes += part.text.utf8.count }
    return parts.count + bytes / 64
  }

  /// The value of a boolean, or of a string that Terraform converts to one.
  public var truth: Bool? { text == "true" ? true : text == "false" ? false : nil }
}
