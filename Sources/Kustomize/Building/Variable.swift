import Text

/// An entry of `vars`: a name for a field of an object, written as `$(NAME)` elsewhere.
struct Variable: Sendable {
  let name: String
  let path: String
  let place: Location
}

extension Layer {
  /// Notes which object a variable takes its value from.
  mutating func declare(_ entry: Fields) throws(BuildError) {
    let name = entry.word("name")
    let object = entry.fields("objref")
    var type = TypeName(
      apiVersion: object?.word("apiVersion") ?? "", kind: object?.word("kind") ?? "")
    if object?.text("apiVersion") == nil {
      type.group = object?.word("group") ?? ""
      type.version = object?.word("version") ?? ""
    }
    let wanted = Identity(
      type: type, name: object?.word("name") ?? "", namespace: object?.word("namespace") ?? "")
    let isExact = !wanted.namespace.isEmpty || type.isClusterScoped
    let found = yield.resources.indices.filter { index in
      yield.resources[index].identities.contains {
        $0.name == wanted.name && $0.type == wanted.type && (!isExact || $0.place == wanted.place)
      }
    }
    if found.count > 1 {
      throw BuildError("has several objects for the variable \(name)", at: entry.place)
    }
    if let index = found.first { yield.resources[index].variables.append(name) }
    let path = entry.fields("fieldref")?.text("fieldpath")?.text ?? "metadata.name"
    try yield.add(Variable(name: name, path: path, place: entry.place))
  }
}

/// Writes the values of variables in the place of `$(NAME)`.
struct Substitution {
  private var values: [String: Value] = [:]

  /// The variables of fields that their objects lack, whose names stay as they are.
  private(set) var mistakes: [BuildError] = []

  /// The values in the finished objects.
  init(_ variables: [Variable], _ resources: [Resource], hasGaps: Bool, hidesSecrets: Bool)
    throws(BuildError)
  {
    for variable in variables {
      guard let resource = resources.first(where: { $0.variables.contains(variable.name) }) else {
        if hasGaps { continue }
        throw BuildError("has the variable \(variable.name) of no object", at: variable.place)
      }
      // `ports[0]` is `ports.0` here.
      let path = TextParts.split(variable.path, "[").joined(separator: ".")
      let parts = FieldPath.split(TextParts.split(path, "]").joined())
      let object: Value = hidesSecrets ? resource.object.withoutSecrets : resource.object
      guard let value = object.look(up: parts[...]) else {
        mistakes.append(
          BuildError(
            "has the variable \(variable.name) of \(variable.path), which is not in \(resource.identity.title)",
            at: variable.place, field: variable.path))
        continue
      }
      values[variable.name] = value
    }
  }

  var isEmpty: Bool { values.isEmpty }

  func apply(to object: inout Value, _ fields: [FieldSpec], _ type: TypeName) throws(BuildError) {
    for field in fields where type.isSelected(by: field.type) {
      try object.visit(field.path[...], at: object.place) { (value) throws(BuildError) in
        switch value.content {
        case .null: break
        case .scalar: expand(&value)
        case .list(var items):
          for index in items.indices { expand(&items[index]) }
          value.content = .list(items)
        case .mapping(var fields):
          for index in fields.indices { expand(&fields[index].value) }
          value.content = .mapping(fields)
        }
      }
    }
  }

  private func expand(_ value: inout Value) {
    guard case .scalar(let scalar) = value.content, scalar.meaning == .string,
      scalar.text.utf8.contains(UInt8(ascii: "$"))
    else { return }
    let bytes = Array(scalar.text.utf8)
    var out: [UInt8] = []
    var index = 0
    while index < bytes.count {
      guard bytes[index] == UInt8(ascii: "$"), index + 1 < bytes.count else {
        out.append(bytes[index])
        index += 1
        continue
      }
      if bytes[index + 1] == UInt8(ascii: "$") {
        out.append(UInt8(ascii: "$"))
        index += 2
        continue
      }
      guard bytes[index + 1] == UInt8(ascii: "("),
        let end = bytes[index...].firstIndex(of: UInt8(ascii: ")"))
      else {
        out += bytes[index...index + 1]
        index += 2
        continue
      }
      let name = String(decoding: bytes[index + 2..<end], as: UTF8.self)
      if let known = values[name], case .scalar(let text) = known.content {
        // Alone in its field it keeps its type.
        if index == 0, end == bytes.count - 1 {
          value = known
          return
        }
        out += Array(text.text.utf8)
      } else {
        out += bytes[index...end]
      }
      index = end + 1
    }
    value.content = .scalar(
      Scalar(text: String(decoding: out, as: UTF8.self), form: .text))
  }
}
