import Kubernetes
import Text
import YAML

/// The `resourcesTemplate` of a ResourceSet: a Go template with `<<` and `>>` as delimiters.
///
/// Conditions on the inputs are decided, and their values are printed. Other actions stay as they are.
/// https://fluxoperator.dev/docs/crd/resourceset/
struct ResourceSetTemplate {
  private let place: Location
  private let start: Substring
  /// Each action without its delimiters, and the text that follows it.
  private var actions: [(code: Substring, after: Substring)] = []

  /// nil if an action is not closed.
  init?(_ node: Node?) {
    guard let node, let parts = node.string?.pieces(around: "<<"), let first = parts.first else {
      return nil
    }
    (place, start) = (node.location, first)
    for part in parts.dropFirst() {
      let halves = part.pieces(around: ">>")
      guard halves.count == 2 else { return nil }
      actions.append((halves[0], halves[1]))
    }
  }

  /// The objects for an input; none if a condition or a loop cannot be decided. An input that is not
  /// written in the ResourceSet is nil.
  func documents(for input: Node?) -> [Node] {
    guard let text = text(for: input) else { return [] }
    let stream = Stream(reading: SourceFile(path: place.path, bytes: text, enclosing: place))
    return stream.errors.isEmpty ? stream.documents : []
  }

  /// A text in `resources` with the values of an input in the place of its actions.
  static func filled(_ text: String, with input: Node?) -> String {
    let parts = text.pieces(around: "<<")
    var filled = String(parts.first ?? "")
    for part in parts.dropFirst() {
      let halves = part.pieces(around: ">>")
      if halves.count == 2, let value = value(of: halves[0].pieces(" "), input) {
        filled += value + halves[1]
      } else {
        filled += "<<" + part
      }
    }
    return filled
  }

  /// Of `inputs.a.b` and `inputs.a.b | quote`; nil for other actions, and for a value that is too long to be a
  /// name or a path.
  private static func value(of words: [Substring], _ input: Node?) -> String? {
    guard let name = words.first, name.hasPrefix("inputs."),
      words.count == 1 || words.dropFirst() == ["|", "quote"]
    else { return nil }
    var value = input
    for key in name.pieces(".").dropFirst() { value = value[String(key)] }
    guard let text = value?.text, text.utf8.count <= 253, !text.holds("\n") else { return nil }
    return text
  }

  private enum Branch { case taken, pending, passed }

  private func text(for input: Node?) -> [UInt8]? {
    var text = Array(start.utf8)
    // One for each open `if` or `range`. Inside a branch that is not taken, all are passed.
    var open: [Branch] = []
    for (code, after) in actions {
      let wasOn = open.last ?? .taken == .taken
      if wasOn, code.hasPrefix("- ") {
        while let last = text.last, last <= 0x20 { text.removeLast() }
      }
      var words: [Substring] = code.pieces(atAnyOf: " \t\n")
      if words.first == "-" { words.removeFirst() }
      if words.last == "-" { words.removeLast() }
      switch words.first {
      case "if", "range":
        guard wasOn else {
          open.append(.passed)
          break
        }
        // A loop stands for one item of a list, such as a dependency, but not for whole objects.
        let isLoop = words[0] == "range"
        if isLoop, !after.drop(while: \.isWhitespace).hasPrefix("- ") { return nil }
        guard let holds = Self.truth(of: isLoop ? words.suffix(1) : words.dropFirst(), input) else {
          return nil
        }
        open.append(holds ? .taken : .pending)
      case "else":
        guard let last = open.popLast() else { return nil }
        guard last == .pending else {
          open.append(.passed)
          break
        }
        guard let holds = words.count == 1 ? true : Self.truth(of: words.dropFirst(2), input) else {
          return nil
        }
        open.append(holds ? .taken : .pending)
      case "end": if open.popLast() == nil { return nil }
      case "with", "define", "block", "template", "break", "continue": return nil
      default:
        let printsNothing = words.dropFirst().first == ":=" || words.first?.hasPrefix("/*") == true
        if wasOn, !printsNothing {
          var value = Self.value(of: words, input)
          if words.last == "quote" { value = value.map { "'\($0.replacing("'", with: "''"))'" } }
          text += (value ?? "<< \(words.joined(separator: " ")) >>").utf8
        }
      }
      if open.last ?? .taken == .taken {
        text += (code.hasSuffix(" -") ? after.drop(while: \.isWhitespace) : after).utf8
      }
    }
    return open.isEmpty ? text : nil
  }

  /// Of `inputs.a.b`, `index inputs "a"`, `get inputs "a"` and `hasKey inputs "a"`, also after `not`; nil
  /// for other conditions.
  private static func truth(of condition: ArraySlice<Substring>, _ input: Node?) -> Bool? {
    var words: [Substring] = condition.flatMap { $0.pieces(atAnyOf: "()\"") }
    let isNegated = words.first == "not"
    if isNegated { words.removeFirst() }
    var path: [Substring]
    if words.count == 1, words[0].hasPrefix("inputs.") {
      path = words[0].pieces(".")
    } else if words.count == 3, ["index", "get", "hasKey"].contains(words[0]), words[1] == "inputs",
      condition.last?.hasPrefix("\"") == true
    {
      path = [words[1], words[2]]
    } else {
      return nil
    }
    path.removeFirst()
    // The operator adds these to each input.
    guard input != nil, path.first != "id", path.first != "provider" else { return nil }
    var value = input
    for key in path { value = value[String(key)] }
    if words[0] == "hasKey" { return (value != nil) != isNegated }
    if value?.text?.holds("${") == true { return nil }
    let isTrue: Bool =
      value.given != nil && value?.bool != false && value?.int != 0
      && !(value?.text?.isEmpty ?? (value.items.isEmpty && value.entries.isEmpty))
    return isTrue != isNegated
  }
}
