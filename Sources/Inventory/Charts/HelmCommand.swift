import Text

/// A command of a script, a Makefile, a workflow or a text that runs Helm.
struct HelmCommand {
  /// From `helm` on, without quotes.
  let words: [Substring]
  let place: Location
  /// The headings of a text that it stands under, its target of a Makefile, or its job of a workflow.
  let sections: [String]
  /// The argument of the last `cd` in its section; a variable if that is not known.
  let folder: Substring?

  /// Without those that are comments or are only printed. A script may include one of `files`.
  static func all(in file: SourceFile, among files: [SourceFile] = []) -> [HelmCommand] {
    let (isText, isWorkflow) = (file.path.hasSuffix(".md"), file.path.holds(".github/workflows/"))
    let home: Substring? = file.bytes.holds("working-directory:") ? "$" : nil
    let variables = file.path.hasSuffix(".sh") ? assignments(in: file, among: files) : [:]
    var found: [HelmCommand] = []
    var sections: [String] = []
    var (folder, isFenced) = (home, false)
    for (line, offset) in lines(of: file, isFolded: isWorkflow) {
      if line.holds("```") { isFenced.toggle() }
      let text = String(decoding: line, as: UTF8.self)
      let depth = isText && !isFenced ? line.prefix { $0 == UInt8(ascii: "#") }.count : 0
      let isTarget =
        file.path.hasSuffix("Makefile") && text.first?.isLetter == true && line.holds(":")
        && !line.holds(":=")
      if depth > 0 || isTarget || isWorkflow && Instructions.rank(ofJob: text[...]) != nil {
        // The title of a text names the project.
        sections.removeAll { $0.prefix { $0 == "#" }.count >= depth }
        if depth != 1 { sections.append(String(text.prefix { $0 != ":" })) }
        folder = home
      }
      guard ["helm", "cd ", "pushd ", "popd"].contains(where: line.holds) else { continue }
      for words in split(line, isText: isText)
      where !words.contains(where: { $0.hasSuffix("echo") }) {
        if ["cd", "pushd"].contains(words.dropLast().last) { folder = words.last }
        if words.last == "popd" || folder == "-" { folder = "$" }
        // What `ssh` or `eval` runs has its files elsewhere.
        let inner = words.first { $0.holds("helm ") }.flatMap {
          split(Array("helm \($0.pieces(around: "helm ").last ?? "") $".utf8), isText: false).first
        }
        // Later in a command, `./bin/helm` is an argument.
        let isByPath = words.first?.hasSuffix("/helm") == true && !words.contains("helm")
        let own = words.drop { !isByPath && $0 != "helm" && $0 != "@helm" }
        guard let command = own.isEmpty ? inner : Array(own) else { continue }
        found.append(
          HelmCommand(
            words: filled(command, with: variables),
            place: file.location(at: offset), sections: sections, folder: folder))
      }
    }
    return found
  }

  /// The words with the version and the action, where variables of the script leave no doubt about them.
  private static func filled(_ words: [Substring], with variables: [Substring: [Substring]])
    -> [Substring]
  {
    func values(of word: Substring) -> [Substring] {
      word.hasPrefix("$") ? variables[word.filter { !"${}".contains($0) }[...]] ?? [] : []
    }
    var words = words
    if words.count > 1, case let actions = values(of: words[1]), !actions.isEmpty,
      actions.prefix(8).allSatisfy({ $0 == "install" || $0 == "upgrade" })
    {
      words[1] = "upgrade"
    }
    if let flag = words.dropLast().firstIndex(of: "--version"),
      case let versions = values(of: words[flag + 1]), versions.count == 1,
      KnownChart.exact(String(versions[0])) != nil
    {
      words[flag + 1] = versions[0]
    }
    return words
  }

  /// All values that a script gives to each of its variables. An unknown file that it includes may
  /// change those that are set by then.
  private static func assignments(in script: SourceFile, among files: [SourceFile])
    -> [Substring: [Substring]]
  {
    let starts: [Substring] = ["export", "readonly", "local", "then", "else"]
    var values: [Substring: [Substring]] = [:]
    var includes = 0
    for line in script.bytes.split(separator: UInt8(ascii: "\n")) {
      for command in split(Array(line), isText: false) {
        // `--version) V=$2` in a `case`
        let words = command.drop { starts.contains($0) || $0.hasSuffix(")") && !$0.holds("=") }
        if words.first == "source" || words.first == "." {
          includes += 1
          if includes <= 10,
            let file = included(words.dropFirst().first ?? "", by: script, among: files)
          {
            values.merge(assignments(in: file, among: [])) { $0 + $1 }
          } else {
            values = [:]
          }
        }
        guard words.count == 1, let word = words.first, word.holds("=") else { continue }
        let name = word.prefix { $0 != "=" }
        values[name, default: []].append(word.dropFirst(name.count + 1))
      }
    }
    return values
  }

