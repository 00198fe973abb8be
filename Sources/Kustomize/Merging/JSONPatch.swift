import Text
import YAML

/// A JSON patch (RFC 6902) as kustomize applies it, with the differences of its library
/// (`evanphx/json-patch` v4): `replace` adds what is not there, and indices may count from the end.
struct JSONPatch: Sendable {
  private struct Operation: Sendable {
    let name: String
    let path: String
    let from: String
    let value: Value
    let place: Location
  }

  private let operations: [Operation]
  var isEmpty: Bool { operations.isEmpty }
  var changesOnlyMetadata: Bool {
    operations.allSatisfy { $0.path.holds("/metadata/") && $0.from.isEmpty }
  }

  /// Longer paths are refused.
  private static let longestPath = 100

  init(_ list: Value) throws(BuildError) {
    var operations: [Operation] = []
    for item in list.items {
      guard item.isMapping else {
        throw BuildError("has a JSON patch whose items are not operations", at: item.place)
      }
      operations.append(
        Operation(
          name: item["op"]?.text ?? "", path: item["path"]?.text ?? "",
          from: item["from"]?.text ?? "",
          value: item["value"] ?? Value(.null(isWritten: true), at: item.place), place: item.place))
    }
    self.operations = operations
  }

  func apply(to object: Value) throws(BuildError) -> Value {
    var object = object.throughJSON
    for operation in operations {
      switch operation.name {
      case "add": try Self.add(operation.value, operation.path, &object, operation)
      case "replace":
        try Self.reach(operation.path, &object, operation) { (parent, key) throws(BuildError) in
          if case .list(var items) = parent.content {
            items[try Self.index(key, items.count, operation)] = operation.value
            parent.content = .list(items)
          } else {
            parent.set(key, operation.value)
          }
        }
      case "remove": _ = try Self.take(operation.path, &object, operation)
      case "move":
        let value = try Self.take(operation.from, &object, operation)
        try Self.add(value, operation.path, &object, operation)
      case "copy":
        let value = try Self.get(operation.from, &object, operation)
        let none = Value(.null(isWritten: true), at: operation.place)
        try Self.add(value ?? none, operation.path, &object, operation)
      case "test":
        let value = try Self.get(operation.path, &object, operation)
        guard Self.json(value) == Self.json(operation.value) else {
          throw BuildError(
            "has a JSON patch whose test of \(operation.path) fails", at: operation.place)
        }
      default:
        throw BuildError(
          "has a JSON patch with the unknown operation '\(operation.name)'", at: operation.place)
      }
    }
    return object
  }

  private static func json(_ value: Value?) -> [UInt8] {
    var bytes: [UInt8] = []
    if let value {
      JSONText.append(value.throughJSON, to: &bytes)
    } else {
      bytes += Array("null".utf8)
    }
    return bytes
  }

  private static func get(
    _ path: String, _ object: inout Value, _ operation: Operation
  ) throws(BuildError) -> Value? {
    try reach(path, &object, operation) { (parent, key) throws(BuildError) in
      guard case .list(let items) = parent.content else { return parent[key] }
      return items[try index(key, items.count, operation)]
    }
  }

  private static func take(
    _ path: String, _ object: inout Value, _ operation: Operation
  ) throws(BuildError) -> Value {
    try reach(path, &object, operation) { (parent, key) throws(BuildError) in
      if case .list(var items) = parent.content {
        let value = items.remove(at: try index(key, items.count, operation))
        parent.content = .list(items)
        return value
      }
      guard let value = parent[key] else {
        throw BuildError(
          "has a JSON patch that removes \(path), which does not exist", at: operation.place)
      }
      parent.remove(key)
      return value
    }
  }

  private static func add(
    _ value: Value, _ path: String, _ object: inout Value, _ operation: Operation
  ) throws(BuildError) {
    try reach(path, &object, operation) { (parent, key) throws(BuildError) in
      guard case .list(var items) = parent.content else { return parent.set(key, value) }
      items.insert(value, at: key == "-" ? items.count : try index(key, items.count + 1, operation))
      parent.content = .list(items)
    }
  }

