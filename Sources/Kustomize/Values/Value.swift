public import Text

/// A value of a manifest that can be changed, with the place where it was written.
///
/// Copies share all that nobody changes, so a base costs an overlay only what it patches.
public struct Value: Sendable {
  public enum Content: Sendable {
    /// `isWritten` is false where nothing stands behind the colon.
    case null(isWritten: Bool)
    case scalar(Scalar)
    case mapping([Field])
    case list([Value])
  }

  public var content: Content
  /// Where it was written: in a base, a component, a patch or a kustomization.
  public var place: Location

  init(_ content: Content, at place: Location) {
    self.content = content
    self.place = place
  }

  /// A text that no reader takes for anything else.
  init(text: String, at place: Location) {
    self.init(.scalar(Scalar(text: text, form: .text)), at: place)
  }
}

/// The text of a scalar, and what makes of it a number, a truth value or a string.
public struct Scalar: Sendable, Equatable {
  public enum Form: Sendable {
    /// What the text looks like.
    case plain
    /// A string without quotes.
    case text
    /// A string in quotes or a block. What is written over it becomes a string too.
    case quoted
  }

  public var text: String
  public var form: Form
  /// Labels and annotations that one entry of a kustomization creates in an object are one value to
  /// kustomize: who changes one changes all. Zero for none.
  var link: UInt32 = 0

  public static func == (one: Scalar, other: Scalar) -> Bool {
    one.text == other.text && one.form == other.form
  }
}

/// An entry of a mapping.
public struct Field: Sendable {
  public var key: String
  public var keyPlace: Location
  public var value: Value

  init(_ key: String, _ value: Value) {
    self.key = key
    keyPlace = value.place
    self.value = value
  }

  init(_ key: String, at keyPlace: Location, _ value: Value) {
    self.key = key
    self.keyPlace = keyPlace
    self.value = value
  }
}

extension Value {
  var isNull: Bool { if case .null = content { true } else { false } }

  var isMapping: Bool { if case .mapping = content { true } else { false } }

  /// The entries of a mapping; empty for anything else.
  var fields: [Field] { if case .mapping(let fields) = content { fields } else { [] } }

  /// The items of a list; empty for anything else.
  var items: [Value] { if case .list(let items) = content { items } else { [] } }

  /// The text of a scalar; nil for anything else.
  var text: String? { if case .scalar(let scalar) = content { scalar.text } else { nil } }

  /// Null, an empty mapping or an empty list.
  var isEmpty: Bool {
    switch content {
    case .null: true
    case .scalar: false
    case .mapping(let fields): fields.isEmpty
    case .list(let items): items.isEmpty
    }
  }

  /// The value under a key; nil when there is none, or this is no mapping.
  subscript(key: String) -> Value? {
    guard case .mapping(let fields) = content else { return nil }
    return fields.first { $0.key == key }?.value
  }

  /// Changes the value under a key in place, which is nil while there is none; nil removes it.
  /// Does nothing to what is no mapping.
  mutating func change<Result, Failure: Error>(
    _ key: String, _ body: (inout Value?) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    var (value, index) = take(key)
    // A change that fails adds no field.
    var isKept = index != nil
    defer { if isKept { putBack(value, under: key, at: index) } }
    let result = try body(&value)
    isKept = true
    return result
  }

  /// Moves a value out of the mapping, so that it has one owner and is not copied when it changes.
  @inline(never) private mutating func take(_ key: String) -> (Value?, index: Int?) {
    guard case .mapping(var fields) = content,
      let index = fields.firstIndex(where: { $0.key == key })
    else { return (nil, nil) }
    content = .null(isWritten: true)
    let value = fields[index].value
    fields[index].value = Value(.null(isWritten: true), at: fields[index].keyPlace)
    content = .mapping(fields)
    return (value, index)
  }

  @inline(never) private mutating func putBack(_ value: Value?, under key: String, at index: Int?) {
    guard case .mapping(var fields) = content else { return }
    content = .null(isWritten: true)
    if let index {
      if let value { fields[index].value = value } else { fields.remove(at: index) }
    } else if let value {
      fields.append(Field(key, value))
    }
    content = .mapping(fields)
  }

  /// Sets the value under a key of a mapping.
  mutating func set(_ key: String, _ value: Value) {
    change(key) { $0 = value }
  }

  mutating func remove(_ key: String) {
    change(key) { $0 = nil }
  }

  /// Writes a string over a scalar, or in the place of anything else.
  mutating func overwrite(text: String, at place: Location) {
    var scalar = Scalar(text: text, form: .text)
    if case .scalar(let old) = content {
      if old.form == .quoted { scalar.form = .quoted }
      scalar.link = old.link
    }
    self = Value(.scalar(scalar), at: place)
  }
}
