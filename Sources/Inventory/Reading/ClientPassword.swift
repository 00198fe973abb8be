import Text
import YAML

/// The programs that take a password in an option whose name does not say so.
enum ClientPassword: String {
  case mysql, curl
  case redis = "redis-cli"

  private static let programs: [String: ClientPassword] = [
    "mysql": .mysql, "mysqladmin": .mysql, "mysqldump": .mysql, "mysqlcheck": .mysql,
    "mysqlimport": .mysql, "mysqlshow": .mysql, "mysqlpump": .mysql, "mysqlbinlog": .mysql,
    "mysqlsh": .mysql, "mariadb": .mysql, "mariadb-admin": .mysql, "mariadb-dump": .mysql,
    "mariadb-check": .mysql, "mariadb-import": .mysql, "mariadb-show": .mysql, "curl": .curl,
    "redis-cli": .redis, "valkey-cli": .redis, "keydb-cli": .redis,
  ]

  /// The program that gets the options which follow these words.
  init?(after words: ArraySlice<ArraySlice<UInt8>>) {
    for index in words.indices.reversed() {
      let word = String(decoding: words[index], as: UTF8.self)
      if word == "--" { return nil }
      // `find /backup/mysql` names a folder.
      let isProgram = !word.holds("/") || word.holds("bin/")
      guard isProgram, !word.holds(":"), let client = Self.programs[String(word.lastPiece("/"))]
      else {
        continue
      }
      // `-h mysql` names a host, `sh -c mysql` a program.
      let before = String(decoding: words[..<index].last ?? [], as: UTF8.self)
      let runs = before == "--" || before.hasSuffix("c") && before.utf8.count <= 5
      if before.hasPrefix("-"), !runs, !before.holds("="), before != "-" { continue }
      self = client
      return
    }
    return nil
  }

  var nameOfPassword: String { "\(rawValue) password" }

  /// Whether the text begins as one of the options does.
  static func mayBegin(_ text: ArraySlice<UInt8>) -> Bool {
    guard text.first == UInt8(ascii: "-"), let letter = text.dropFirst().first else { return false }
    return "pua".utf8.contains(letter) || text.starts(with: "--user".utf8)
  }

  /// Whether the value of the option is the next word.
  func takesNextWord(_ option: ArraySlice<UInt8>) -> Bool {
    switch self {
    case .mysql: false
    case .curl: option.elementsEqual("-u".utf8) || option.elementsEqual("--user".utf8)
    case .redis: option.elementsEqual("-a".utf8)
    }
  }

  /// Whether the value follows the letter of the option without a blank.
  func isJoined(_ option: ArraySlice<UInt8>) -> Bool {
    switch self {
    case .mysql: option.starts(with: "-p".utf8)
    case .curl: option.starts(with: "-u".utf8)
    case .redis: false
    }
  }

  /// The password in the value of the option.
  func password(in value: ArraySlice<UInt8>) -> NamedValue? {
    var password = value
    if self == .curl { password = value.drop { $0 != UInt8(ascii: ":") }.dropFirst() }
    // `-p3306` is meant as a port.
    if password.first == UInt8(ascii: "-") || password.starts(with: "3306".utf8) { return nil }
    // `date -u +%H:%M`, `"-p"+password`, and `-path` of another program.
    let others = ["+", "ath", "ort", "rint", "rune", "erm", "rotocol", "revious"]
    if others.contains(where: { value.starts(with: $0.utf8) }) { return nil }
    guard NamedValues.isLiteral(password) else { return nil }
    return NamedValue(name: nameOfPassword, value: password.startIndex..<password.endIndex)
  }

  /// The passwords in a list of arguments, each with the argument that holds it.
  static func found(in arguments: [Node]) -> [(argument: Node, password: NamedValue)] {
    func word(_ node: Node) -> ArraySlice<UInt8> {
      node.location.file.bytes[Redaction.content(of: node.location)]
    }
    var found: [(argument: Node, password: NamedValue)] = []
    for index in arguments.indices.dropFirst() {
      let option = word(arguments[index])
      guard mayBegin(option) else { continue }
      let before: [ArraySlice<UInt8>] = arguments[..<index].suffix(40).map(word)
      guard let client = ClientPassword(after: before[...]) else { continue }
      if client.takesNextWord(option) {
        guard index + 1 < arguments.count, arguments[index + 1].text != nil,
          let password = client.password(in: word(arguments[index + 1]))
        else { continue }
        found.append((argument: arguments[index + 1], password: password))
      } else if client.isJoined(option), let password = client.password(in: option.dropFirst(2)) {
        found.append((argument: arguments[index], password: password))
      }
    }
    return found
  }
}
