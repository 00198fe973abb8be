import Text
import YAML

/// Paths such as `spec.containers.[name=web].image`.
enum FieldPath {
  /// The parts between dots. `\.` is a dot inside a name, and so are all in `[a.b/c]`.
  static func split(_ path: String) -> [String] {
    var pieces: [String] = []
    for piece in path.pieces(".", keepingEmpty: true) {
      if let last = pieces.last, last.hasSuffix("\\") {
        pieces[pieces.count - 1] = last.dropLast() + "." + piece
      } else {
        pieces.append(String(piece))
      }
    }
    var parts: [String] = []
    var open: String?
    for piece in pieces {
      let text = open.map { "\($0).\(piece)" } ?? piece
      if text.hasPrefix("["), !text.hasSuffix("]") {
        open = text
        continue
      }
      open = nil
      let isKey = text.hasPrefix("[") && text.contains(".") && !text.contains("=")
      parts.append(isKey ? String(text.dropFirst().dropLast()) : text)
    }
    if let open { parts.append(open) }
    return parts.filter { !$0.isEmpty }
  }

  /// `name` and `web` of `[name=web]`; nil for any other part.
  static func filter(_ part: String) -> (key: String, value: String)? {
    guard part.hasPrefix("["), part.hasSuffix("]") else { return nil }
    let inner = part.dropFirst().dropLast()
    guard let sign = inner.firstIndex(of: "=") else { return nil }
    return (String(inner[..<sign]), String(inner[inner.index(after: sign)...]))
  }
}

extension Value {
  /// The value at a path; filters have to be equal.
  func look(up path: ArraySlice<String>) -> Value? {
    var value = self
    for part in path {
      let next: Value?
      if let index = Int(part) {
        next = value.items.indices.contains(index) ? value.items[index] : nil
      } else if part == "-" {
        next = value.items.last
      } else if let (key, wanted) = FieldPath.filter(part) {
        next = value.items.first { (key.isEmpty ? $0 : $0[key])?.text == wanted }
      } else {
        next = value[part]
      }
      guard let next else { return nil }
      value = next
    }
    return value
  }

  /// Calls `change` with each value at a path; false where there is none.
  ///
  /// Filters are regular expressions here. With `creates`, missing fields and elements are made,
  /// those at the end like `sample`.
  mutating func replace(
    _ path: ArraySlice<String>, creates: Bool, by sample: Value,
    _ change: (inout Value) throws(BuildError) -> Void
  ) throws(BuildError) -> Bool {
    guard let part = path.first else {
      try change(&self)
      return true
    }
    // Since release 5.8 a path may lead into a text that is YAML or JSON.
    if let text,
      let node = Stream(reading: Manifest.embedded(PlacedText(text: text, place: place)))
        .documents.first, node.isMapping || node.isSequence
    {
      var inner = try Value(json: node)
      guard try inner.replace(path, creates: creates, by: sample, change) else { return false }
      overwrite(text: inner.written(like: text), at: place)
      return true
    }
    let rest = path.dropFirst()
    if part.allSatisfy(\.isNumber) || part == "*" || FieldPath.filter(part) != nil {
      return try replaceElements(part, rest, creates: creates, by: sample, change)
    }
    guard isMapping || isNull else {
      throw BuildError(
        "has a replacement through \(part), whose parent is not a mapping", at: place)
    }
    if isNull { return false }
    return try self.change(part) { (value: inout Value?) throws(BuildError) in
      if value == nil {
        guard creates else { return false }
        value = Self.made(for: rest.first, like: sample)
      }
      return try value?.replace(rest, creates: creates, by: sample, change) ?? false
    }
  }

  /// The value as JSON where the text is JSON, or else as YAML.
  private func written(like text: String) -> String {
    if let first = text.first(where: { !$0.isWhitespace }), first == "{" || first == "[" {
      var bytes: [UInt8] = []
      JSONText.append(self, to: &bytes)
      return String(decoding: bytes, as: UTF8.self)
    }
    var writer = Writer(sortsKeys: false)
    writer.write(self)
    return String(decoding: writer.bytes.dropLast(), as: UTF8.self)
  }

  private mutating func replaceElements(
    _ part: String, _ rest: ArraySlice<String>, creates: Bool, by sample: Value,
    _ change: (inout Value) throws(BuildError) -> Void
  ) throws(BuildError) -> Bool {
    guard case .list(var items) = content else {
      if isNull { return false }
      throw BuildError("has a replacement through \(part), where no list exists", at: place)
    }
    content = .null(isWritten: true)
    defer { content = .list(items) }
    var isDone = false
    if let index = Int(part) {
      if index == items.count, creates { items.append(Self.made(for: rest.first, like: sample)) }
      guard items.indices.contains(index) else { return false }
      return try items[index].replace(rest, creates: creates, by: sample, change)
    }
    guard let (key, expression) = FieldPath.filter(part) else {
      for index in items.indices {
        isDone = try items[index].replace(rest, creates: creates, by: sample, change) || isDone
      }
      return isDone
    }
    guard let pattern = Pattern(expression) else {
      throw BuildError("has the invalid regular expression \(expression)", at: sample.place)
    }
    func fits(_ item: Value) -> Bool {
      ((key.isEmpty ? item : item[key])?.text).map { pattern.matches($0) } ?? false
    }
    if creates, !items.contains(where: fits) {
      let text = Value(.scalar(Scalar(text: expression, form: .plain)), at: sample.place)
      items.append(key.isEmpty ? text : Value(.mapping([Field(key, text)]), at: sample.place))
    }
    for index in items.indices where fits(items[index]) {
      isDone = try items[index].replace(rest, creates: creates, by: sample, change) || isDone
    }
    return isDone
  }

  /// What is created before the part of a path that comes next.
  private static func made(for next: String?, like sample: Value) -> Value {
    guard let next else {
      switch sample.content {
      case .mapping: return Value(.mapping([]), at: sample.place)
      case .list: return Value(.list([]), at: sample.place)
      default: return Value(.scalar(Scalar(text: "", form: .plain)), at: sample.place)
      }
    }
    let isList = next.allSatisfy(\.isNumber) || FieldPath.filter(next) != nil
    return Value(isList ? .list([]) : .mapping([]), at: sample.place)
  }
}
