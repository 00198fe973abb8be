public import Text
public import YAML

/// What a saved report says of places, certificates and connections.
extension Location {
  /// `file`, `line` and `column`, with the comments that `template` and `generated` stand for.
  public init?(saved node: Node?) {
    guard let node, let path = node["file"]?.text, let line = node["line"]?.int,
      let column = node["column"]?.int, line > 0, column > 0
    else { return nil }
    let end = max(column, node["endColumn"]?.int ?? column)
    let template = node["template"]?.text.map { "---\n# Source: \($0)\n" } ?? ""
    let head: String = template + (node["generated"]?.bool == true ? "# @generated" : " ")
    self = SourceFile(
      path: path, bytes: Array(head.utf8),
      remembered: Position(line: line, column: column)..<Position(line: line, column: end)
    ).location(length: end > column ? 1 : 0)
  }
}

extension Node? {
  /// The texts of a list.
  public var texts: [String] { items.compactMap(\.text) }

  /// A word of a list.
  public func word<Word: RawRepresentable<String>>(_ key: String) -> Word? {
    self[key]?.text.flatMap(Word.init(rawValue:))
  }

  /// A saved number from 0 to `most`, so that sums and products of such numbers cannot overflow.
  public func amount(upTo most: Int = 1_000_000_000) -> Int? {
    guard let number = self?.int else { return nil }
    return Swift.min(Swift.max(0, number), most)
  }

  public func time(_ key: String) -> Timestamp? { self[key]?.text.flatMap { Timestamp($0) } }
}

extension CertificateRow {
  public init?(saved node: Node) {
    let node = Optional(node)
    func text(_ key: String) -> String { node[key]?.text ?? "" }
    guard let subject = node["subject"]?.text, let signature: Signature = node.word("signature"),
      let notBefore = node.time("notBefore"), let notAfter = node.time("notAfter")
    else { return nil }
    self.init(
      subject: subject, issuer: text("issuer"), signature: signature,
      serial: text("serial"), notBefore: notBefore, notAfter: notAfter,
      daysLeft: node["daysLeft"]?.int ?? 0, isExpired: node["expired"]?.bool ?? false,
      isAuthority: node["authority"]?.bool ?? false, key: text("key"),
      signatureAlgorithm: text("signatureAlgorithm"), names: node["names"].texts,
      usages: node["usages"].texts, usedBy: node["usedBy"].texts,
      components: Set(
        node["components"].items.map {
          UsingComponent(name: $0["name"]?.text ?? "", host: $0["host"]?.text)
        }),
      hosts: node["hosts"].texts,
      places: node["locations"].items.compactMap { Location(saved: $0) },
      fingerprint: text("fingerprint"))
  }
}

extension Connection {
  public init?(saved node: Node) {
    let node = Optional(node)
    guard let hop: Hop = node.word("hop"), let location = Location(saved: node["location"]),
      let encrypted = Answer(saved: node["encrypted"]),
      let server = Answer(saved: node["serverVerified"]),
      let client = Answer(saved: node["clientAuthenticated"])
    else { return nil }
    self.init(
      hop: hop, host: node["host"]?.text, title: node["title"]?.text ?? "",
      peers: node["peers"].texts, isLoopback: node["loopback"]?.bool ?? false,
      encrypted: encrypted, serverVerified: server, clientAuthenticated: client,
      location: location)
  }
}

extension Connection.Answer {
  fileprivate init?(saved node: Node?) {
    guard let value: Value = node.word("is") else { return nil }
    self.init(
      value: value, words: node["how"]?.text ?? "", short: node["by"]?.text ?? "",
      location: Location(saved: node["location"]),
      missing: node["missing"]?.text.map { Missing(what: $0, host: "") },
      isExpected: value == .yes || value == .no && node["wrong"]?.bool == false)
  }
}

extension EvidenceRecord {
  public init?(saved node: Node) {
    guard let item = node["item"]?.text, let location = Location(saved: node["location"]) else {
      return nil
    }
    let saved = Optional(node)
    self.init(
      item: item, title: node["title"]?.text ?? "", part: node["part"]?.text,
      by: node["by"]?.text, on: saved.time("on"), until: saved.time("until"),
      file: node["file"]?.text, path: nil, node: node, location: location)
  }
}

extension Inputs {
  public init(saved node: Node?) {
    self.init()
    func count(_ key: String) -> Int { node[key].amount() ?? 0 }
    files = count("files")
    documents = count("documents")
    objects = count("objects")
    unreadable = node["unreadable"].items.compactMap { each in
      Location(saved: each["location"]).map {
        Unreadable(message: each["message"]?.text ?? "", location: $0)
      }
    }
    unrecognised = node["unrecognised"].items.map { Unrecognised(saved: $0) }
    encrypted = node["encrypted"].items.map { Unrecognised(saved: $0) }
    excluded = count("excluded")
    ignoredByGit = count("ignoredByGit")
    templates = node["templates"].texts
    let nowhere = SourceFile(path: "", bytes: []).location()
    fragments = Array(repeating: nowhere, count: min(count("fragments"), 1 << 20))
    notices = node["notices"].texts
    isPartialDump = node["partialDump"]?.bool ?? false
    deployment.builds = node["kustomizations"].texts
    deployment.missing = node["notJudged"].items.compactMap { each in
      guard let kind: DeploymentNotes.Missing.Kind = Optional(each).word("kind"),
        let place = Location(saved: each["location"])
      else { return nil }
      return .init(
        kind: kind, name: each["name"]?.text ?? "", place: place,
        rendering: each["command"]?.text.map { $0.replacing(" | kready audit -", with: "") })
    }
    deployment.forgotten = node["notBuilt"].texts
    deployment.undeployed = node["notDeployedFiles"].items.compactMap(\.text)
    deployment.variants = node["variants"].texts
    for (variant, path) in zip(deployment.variants, node["judgedInstead"].texts) where !path.isEmpty
    {
      deployment.judgedInstead[variant] = path
    }
    deployment.partlyJudged = Set(node["partlyJudged"].texts)
    deployment.overlaysOfFleet = node["fleetOverlays"].texts
    deployment.refused = node["unbuildable"].texts.map { DeploymentNotes.Note($0, "", at: nowhere) }
    deployment.isGitOps = node["gitOps"]?.bool ?? false
    deployment.showsOnlyExamples = node["onlyExamples"]?.bool ?? false
    // Only the sum is kept, and older reports do not name the places.
    let (aside, places) = (count("setAside"), node["setAsideIn"].texts)
    for place in places.isEmpty ? ["example or test"] : places where aside > 0 {
      let name = place.hasSuffix("/") ? String(place.dropLast()) : place
      if name == place { deployment.kindsSetAside.insert(name) }
      let share = deployment.setAside.isEmpty ? aside : 0
      deployment.setAside[name, default: 0] += share
    }
  }
}

extension Inputs.Unrecognised {
  fileprivate init(saved node: Node) {
    self.init(path: node["file"]?.text ?? "", reason: node["reason"]?.text ?? "")
  }
}
