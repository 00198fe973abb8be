public import Text

/// An expression of HCL, the language of Terraform, or the value that it has.
///
/// A value is an expression that `Scope` has reduced as far as the files allow. Each of its parts keeps
/// the place where it was written. github.com/hashicorp/hcl, `hclsyntax/spec.md`.
public final class Expression: Sendable {
  public enum Kind: Sendable {
    /// What only Terraform can tell, such as an attribute of a resource.
    case unknown
    case null
    case string
    /// A number, `true` or `false`.
    case word
    /// A string in `parts`. In a value, each is a `string` or `unknown`.
    case template
    case list
    /// Its `parts` are keys and values in turn.
    case map
    /// The result of `toset`. Its `parts` have each element twice, as its key and its value.
    case set
    /// The result of `yamlencode` or `jsonencode` for its one part.
    case encoded
    /// The result of `file`, or a template that is not evaluated; its place is the start of that file.
    case file

    // No value is of the following kinds.

    case name
    /// Its first part, followed by the keys of attributes and elements.
    case traversal
    /// A function or an operator, which `text` names; `?` is the conditional.
    case call
    /// `for`. Its parts are the names of the key and the value, the collection, the condition, and then
    /// the element of a list or the key and value of a map.
    case loop
  }

  public let kind: Kind
  /// That of a `string`, a `word`, a `name` or a `call`.
  public let text: String
  public let parts: [Expression]
  /// Of a string, without its quotes.
  public let place: Location
  /// How deep its parts are nested; 1 without parts.
  let height: Int

  @inline(never)
  public init(_ kind: Kind, _ text: String = "", _ parts: [Expression] = [], at place: Location) {
    (self.kind, self.text, self.parts, self.place) = (kind, text, parts, place)
    var highest = 0
    for part in parts { highest = max(highest, part.height) }
    height = highest + 1
  }

  /// The text of a string, a number or a boolean; nil unless all of it is known.
  public var string: String? {
    if kind == .string || kind == .word { return text }
    guard kind == .template else { return nil }
    var whole = ""
    for part in parts {
      guard part.kind == .string else { return nil }
      whole += part.text
    }
    return whole
  }

  /// The value of a key of a map, or of an index of a list.
  public subscript(key: String) -> Expression? {
    if kind == .list { return Int(key).flatMap { parts.indices.contains($0) ? parts[$0] : nil } }
    guard kind == .map else { return nil }
    var index = parts.count - 2
    while index >= 0, parts[index].text != key { index -= 2 }
    return index < 0 ? nil : parts[index + 1]
  }

  /// The keys and values of a map or set, or the indices and elements of a list; nil for other kinds.
  public var entries: [Entry]? {
    guard kind == .map || kind == .set || kind == .list else { return nil }
    var entries: [Entry] = []
    for index in parts.indices where kind == .list || index % 2 == 1 {
      let key = kind == .list ? Expression(.word, "\(index)", at: place) : parts[index - 1]
      entries.append(Entry(key: key, value: parts[index]))
    }
    return entries
  }

  public struct Entry: Sendable {
    public let key: Expression
    public let value: Expression
  }

  /// The expression and all that are written in it.
  public var descendants: [Expression] {
    var all = [self]
    var next = 0
    while next < all.count {
      all += all[next].parts
      next += 1
    }
    return all
  }

  /// What is written at its place.
  public var source: String {
    let bytes = place.file.bytes
    let range = (place.offset..<place.offset + place.length).clamped(to: bytes.indices)
    return String(decoding: bytes[range], as: UTF8.self)
  }
}
