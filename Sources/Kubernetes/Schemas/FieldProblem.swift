public import Text

/// A field that the schema of its kind does not allow.
public struct FieldProblem: Sendable {
  public enum Kind: Sendable, Equatable {
    /// No such field exists here; `place` is where it may belong.
    case unknown(place: FieldPlace?)
    /// The first minor version that has it: `33` for Kubernetes 1.33.
    case since(Int)
    /// The last minor version that has it.
    case until(Int)
    /// The expected type and the type of the value, both with an article.
    case wrongType(due: String, is: String)
    /// A number or boolean where a string is expected.
    case unquoted
    case outOfRange(due: String)
    case noQuantity
    case missing
    /// The definition of a custom resource does not allow the value; nil for one that is not printed.
    case invalid(value: String?, ValueViolation)
  }

  public let kind: Kind
  /// The name of the field.
  public let name: String
  /// The path of the object with the field, `spec.template.spec.containers[0]`; empty at the top.
  public let path: String
  /// The type that has or should have the field, such as `core.v1.Container`.
  public let type: String
  public let location: Location

  public init(kind: Kind, name: String, path: String, type: String, location: Location) {
    self.kind = kind
    self.name = name
    self.path = path
    self.type = type
    self.location = location
  }
}

/// Where a misplaced or misspelled field belongs.
public enum FieldPlace: Sendable, Equatable {
  /// Here, under this name.
  case named(String)
  /// So many levels up, in the object under the key.
  case above(levels: Int, key: String)
  /// It repeats the key that it stands under, or only wraps fields that belong beside it.
  case repeated
  /// In the field before it, which has this name.
  case outdented(String)
  /// Deeper, in the object under these keys.
  case below(String)
  /// Elsewhere in the kind, under these keys.
  case elsewhere(String)

  /// Names from other kinds and older versions, with the field that means the same.
  public static let otherNames = [
    "storageClass": "storageClassName", "reclaimPolicy": "persistentVolumeReclaimPolicy",
    "backend": "defaultBackend", "matchExpressions": "matchLabelExpressions",
    "assuredConcurrencyShares": "nominalConcurrencyShares",
  ]
}

extension FieldProblem {
  /// A slip can turn a password into a key, as in `{name: TOKEN, value:hunter2}` and `{password: a,b}`.
  private var printableName: String {
    switch kind {
    case .unknown(.named), .unknown(.above), .unknown(.below), .unknown(.elsewhere):
      if !name.contains(where: ":=".contains) { return name }
    default: break
    }
    if let end = name.firstIndex(where: ":=".contains), name[..<end].allSatisfy({ !$0.isNumber }) {
      return name[...end] + "***"
    }
    let next = location.file.bytes.dropFirst(max(0, location.offset + location.length)).first {
      $0 > 0x20
    }
    let isRandom =
      name.utf8.count >= 12 && name.pieces(where: { !$0.isNumber }).count > 2 && !name.holds(".")
    return isRandom || name.contains(where: ":=".contains) || next.map(",}".utf8.contains) == true
      ? "***" : name
  }

  /// The path with the name, or with `***` for what may be a secret.
  public var printableField: String {
    let name = isUnknown ? printableName : name
    return path.isEmpty ? name : name.isEmpty ? path : "\(path).\(name)"
  }

  /// The problem as a predicate, without the name of the object.
  public var message: String {
    let whole = printableField
    switch kind {
    // The API server generates the selector of each Job, and refuses one in the template.
    case .unknown(.below("jobTemplate.spec")) where name == "selector":
      return "has the unknown field \(whole) (a CronJob needs none: remove it)"
    case .unknown(let place):
      return "has the unknown field \(whole)\(place.map { " (\($0.words(in: path)))" } ?? "")"
    case .since(let minor):
      return "uses \(whole), which exists only since Kubernetes 1.\(minor)"
    case .until(let minor):
      return "uses \(whole), which was removed in Kubernetes 1.\(minor + 1)"
    case .wrongType(let due, let found): return "has \(found) in \(whole), which must be \(due)"
    case .unquoted:
      return "has an unquoted number or boolean in \(whole), which must be a string"
    case .outOfRange(let due): return "has a number in \(whole) that does not fit in a \(due)"
    case .noQuantity: return "has an invalid quantity in \(whole)"
    case .missing: return "does not have the required field \(whole)"
    case .invalid(let value, let violation):
      return "sets \(whole)\(value.map { " to \($0)" } ?? ""), but it \(violation.reason)"
    }
  }
}

extension FieldPlace {
  /// Where the field belongs, as seen from the object at `path`.
  fileprivate func words(in path: String) -> String {
    switch self {
    case .named(let name): return "did you mean \(name)?"
    case .repeated where path.isEmpty: return "move its fields to the top level"
    case .repeated:
      return
        "it is nested in a field of the same name: keep only the outer one, with the values that you want"
    case .outdented(let key): return "indent it under \(key)"
    case .above(_, ""): return "it belongs at the top level"
    case .above(let levels, let key):
      let keys = path.pieces(".")
      let end = keys.dropLast(levels).lastIndex { $0 == key }
      return "it belongs in \(end.map { keys[...$0].joined(separator: ".") } ?? key)"
    case .below(let keys): return "it belongs in \(path.isEmpty ? keys : "\(path).\(keys)")"
    case .elsewhere(let keys): return "it may belong in \(keys)"
    }
  }
}

extension FieldProblem {
  /// Whether no such field exists here.
  public var isUnknown: Bool {
    if case .unknown = kind { true } else { false }
  }

  /// Why the value is not allowed, although it has the right type.
  public var violation: ValueViolation? {
    if case .invalid(_, let violation) = kind { violation } else { nil }
  }

  /// Whether another release may well have the field: it is not misspelt, and does not belong one
  /// level up or down.
  public var mayBeOfOtherRelease: Bool {
    switch kind {
    case .unknown(.named), .unknown(.repeated), .unknown(.outdented): false
    case .unknown(.above(let levels, _)): levels > 1
    case .unknown(.below(let keys)): keys.holds(".")
    case .unknown: true
    default: false
    }
  }
}
