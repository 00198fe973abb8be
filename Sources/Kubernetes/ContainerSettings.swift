import Text
public import YAML

extension Container {
  /// Whether it runs `celery worker` or `celery beat`, which take their work from a queue.
  public var isCeleryWorker: Bool {
    let words = arguments.flatMap { ($0.text ?? "").pieces(where: \.isWhitespace) }
    return words.contains("celery") && (words.contains("worker") || words.contains("beat"))
      && !words.contains { $0.hasSuffix("&") && $0 != "&&" }
  }

  /// Whether such a worker is its command, so that it listens on no port.
  public var onlyRunsCelery: Bool { arguments.first?.text == "celery" && isCeleryWorker }

  /// A value in `command`, `args` or `env`.
  public struct Setting: Sendable {
    /// The variable, or the flag without its dashes; empty for other arguments.
    public let name: Substring
    public let value: Substring
    public let node: Node

    public init(name: Substring, value: Substring, node: Node) {
      (self.name, self.value, self.node) = (name, value, node)
    }
  }

  /// Its arguments, and after the script of `sh -c` the words of the command in which that ends.
  public var words: [(text: String, node: Node)] {
    let all = arguments.compactMap { node in node.text.map { (text: $0, node: node) } }
    guard let script = shellScript else { return all }
    return all + Self.lastCommand(of: script.text ?? "").map { (String($0), script) }
  }

  /// The words of the only command that it runs, without `sh -c` and `exec` before them. A script that
  /// does more stays as it is written.
  public var plainCommand: [Substring] {
    let written: [Substring] = arguments.map { Substring($0.text ?? "") }
    guard let script = shellScript?.text, script.utf8.count < 4096 else { return written }
    let lines = script.replacing("\\\n", with: " ").pieces(atAnyOf: "\n;&|").filter {
      !$0.hasPrefix("set -")
    }
    guard lines.count == 1 else { return written }
    let words: [Substring] = lines[0].pieces(" ")
    let command = words.drop(while: { $0 == "exec" }).prefix(while: { !$0.hasPrefix("#") })
    return command.isEmpty ? written : Array(command)
  }

  /// `plainCommand`, with the argument in which each word is written.
  public var plainWords: [(text: String, node: Node)] {
    let script = shellScript
    return plainCommand.enumerated().map { (String($0.element), script ?? arguments[$0.offset]) }
  }

  /// The script of `sh -c`.
  private var shellScript: Node? {
    guard let call = ShellCall(arguments[...]), call.parameters.isEmpty else { return nil }
    return call.script
  }

  /// Empty if the script may skip it, copy its files or run something beside it, or if only a shell can
  /// tell its words.
  private static func lastCommand(of script: String) -> [Substring] {
    guard script.utf8.count < 4096, script.holds(" -") else { return [] }
    let text = script.replacing("\\\n", with: " ").replacing("&&", with: ";")
    // nginx and services go to the background by themselves.
    guard !["&", "nginx", "service ", "if ", "cp "].contains(where: text.holds),
      let line = text.pieces("\n").last,
      !line.utf8.contains(where: "#|`'\"".utf8.contains)
    else { return [] }
    return line.pieces(";").last?.pieces(" ") ?? []
  }

  /// Its arguments, then the variables whose values are written in it.
  public var settings: [Setting] {
    knownSettings.value {
      var found: [Setting] = []
      var flag: Substring = ""
      for (text, node) in words {
        let isFlag = text.utf8.first == UInt8(ascii: "-")
        let parts = isFlag ? text.drop { $0 == "-" }.pieces("=", atMost: 2) : [flag, text[...]]
        flag = parts.count == 1 ? parts[0] : ""
        if parts.count == 2 { found.append(Setting(name: parts[0], value: parts[1], node: node)) }
      }
      for item in environment {
        guard let node = item["value"], let text = node.text, let name = item["name"]?.text else {
          continue
        }
        found.append(Setting(name: name[...], value: text[...], node: node))
      }
      return found
    }
  }
}

extension Container {
  /// Whether its command is known to run until it is stopped.
  public var runsForever: Bool {
    var words = arguments.compactMap(\.text).flatMap { $0.pieces(atAnyOf: " \n") }[...]
    if words.dropFirst().first == "-c" { words = words.dropFirst(2).drop { $0 == "exec" } }
    let isEndless =
      switch words.first?.lastPiece("/") {
      case "tail": words.contains { $0 == "-f" || $0 == "-F" }
      case "sleep": words.last == "infinity"
      default:
        node["command"].given == nil
          && words.first.map { $0.hasPrefix("-") || $0.holds(":") } != false
          && ["cloud-sql-proxy", "envoy", "fluent-bit", "oauth2-proxy"].contains(
            image?.baseName)
          && !words.contains {
            ["validate", "--dry-run", "--version", "wait"].contains(
              $0.lastPiece("="))
          }
      }
    return isEndless
      && !words.contains(where: { $0.holds("|") || $0.holds("&") || $0.holds("--pid") })
  }
}
