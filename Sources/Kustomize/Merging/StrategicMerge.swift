import Text

/// Joins a merge patch with an object as kustomize does (`kyaml/yaml/merge2`), oddities included.
///
/// Every merge rebuilds all lists of the object that join, also those that the patch does not name:
/// elements with equal keys fall together then. What is lost so is kept in `losses`.
struct StrategicMerge {
  let schema: MergeSchema
  /// The elements that nobody wanted to drop.
  private(set) var losses: [Loss] = []

  /// An element of a list that a merge dropped.
  struct Loss: Sendable {
    let element: Value
    /// The name of the list, such as `ports`.
    let list: String
    /// Whether the patch named it, and not the object.
    let isOfPatch: Bool
  }

  init(schema: MergeSchema) { self.schema = schema }

  /// The object with the patch; nil where the patch deletes it.
  mutating func merge(_ patch: Value, into object: Value) throws(BuildError) -> Value? {
    let type = schema.type(
      ofAPIVersion: object["apiVersion"]?.text ?? "", kind: object["kind"]?.text ?? "")
    guard let merged = try walk(object, patch, .init(type: type), name: "") else { return nil }
    // `$patch: replace` does nothing to a whole object.
    if merged.isNew { return object }
    // A patch repeats the version only to name its object: findings about it belong to the base.
    var result = merged.value
    result.change("apiVersion") {
      if $0?.text == object["apiVersion"]?.text { $0 = object["apiVersion"] }
    }
    return result
  }

  /// A merged value, and whether it took the place of the old one instead of changing it.
  struct Merged {
    var value: Value
    var isNew = false
  }

  /// Nil where nothing is left. `old` or `patch` is nil where the object or the patch has nothing.
  ///
  /// What only the patch has is merged with itself: `isSame` says that both are one value.
  mutating func walk(
    _ old: Value?, _ patch: Value?, _ rule: MergeSchema.Rule?, name: String, isSame: Bool = false
  ) throws(BuildError) -> Merged? {
    switch (Shape(old), Shape(patch)) {
    case (nil, nil):
      // A null that is written stays; one that is not goes.
      guard let old, patch == nil, case .null(true) = old.content else { return nil }
      return Merged(value: old)
    case (.mapping, .mapping), (.mapping, nil), (nil, .mapping):
      return try walkMapping(old, patch, rule, isSame: isSame)
    case (.list, .list), (.list, nil), (nil, .list):
      return try walkList(old, patch, rule, name: name, isSame: isSame)
    case (.scalar, .scalar), (.scalar, nil), (nil, .scalar):
      return walkScalar(old, patch)
    default:
      throw BuildError(
        "has \(name.isEmpty ? "a value" : name) of a different type from the object it patches",
        at: (patch ?? old)?.place ?? Location(file: SourceFile(path: "", bytes: []), offset: 0))
    }
  }

  private enum Shape {
    case mapping, list, scalar

    init?(_ value: Value?) {
      switch value?.content {
      case nil, .null: return nil
      case .mapping: self = .mapping
      case .list: self = .list
      case .scalar: self = .scalar
      }
    }
  }

  private func walkScalar(_ old: Value?, _ patch: Value?) -> Merged? {
    guard var patch else { return old.map { Merged(value: $0) } }
    guard case .scalar(var scalar) = patch.content else { return nil }
    if case .scalar(let old) = old?.content {
      if old.form == .quoted { scalar.form = .quoted }
      scalar.link = old.link
    }
    patch.content = .scalar(scalar)
    return Merged(value: patch, isNew: true)
  }

  private mutating func walkMapping(
    _ old: Value?, _ patch: Value?, _ rule: MergeSchema.Rule?, isSame: Bool
  ) throws(BuildError) -> Merged? {
    var patch = patch
    var result: Value
    var isNew = false
    var isSame = isSame
    if let old, !old.isNull {
      if patch?.isNull == true { return nil }
      let directive = try patch?.takeDirective() ?? .merge
      switch directive {
      case .delete: return nil
      case .replace:
        guard let patch else { return nil }
        result = patch
        isNew = true
      case .merge: result = isSame ? patch ?? old : old
      }
    } else {
      guard var added = patch else { return nil }
      if try added.takeDirective() == .delete { return nil }
      patch = added
      result = added
      isNew = true
    }
    isSame = isSame || isNew
    guard case .mapping(let fields) = result.content else { return Merged(value: result) }
    if !isNew, patch == nil, rule?.type == nil, !fields.contains(where: { !$0.value.isText }) {
      return Merged(value: result)
    }
    var merged: [Field] = []
    merged.reserveCapacity(fields.count)
    for var field in fields {
      let value = try walk(
        field.value, patch?[field.key], schema.rule(field.key, in: rule?.type), name: field.key,
        isSame: isSame)
      guard let value, !(isSame && value.value.isNull) else { continue }
      field.value = value.value
      merged.append(field)
    }
    if !isSame, let patch {
      let known = Set(fields.map(\.key))
      for var field in patch.fields where !known.contains(field.key) {
        let value = try walk(
          nil, field.value, schema.rule(field.key, in: rule?.type), name: field.key)
        guard let value else { continue }
        field.value = value.value
        merged.append(field)
      }
    }
    result.content = .mapping(merged)
    return Merged(value: result, isNew: isNew)
  }

  mutating func note(_ loss: Loss) { losses.append(loss) }
}

/// What `$patch` asks for.
enum MergeDirective: String { case merge, replace, delete }

extension Value {
  fileprivate var isText: Bool { if case .scalar = content { true } else { false } }

  /// Removes a directive from a patch and returns it.
  mutating func takeDirective() throws(BuildError) -> MergeDirective {
    guard let directive = self["$patch"] else { return .merge }
    guard let known = MergeDirective(rawValue: directive.text ?? "") else {
      throw BuildError(
        "has the unknown directive $patch: \(directive.text ?? "null")", at: directive.place)
    }
    remove("$patch")
    return known
  }
}
