import Text
import YAML

/// Checks the type of a value as Go's JSON decoder does.
enum FieldValue {
  /// nil if the type is correct. null is valid everywhere.
  static func problem(_ node: Node, due code: FieldCode) -> FieldProblem.Kind? {
    switch code {
    case .anything: return nil
    case .list where startsWithWord(node): return .wrongType(due: "a list", is: "a string")
    case .list, .map, .object: return wrong(node, due: collection(code))
    case .text:
      switch node.kind {
      case .string: return nil
      case .bool, .integer, .float: return .unquoted
      default: return isBareName(node) ? nil : wrong(node, due: "a string")
      }
    case .truth: return node.kind == .bool ? nil : wrong(node, due: "true or false")
    case .number:
      return node.kind == .integer || node.kind == .float ? nil : wrong(node, due: "a number")
    case .int32: return integer(node, isLong: false)
    case .int64: return integer(node, isLong: true)
    case .intOrText:
      if node.kind == .string { return nil }
      return node.kind == .integer
        ? integer(node, isLong: false) : wrong(node, due: "an integer or a string")
    case .quantity:
      switch node.kind {
      case .integer, .float: return nil
      case .string:
        let text = node.string ?? ""
        return Quantity(text) != nil || hasPlaceholder(text) || hasCapitalPlaceholder(text)
          ? nil : .noQuantity
      default: return wrong(node, due: "a quantity")
      }
    }
  }

  private static func integer(_ node: Node, isLong: Bool) -> FieldProblem.Kind? {
    guard node.kind == .integer, let value = node.int else {
      // The parser returns 2^63 and more as floating-point numbers.
      if node.kind == .float, let value = node.double, value.magnitude >= 2_147_483_648 {
        return .outOfRange(due: isLong ? "64-bit integer" : "32-bit integer")
      }
      return wrong(node, due: "an integer")
    }
    if isLong || Int32(exactly: value) != nil { return nil }
    return .outOfRange(due: "32-bit integer")
  }

  /// Whether it is a text such as `echo $HOME`, which no value of its variables turns into a list.
  private static func startsWithWord(_ node: Node) -> Bool {
    guard node.kind == .string, let text = node.string else { return false }
    let word = text.prefix { !$0.isWhitespace }
    return word.contains(where: \.isLowercase)
      && word.allSatisfy { $0.isLowercase || "#!/.-".contains($0) }
  }

  private static func collection(_ code: FieldCode) -> String {
    if case .list = code { "a list" } else { "a mapping" }
  }

  private static func wrong(_ node: Node, due: String) -> FieldProblem.Kind? {
    if node.isUnknown { return nil }
    return .wrongType(due: due, is: word(node))
  }

  /// Whether it is a placeholder such as `{name}`, which YAML reads as a mapping without a value.
  private static func isBareName(_ node: Node) -> Bool {
    guard node.entries.count == 1, let entry = node.entries.first else { return false }
    let (key, bytes) = (entry.keyLocation, entry.keyLocation.file.bytes)
    return key.offset > 0 && key.offset + key.length < bytes.count
      && bytes[key.offset - 1] == UInt8(ascii: "{")
      && bytes[key.offset + key.length] == UInt8(ascii: "}")
  }

  private static func word(_ node: Node) -> String {
    switch node.kind {
    case .null: "nothing"
    case .bool: "a boolean"
    case .integer, .float: "a number"
    case .string: "a string"
    case .mapping: "a mapping"
    case .sequence: "a list"
    }
  }
}
