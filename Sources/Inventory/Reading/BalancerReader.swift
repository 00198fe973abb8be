import Text

/// Reads the backends in plain HAProxy and nginx configurations.
///
///     backend apiservers                        upstream kube_api {
///       server cp-1 10.0.1.11:6443 check          server 10.0.1.11:6443;
///
/// Names that a resolver or a template fills in later are left out.
enum BalancerReader {
  static func read(_ file: SourceFile, into draft: inout Draft) -> Bool {
    guard file.bytes.holds("server") else { return false }
    let lines = lines(of: file)
    let found = haproxy(lines, file) + nginx(lines, file)
    draft.balancers += found
    return !found.isEmpty
  }

  private struct Line {
    let words: [(text: Substring, offset: Int)]
  }

  /// The words of each line up to a comment, with their places; braces and `;` stand alone.
  private static func lines(of file: SourceFile) -> [Line] {
    var lines: [Line] = []
    var start = 0
    for row in file.bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false) {
      start = row.startIndex
      var words: [(text: Substring, offset: Int)] = []
      var word: Int?
      func close(at end: Int, _ words: inout [(text: Substring, offset: Int)]) {
        guard let first = word else { return }
        words.append((Substring(decoding: file.bytes[first..<end], as: UTF8.self), first))
      }
      var index = start
      while index < row.endIndex {
        let byte = row[index]
        if byte == UInt8(ascii: "#") { break }
        let isSign =
          byte == UInt8(ascii: "{") || byte == UInt8(ascii: "}") || byte == UInt8(ascii: ";")
        if byte <= 0x20 || isSign {
          close(at: index, &words)
          word = nil
          if isSign { words.append((Substring(decoding: [byte], as: UTF8.self), index)) }
        } else if word == nil {
          word = index
        }
        index += 1
      }
      close(at: index, &words)
      lines.append(Line(words: words))
    }
    return lines
  }

  private static func backend(_ word: (text: Substring, offset: Int), _ file: SourceFile)
    -> Balancer.Backend?
  {
    // `unix@/run/…`, `${HOST}:6443` and `{{ host }}` name no machine.
    guard let endpoint = Endpoint(String(word.text)),
      endpoint.host.utf8.allSatisfy({ $0 != UInt8(ascii: "$") && $0 != UInt8(ascii: "@") })
    else { return nil }
    return Balancer.Backend(
      host: endpoint.host, port: endpoint.port,
      location: file.location(at: word.offset, length: word.text.utf8.count))
  }

  /// `backend NAME` or `listen NAME` with `server NAME ADDRESS[:PORT] …` below.
  private static func haproxy(_ lines: [Line], _ file: SourceFile) -> [Balancer] {
    let sections: Set<Substring> = [
      "backend", "listen", "frontend", "defaults", "global", "resolvers", "peers", "userlist",
      "ring", "cache", "mailers", "program", "http-errors", "log-forward", "fcgi-app", "crt-store",
    ]
    let starts = lines.indices.filter { index in
      let words = lines[index].words
      return words.first.map { sections.contains($0.text) } == true && words.last?.text != "{"
    }
    let binds = lines.filter { $0.words.count > 1 && $0.words[0].text == "bind" }.prefix(256).map {
      Balancer.Directive(
        words: $0.words.prefix(2).map(\.text),
        location: file.location(at: $0.words[0].offset, length: 4))
    }
    var found: [Balancer] = []
    var httpFrontends: [Substring: Location] = [:]
    var (defined, used) = (Set<Substring>(), Set<Substring>())
    var targets: [Balancer.Directive] = []
    // By their names; the latest also under the empty one.
    var defaults: [Substring: [Balancer.Directive]] = [:]
    for (start, end) in zip(starts, starts.dropFirst() + [lines.count]) {
      let head = lines[start].words.map(\.text)
      let parent =
        head.drop { $0 != "from" }.dropFirst().first ?? (head[0] == "defaults" ? nil : "")
      var directives = parent.flatMap { defaults[$0] } ?? []
      var shared = directives.filter { $0.words[0] == "default-server" }.flatMap(\.words)
      var backends: [Balancer.Backend] = []
      for line in lines[start + 1..<end] {
        guard let first = line.words.first, line.words.last?.text != ";" else { continue }
        let words = line.words.prefix(64).map(\.text)
        directives.append(
          .init(
            words: words, location: file.location(at: first.offset, length: first.text.utf8.count)))
        if first.text == "default-server" { shared += words }
        if first.text == "server", words.count > 2, var backend = backend(line.words[2], file) {
          backend.options = shared.suffix(64) + words.dropFirst(3)
          backends.append(backend)
        }
      }
      if head.count > 1, head[0] != "frontend" { defined.insert(head[1]) }
      for line in directives where line.words.count > 1 && line.words[0].hasSuffix("_backend") {
        used.insert(line.words[1])
      }
      if head[0] == "frontend", !directives.contains(where: { $0.words[0] == "disabled" }),
        let line = directives.last(where: { $0.words[0] == "default_backend" }),
        line.words.count == 2
      {
        targets.append(line)
      }
      if head[0] == "defaults" {
        for name in [""] + head.dropFirst().prefix(1) { defaults[name] = directives.suffix(128) }
      } else if head[0] == "frontend", let mode = directives.last(where: { $0.words[0] == "mode" }),
        mode.words.last == "http",
        // `.if` and templates may choose another mode.
        !directives.contains(where: { ["disabled", ".", "{"].contains(where: $0.words[0].holds) }),
        let name = directives.last(where: { $0.words[0] == "default_backend" })?.words.last
      {
        httpFrontends[name] = mode.location
      } else if head[0] == "backend" || head[0] == "listen", head.count > 1, !backends.isEmpty {
        var balancer = made(
          "\(head[0]) \(head[1])", at: lines[start].words[0].offset, backends, file)
        (balancer.directives, balancer.binds) = (directives, binds)
        found.append(balancer)
      }
    }
    // Without the section global, this is one of several files. A variable may be any name.
    let showsAll: Bool =
      starts.contains { lines[$0].words[0].text == "global" }
      && !defined.contains { $0.holds("$") || hasPlaceholder($0) }
    let lost = targets.first { showsAll && !defined.contains($0.words[1]) }
    for index in found.indices {
      let head = found[index].title.pieces(" ")
      found[index].httpFrontend = httpFrontends[head[1]]
      if head[0] == "backend", !used.contains(head[1]) { found[index].lostDefault = lost }
    }
    return found
  }

  /// `upstream NAME {` with `server ADDRESS[:PORT] …;` inside.
  private static func nginx(_ lines: [Line], _ file: SourceFile) -> [Balancer] {
    var found: [Balancer] = []
    var current: (title: String, offset: Int)?
    var backends: [Balancer.Backend] = []
    var words = lines.flatMap(\.words)[...]
    while let word = words.popFirst() {
      switch word.text {
      case "upstream":
        guard let name = words.first, words.dropFirst().first?.text == "{" else { continue }
        current = ("upstream \(name.text)", word.offset)
        backends = []
      case "server":
        guard current != nil, let address = words.first, ![";", "{", "}"].contains(address.text)
        else { continue }
        if let backend = backend(address, file) { backends.append(backend) }
      case "}":
        if let current, !backends.isEmpty {
          found.append(made(current.title, at: current.offset, backends, file))
        }
        current = nil
      default: continue
      }
    }
    return found
  }

  private static func made(
    _ title: String, at offset: Int, _ backends: [Balancer.Backend], _ file: SourceFile
  ) -> Balancer {
    let name = file.path.lastPiece("/")
    return Balancer(
      host: HostPath.host(of: file.path), title: "\(title) of \(name)", backends: backends,
      location: file.location(at: offset))
  }
}