  private static func index(
    _ key: String, _ count: Int, _ operation: Operation
  ) throws(BuildError) -> Int {
    guard let number = Int(key), number < count, number >= -count else {
      throw BuildError(
        "has a JSON patch with the index \(key) in \(operation.path), which is out of range",
        at: operation.place)
    }
    return number < 0 ? number + count : number
  }

  /// Calls `change` with the mapping or list that the last part of a path is in.
  private static func reach<Result>(
    _ path: String, _ object: inout Value, _ operation: Operation,
    _ change: (inout Value, String) throws(BuildError) -> Result
  ) throws(BuildError) -> Result {
    // What stands before the first slash is dropped.
    let parts = path.pieces("/", keepingEmpty: true).dropFirst().map {
      String($0).replacing("~1", with: "/").replacing("~0", with: "~")
    }
    guard let last = parts.last, parts.count <= longestPath else { throw missing(path, operation) }
    return try descend(parts.dropLast(), &object, path, operation) { (parent) throws(BuildError) in
      try change(&parent, last)
    }
  }

  private static func missing(_ path: String, _ operation: Operation) -> BuildError {
    // As in `/metadata/annotations/cert-manager.io/issuer`.
    let parts = path.pieces("/").suffix(3)
    let hasSlash =
      parts.count == 3 && ["annotations", "labels", "matchLabels"].contains(parts.first)
    let fault =
      hasSlash ? "but a slash in a key must be written as ~1" : "whose parent does not exist"
    return BuildError("has a JSON patch for \(path), \(fault)", at: operation.place)
  }

  private static func descend<Result>(
    _ parts: ArraySlice<String>, _ value: inout Value, _ path: String, _ operation: Operation,
    _ change: (inout Value) throws(BuildError) -> Result
  ) throws(BuildError) -> Result {
    guard let part = parts.first else {
      switch value.content {
      case .mapping, .list: return try change(&value)
      default: throw missing(path, operation)
      }
    }
    if case .list(var items) = value.content {
      let index = try index(part, items.count, operation)
      value.content = .null(isWritten: true)
      defer { value.content = .list(items) }
      return try descend(parts.dropFirst(), &items[index], path, operation, change)
    }
    return try value.change(part) { (child: inout Value?) throws(BuildError) in
      guard var known = child else { throw missing(path, operation) }
      child = nil
      defer { child = known }
      return try descend(parts.dropFirst(), &known, path, operation, change)
    }
  }
}

extension Value {
  /// The same after it was written as JSON and read again: numbers are those of 64-bit floats.
  var throughJSON: Value {
    var value = self
    switch content {
    case .null: value.content = .null(isWritten: true)
    case .scalar(let scalar):
      switch scalar.meaning {
      case .null: value.content = .null(isWritten: true)
      case .bool(let flag):
        value.content = .scalar(Scalar(text: flag ? "true" : "false", form: .plain))
      case .integer(let number): value.content = .scalar(.number(Double(number)))
      case .unsigned(let number): value.content = .scalar(.number(Double(number)))
      case .float(let number): value.content = .scalar(.number(number))
      case .time(let text): value.content = .scalar(Scalar(text: text, form: .text))
      case .string:
        // Written with quotes only where it looks like something else.
        let isClear = Scalar(text: scalar.text, form: .plain).meaning == .string
        value.content = .scalar(Scalar(text: scalar.text, form: isClear ? .text : .quoted))
      }
    case .mapping(var fields):
      for index in fields.indices { fields[index].value = fields[index].value.throughJSON }
      value.content = .mapping(fields)
    case .list(let items): value.content = .list(items.map(\.throughJSON))
    }
    return value
  }
}

extension Scalar {
  fileprivate static func number(_ value: Double) -> Scalar {
    Scalar(text: jsonText(value), form: .plain)
  }
}
