public import Text

/// A systemd unit or drop-in, with the command lines it starts.
public struct SystemdUnit: Sendable {
  /// `key=value` in a section, continuation lines joined.
  public struct Entry: Sendable {
    public let section: String
    public let key: String
    public let value: String
    /// The place of the value.
    public let location: Location
    /// The value with the places of its parts; line ends inside it stand for blanks.
    let parts: [SystemdLine]

    /// The first backslash that blanks follow. systemd ends the value there; `value` goes on, as its
    /// author meant it to.
    public var spacedBackslash: Location? { parts.lazy.compactMap(\.spacedBackslash).first }

    public var words: [Word] { SystemdWords.split(parts, isCommand: false) }

    public var hasOpenQuote: Bool { SystemdWords.hasOpenQuote(parts) }

    /// Whether it sets the start command or its variables.
    public var isOfCommand: Bool { ["ExecStart", "Environment", "EnvironmentFile"].contains(key) }
  }

  public private(set) var entries: [Entry]
  public let location: Location
  /// The first section header that does not end with `]`. systemd refuses such a unit, and ignores the
  /// rest of such a drop-in.
  public let invalidHeader: Location?

  /// nil when the file has no section of a unit, unless it is a drop-in that lacks one.
  public static func read(_ file: SourceFile) -> SystemdUnit? {
    let (entries, header) = SystemdReader.read(file)
    guard !entries.isEmpty,
      looksLike(file.bytes) || isDropIn(file.path) && entries.contains(where: { $0.isOfCommand })
    else { return nil }
    return SystemdUnit(entries: entries, location: file.location(), invalidHeader: header)
  }

  public static func isDropIn(_ path: String) -> Bool {
    path.hasSuffix(".conf") && path.holds(".service.d/")
  }

  /// Whether a line is the header of a section that units have.
  public static func looksLike(_ bytes: [UInt8]) -> Bool {
    let text = PlacedText(SourceFile(path: "", bytes: bytes))
    return text.lines.contains { line in
      guard !line.isEmpty, bytes[line.lowerBound] == UInt8(ascii: "[") else { return false }
      return text.words(in: line).first.map { Self.headers.contains($0.text) } ?? false
    }
  }

  private static let headers: Set<String> = [
    "[Unit]", "[Service]", "[Install]", "[Timer]", "[Mount]", "[Socket]", "[Slice]", "[Path]",
  ]

  /// The last value of a key; nil when it is not there.
  public func property(_ section: String, _ key: String) -> String? {
    entry(section, key)?.value
  }

  public func entry(_ section: String, _ key: String) -> Entry? {
    entries.last { $0.section == section && $0.key == key }
  }

  /// The unit as a drop-in of `NAME.service.d/` changes it; drop-ins apply in name order.
  public func applying(_ dropIn: SystemdUnit) -> SystemdUnit {
    var unit = self
    unit.entries.append(contentsOf: dropIn.entries)
    return unit
  }

  /// The words of every `ExecStart=`, quotes removed and variables as written.
  public var execStart: [[Word]] { commands("ExecStart") }

  /// The command lines of a key such as `ExecStartPre`; an empty value forgets those before it.
  public func commands(_ key: String) -> [[Word]] {
    values(key).map { SystemdWords.split($0.parts, isCommand: true) }.filter { !$0.isEmpty }
  }

  /// The variables that `Environment=` sets, and those given to a container by `--env`.
  public var environment: [Assignment] {
    ownEnvironment + containers.flatMap(\.variables).compactMap(Assignment.init(word:))
  }

  private var ownEnvironment: [Assignment] {
    values("Environment").flatMap { Array($0.words.dropLast($0.hasOpenQuote ? 1 : 0)) }
      .compactMap(Assignment.init(word:))
  }

  /// The containers that the unit starts.
  private var containers: [ContainerRun] {
    ["ExecStart", "ExecStartPre"].flatMap { expandedCommands($0, with: []) }
      .compactMap { ContainerRun($0[...]) }
  }

  /// The files whose variables the service or its container gets; later ones win. A leading `-` makes one optional.
  public var environmentFiles: [(path: String, optional: Bool, location: Location)] {
    values("EnvironmentFile").map { entry in
      let optional = entry.value.utf8.first == UInt8(ascii: "-")
      let path = optional ? String(entry.value.dropFirst()) : entry.value
      return (path, optional, entry.location)
    } + containers.flatMap(\.environmentFiles).map { ($0.text, false, $0.location) }
  }

  /// The entries of a list in the service section since it was last emptied.
  private func values(_ key: String) -> ArraySlice<Entry> {
    let all = entries.filter { $0.section == "Service" && $0.key == key }
    let start = all.lastIndex { $0.value.isEmpty }.map { $0 + 1 } ?? 0
    return all[start...]
  }

  /// The command line that runs a component, variables filled in from `Environment=` and, over
  /// them, from the given assignments of its environment files.
  ///
  /// Where `ExecStart=` only follows a container's log, the commands before it start it.
  /// `isPartial` keeps variables that nothing sets: a file that is not there may set them.
  public func command(with assignments: [Assignment], isPartial: Bool = false) -> [Word] {
    let main = expandedCommands("ExecStart", with: assignments, isPartial: isPartial)
    let others = ["ExecStartPre", "ExecStartPost"].flatMap {
      expandedCommands($0, with: assignments, isPartial: isPartial)
    }
    for command in main + others where Invocation.find(in: command) != nil { return command }
    return main.last ?? []
  }

  /// Whether a whole word of the commands that start it is a variable that nothing here sets, so that
  /// its flags may stand in a file that is not there.
  public func lacksWords(with assignments: [Assignment]) -> Bool {
    let known = Set((ownEnvironment + assignments).map(\.name))
    return commands("ExecStart").joined().contains { word in
      guard word.text.hasPrefix("$") else { return false }
      let name = word.text.dropFirst().filter { $0 != "{" && $0 != "}" }
      return Array(name.utf8)[...].isVariableName && !known.contains(name)
    }
  }

  private func expandedCommands(
    _ key: String, with assignments: [Assignment], isPartial: Bool = false
  ) -> [[Word]] {
    var variables: [String: Assignment] = [:]
    for assignment in ownEnvironment + assignments { variables[assignment.name] = assignment }
    return commands(key).map { SystemdWords.expand($0, variables, keepsUnknown: isPartial) }
  }
}
