import Text

/// The manifests that shell scripts apply from a URL, such as those of a release of cert-manager.
enum RemoteManifests {
  /// Each URL once. None of a project that the repository also installs in another version or with Helm:
  /// any of these may run.
  static func applied(in found: FoundInputs) -> [DeploymentNotes.Missing] {
    let scripts = found.files.filter {
      $0.path.hasSuffix(".sh") && $0.bytes.holds("https://") && $0.bytes.holds("kubectl")
        && ScriptedReleases.installsProduction($0, in: found)
    }
    if scripts.isEmpty { return [] }
    let tree = InputTree(scripts, named: found.named, outside: nil)
    var seen: Set<String> = []
    let applied = scripts.flatMap { manifests(of: $0, in: tree) }.filter {
      seen.insert($0.name).inserted
    }
    if applied.isEmpty { return [] }
    var versions: [Substring: Set<Substring>] = [:]
    var charts: Set<Substring> = []
    for line in Instructions(found.files).texts.flatMap(Instructions.commands) {
      let words = line.pieces(atAnyOf: " \t\r\"'`=;")
      if line.holds("helm ") { charts.formUnion(words.map { $0.lastPiece("/") }) }
      for url in words where url.hasPrefix("https://") && url.isYAMLFile {
        versions[project(of: url), default: []].insert(version(in: url))
      }
    }
    return applied.filter { manifest in
      let name = project(of: manifest.name[...])
      return versions[name]?.count == 1 && !charts.contains(name)
    }
  }

  /// The words that may stand before a command.
  private static let leaders: [Substring] = ["sudo", "then", "do", "&&", "||"]

  private static func manifests(of script: SourceFile, in tree: InputTree)
    -> [DeploymentNotes.Missing]
  {
    // Not `warn "Run: kubectl apply …"`.
    let commands = KubectlCommand.all(in: script, of: tree).filter { command in
      command.isRun && command.words.first { !leaders.contains($0) } == "kubectl"
    }
    let deleted = Set(commands.filter(\.deletes).flatMap(\.files))
    let places = placesOfURLs(in: script)
    return commands.filter { $0.applies && !$0.choosesCluster }.flatMap(\.files).compactMap { url in
      guard !deleted.contains(url), !url.holds("/provider/kind/"), let place = places[url] else {
        return nil
      }
      return .init(kind: .remote, name: String(url), place: place)
    }
  }

  /// Where each URL first follows `-f`, outside comments, messages and here-documents.
  private static func placesOfURLs(in script: SourceFile) -> [Substring: Location] {
    guard let text = String(validating: script.bytes, as: UTF8.self) else { return [:] }
    var places: [Substring: Location] = [:]
    var terminator: Substring?
    for line in text.pieces("\n") {
      let words = line.pieces(atAnyOf: " \t\r\"';").prefix { !$0.hasPrefix("#") }
      if terminator != nil {
        if words.first == terminator { terminator = nil }
        continue
      }
      if let mark = line.firstRange(of: "<<"), !line.holds("<<<"), !words.isEmpty {
        terminator = line[mark.upperBound...].pieces(atAnyOf: " \t\r\"'-|>").first
      }
      // A line without kubectl continues a command.
      let start = words.firstIndex(of: "kubectl") ?? 0
      guard start == 0 || leaders.contains(words[start - 1]) else { continue }
      for (before, url) in zip(words, words.dropFirst())
      where before == "-f" && url.hasPrefix("https://") && places[url] == nil {
        let offset = text.utf8.distance(from: text.startIndex, to: url.startIndex)
        places[url] = script.location(at: offset, length: url.utf8.count)
      }
    }
    return places
  }

  /// `cert-manager` of `https://github.com/jetstack/cert-manager/releases/…`.
  private static func project(of url: Substring) -> Substring {
    url.pieces("/").prefix(4).last ?? ""
  }

  /// The first step of the path that has a digit or a variable.
  private static func version(in url: Substring) -> Substring {
    url.pieces("/").dropFirst(4).first { $0.contains { $0.isNumber || $0 == "$" } } ?? ""
  }
}