  /// The file at a path that begins in the folder of the script.
  private static func included(_ path: Substring, by script: SourceFile, among files: [SourceFile])
    -> SourceFile?
  {
    if path.hasPrefix("/") || path.holds("$") { return nil }
    let whole = Fragment.joined("", Fragment.joined(String(script.path.folder), String(path)))
    let name = path.lastPiece("/")
    return files.first { $0.path.lastPiece("/") == name && Fragment.joined("", $0.path) == whole }
  }

  /// The lines, joined where a backslash continues them or, in a folded text of YAML, a flag does.
  private static func lines(of file: SourceFile, isFolded: Bool) -> [(line: [UInt8], offset: Int)] {
    var lines: [(line: [UInt8], offset: Int)] = []
    for bytes in file.bytes.split(separator: UInt8(ascii: "\n")) {
      let own = bytes.drop { $0 <= 0x20 }
      let line = bytes.filter { $0 != UInt8(ascii: "\r") }
      let isFlag = own.first == UInt8(ascii: "-") && own.dropFirst().first ?? 0 > 0x20
      if let last = lines.indices.last,
        lines[last].line.last == UInt8(ascii: "\\") || isFolded && isFlag
      {
        if lines[last].line.last == UInt8(ascii: "\\") { lines[last].line.removeLast() }
        lines[last].line += [0x20] + line
      } else {
        lines.append((line, own.startIndex))
      }
    }
    return lines
  }

  /// The words of each command in a line. What stands in quotes, `$(…)` or `${{ … }}` is one word.
  private static func split(_ line: [UInt8], isText: Bool) -> [[Substring]] {
    var commands: [[Substring]] = [[]]
    var word: [UInt8] = []
    var quote: UInt8?
    var depth = 0
    for byte in line + [0x0A] {
      let isOpen = quote != nil || depth > 0 || word.last == UInt8(ascii: "\\")
      // Texts put each command between backticks.
      let isEnd = byte == 0x0A || isText && byte == UInt8(ascii: "`")
      if isEnd || !isOpen && (byte <= 0x20 || ";|&>".utf8.contains(byte)) {
        if !word.isEmpty {
          commands[commands.count - 1].append(String(decoding: word, as: UTF8.self)[...])
        }
        if byte > 0x20 { commands.append([]) }
        (word, quote, depth) = ([], nil, 0)
      } else if !isOpen, word.isEmpty, byte == UInt8(ascii: "#") {
        break
      } else if byte == quote {
        quote = nil
      } else if quote == nil, byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        quote = byte
      } else {
        if quote == nil, "({".utf8.contains(byte), depth > 0 || word.last == UInt8(ascii: "$") {
          depth += 1
        }
        if quote == nil, ")}".utf8.contains(byte), depth > 0 { depth -= 1 }
        word.append(byte)
      }
    }
    return commands
  }

  /// The arguments, and the flags with their values. An unknown flag is taken to have one, since that
  /// may be a password. https://helm.sh/docs/helm/helm_upgrade/
  var parsed: (arguments: [Substring], flags: [(name: Substring, value: Substring)]) {
    var arguments: [Substring] = []
    var flags: [(name: Substring, value: Substring)] = []
    var rest = words.dropFirst()
    while let word = rest.popFirst() {
      let name = word.prefix { $0 != "=" }
      if !word.hasPrefix("-") {
        arguments.append(word)
      } else if name != word || Self.switches.contains(name)
        // `-f -` reads standard input.
        || rest.first?.hasPrefix("-") == true && rest.first != "-"
      {
        flags.append((name, word.dropFirst(name.count + 1)))
      } else {
        flags.append((name, rest.popFirst() ?? ""))
      }
    }
    return (arguments, flags)
  }

  /// Whether the flag is known to have a value.
  static func takesValue(_ flag: Substring) -> Bool {
    flag.hasPrefix("--set")
      || "-f -n --values --name --namespace --version --timeout --repo --username --password --kube-context --kubeconfig"
        .pieces(" ").contains(flag)
  }

  private static let switches = Set(
    """
    -i --install -g --generate-name --create-namespace --wait --wait-for-jobs --atomic --debug \
    --force --devel --cleanup-on-fail --reuse-values --reset-values --reset-then-reuse-values \
    --no-hooks --skip-crds --dependency-update --replace --rollback-on-failure --take-ownership \
    --dry-run --force-update --insecure-skip-tls-verify --skip-schema-validation
    """.pieces(" "))
}
