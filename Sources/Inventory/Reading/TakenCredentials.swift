public import Kubernetes
public import Text
public import YAML

/// The place of a credential that the reader took out of a text.
public struct TakenCredential: Sendable {
  /// What named it: `gateway.password`, `--db-password`; nil for the password of a URL and for keys
  /// that are known by how they look.
  public let name: String?
  public let location: Location

  public init(name: String?, location: Location) {
    self.name = name
    self.location = location
  }

  /// Whether it stands in one of these parts of its file.
  public func lies(in ranges: [Range<Int>]) -> Bool {
    ranges.contains { $0.contains(location.absoluteOffset) }
  }
}

extension Node {
  /// The strings in it, in their order, each with its keys: `redis.auth.password`.
  public var stringsWithPaths: [(node: Node, path: String)] {
    var found: [(node: Node, path: String)] = []
    var pending: [(node: Node, path: String)] = [(self, "")]
    var left = 100_000
    while let (node, path) = pending.popLast(), left > 0 {
      left -= 1
      for item in node.items.reversed() { pending.append((item, path)) }
      for entry in node.entries.reversed() {
        pending.append((entry.value, path.isEmpty ? entry.key : "\(path).\(entry.key)"))
      }
      if node.string != nil { found.append((node, path)) }
    }
    return found
  }

  /// Where the values stand that `enabled: false` or `type: sqlite` switches off, if this is a block of YAML text.
  public var switchedOffValues: [Range<Int>] {
    let signs: [StaticString] = ["enabled:", "sqlite", "SQLite"]
    guard let text, signs.contains(where: text.holds) else { return [] }
    // Only what is read where it stands has the offsets of this file.
    let documents = EmbeddedDocument.read(self).filter { $0.file.enclosing == nil }.map(\.node)
    var pending: [(part: ChartValues, isOff: Bool)] = documents.map {
      (part: ChartValues(documents: [$0]), isOff: false)
    }
    var off: Set<Range<Int>> = []
    var used: Set<Range<Int>> = []
    var steps = 0
    while let (part, isOff) = pending.popLast() {
      steps += 1
      if steps + pending.count > ChartValues.mostSteps { return [] }
      if part.text != nil, let place = part.node?.location {
        let range = place.absoluteOffset..<(place.absoluteOffset + place.length)
        if isOff { off.insert(range) } else { used.insert(range) }
      }
      for item in part.items { pending.append((part: item, isOff: isOff || item.isOff)) }
      let hasNoLogin = part["type"].text?.lowercased().hasPrefix("sqlite") == true
      for (key, value) in part.entries {
        let isUnused = value.isUnused(named: key) || hasNoLogin && key == "password"
        pending.append((part: value, isOff: isOff || isUnused))
      }
    }
    // An alias may use the value elsewhere.
    return Array(off.subtracting(used))
  }
}

extension LiteralCredential {
  /// The credentials that stood in the value of a variable.
  public static func taken(fromName name: String, value: Node) -> [TakenCredential] {
    guard let text = value.text else { return [] }
    let isNamed = Redaction.isSecretName(name) || Redaction.isAuthorization(name)
    if isNamed, isFilled(text) {
      return [TakenCredential(name: name, location: value.location)]
    }
    return taken(from: value).map { TakenCredential(name: $0.name, location: value.location) }
  }

  /// The credentials that stood in a text, such as lines of configuration.
  public static func taken(from value: Node) -> [TakenCredential] {
    let place = value.location
    let bytes = place.file.bytes
    let range = (place.offset..<place.offset + place.length).clamped(to: bytes.indices)
    var found = NamedValues.found(in: bytes, range).filter {
      isTaken(bytes[$0.value]) && !isOfFirebase(at: $0.value.lowerBound, in: bytes, range)
    }.map {
      TakenCredential(name: $0.name, location: place.file.location(at: $0.value.lowerBound))
    }
    if found.isEmpty, let start = unnamed(in: bytes, Redaction.content(of: place)) {
      found.append(TakenCredential(name: nil, location: place.file.location(at: start)))
    }
    return found
  }

  /// The credentials that stood in the arguments of a program.
  public static func taken(fromArguments arguments: [Node]) -> [TakenCredential] {
    var found: [TakenCredential] = []
    for (index, argument) in arguments.enumerated() {
      found += withUnnamed(taken(from: argument), in: argument).map {
        TakenCredential(
          name: $0.name ?? ownOption(of: argument),
          location: place(of: $0.location, in: argument))
      }
      guard let name = option(argument.text), index + 1 < arguments.count,
        let value = arguments[index + 1].text, isTaken(Array(value.utf8)[...])
      else { continue }
      found.append(TakenCredential(name: name, location: arguments[index + 1].location))
    }
    for (argument, password) in ClientPassword.found(in: arguments)
    where isTaken(argument.location.file.bytes[password.value]) {
      // A long one has been found without its name.
      let own = place(
        of: argument.location.file.location(at: password.value.lowerBound), in: argument)
      found.removeAll { $0.location.outermost == own.outermost }
      found.append(TakenCredential(name: password.name, location: own))
    }
    return found
  }

  /// Adds those in the other lines of a script that have no name: a waiver may be for one line only.
  private static func withUnnamed(_ found: [TakenCredential], in script: Node) -> [TakenCredential]
  {
    guard !found.isEmpty, script.location.hasSeveralLines else { return found }
    let (file, content) = (script.location.file, Redaction.content(of: script.location))
    func endOfLine(_ offset: Int) -> Int {
      file.bytes.firstPlace(of: "\n", in: (offset..<file.bytes.count).clamped(to: content))
        ?? content.upperBound
    }
    let known = Set(found.map { endOfLine($0.location.offset) })
    var all = found
    var rest = content
    while let start = unnamed(in: file.bytes, rest) {
      let end = endOfLine(start)
      if !known.contains(end) {
        all.append(TakenCredential(name: nil, location: file.location(at: start)))
      }
      rest = end..<content.upperBound
    }
    return all
  }

  /// In a script, the credential's own place; otherwise that of its argument.
  private static func place(of credential: Location, in argument: Node) -> Location {
    argument.location.hasSeveralLines
      ? argument.location.narrowed(to: credential) : argument.location
  }

  /// The option of an argument in the form `--option=value`.
  private static func ownOption(of argument: Node) -> String? {
    guard let text = argument.text, text.hasPrefix("--"), !text.contains(where: \.isWhitespace)
    else { return nil }
    let name = text.prefix { $0.isLetter || $0.isNumber || "-_.".contains($0) }
    return text.dropFirst(name.count).hasPrefix("=") ? String(name) : nil
  }

  private static func isTaken(_ value: ArraySlice<UInt8>) -> Bool {
    !value.isEmpty && value.allSatisfy { $0 == filler }
  }

  /// Where the first password of a URL or a long key without a name stood.
  private static func unnamed(in bytes: [UInt8], _ range: Range<Int>) -> Int? {
    var start = range.lowerBound
    while let first = bytes[start..<range.upperBound].firstIndex(of: filler) {
      let end = bytes[first..<range.upperBound].firstIndex { $0 != filler } ?? range.upperBound
      let isOfURL =
        end < range.upperBound && bytes[end] == UInt8(ascii: "@") && first > range.lowerBound
        && bytes[first - 1] == UInt8(ascii: "/")
      // The shortest key that is known without a name has 20 characters.
      if isOfURL || end - first >= 20, !isOfFirebase(at: first, in: bytes, range),
        !NamedValues.isComment(at: first, in: bytes, from: range.lowerBound)
      {
        return first
      }
      start = end
    }
    return nil
  }

  /// Whether the value is the `apiKey` of a Firebase web application, which is sent to browsers
  /// (firebase.google.com/docs/projects/api-keys).
  private static func isOfFirebase(at start: Int, in bytes: [UInt8], _ range: Range<Int>) -> Bool {
    guard bytes.firstPlace(of: "apiKey", in: (start - 12..<start).clamped(to: range)) != nil else {
      return false
    }
    // The other settings follow it, in the same braces.
    let rest = bytes[(start..<start + 400).clamped(to: range)].prefix { !"{}".utf8.contains($0) }
    let end = bytes.firstPlace(of: "apiKey", in: rest.indices) ?? rest.endIndex
    let signs: [StaticString] = ["messagingSenderId", "authDomain"]
    return rest.prefix { $0 == filler }.count == 39
      && signs.contains { bytes.firstPlace(of: $0, in: rest.startIndex..<end) != nil }
  }
}

extension Object {
  /// Whether it is the configuration of an installer that stands in a folder of its own, not on the
  /// machine that needs it.
  public var isSharedInstallerFile: Bool {
    let kinds = [
      InstallerDocuments.talos, InstallerDocuments.talosPatch, InstallerDocuments.talhelper,
      InstallerDocuments.talosSecrets, InstallerDocuments.talosClient,
      InstallerDocuments.kubespray, InstallerDocuments.rancher, InstallerDocuments.k3sAnsible,
      "KubeAPIServerCAConfig", "KubeAggregatorCAConfig", "KubeServiceAccountConfig",
      "KubeEtcdEncryptionConfig", "DiscoveryIdentityConfig",
    ]
    return (kinds.contains(kind) || group == "kubeadm.k8s.io")
      && !InstallerDocuments.isOnHost(file.path)
  }

  /// The plain-text keys in an EncryptionConfiguration that Cluster API, kops or RKE writes.
  public var embeddedEncryptionKeys: [Node] {
    let kubeadm: Node? =
      spec["kubeadmConfigSpec"] ?? node.at("spec.template.spec.kubeadmConfigSpec")
    let ofRKE: Node? = node.at("services.kube-api.secrets_encryption_config.custom_config")
    var keys: [Node] = ofRKE?.encryptionKeys ?? []
    for entry in kubeadm["files"].items + spec["fileAssets"].items {
      guard let content = entry["content"], content.text?.holds("EncryptionConfig") == true
      else { continue }
      for document in content.embeddedDocuments { keys += document.encryptionKeys }
    }
    return keys.compactMap { (key: Node) -> Node? in
      let text: String = key["secret"]?.text ?? ""
      // Keys have 16, 24 or 32 bytes.
      guard [24, 32, 44].contains(text.utf8.count) else { return nil }
      return LiteralCredential.wasTaken(text) ? key["secret"] : nil
    }
  }

  /// The secrets that the reader took out of the document, by their paths.
  public var takenSecrets: [TakenCredential] {
    var found: [TakenCredential] = []
    for (node, path) in node.stringsWithPaths {
      guard let text = node.string else { continue }
      // A private key keeps its first and last lines.
      let isKey =
        text.hasPrefix("-----BEGIN ") && text.holds("PRIVATE KEY-----")
        && text.holds("xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx")
      if isKey || LiteralCredential.wasTaken(text) {
        found.append(TakenCredential(name: path, location: node.location))
      }
    }
    return found
  }
}

extension TakenCredential {
  /// Whether its value is nothing but the URL of a TURN server, which relays traffic between peers
  /// (RFC 8656), or an option with that URL.
  public var isInAddressOfTURN: Bool {
    let bytes = location.file.bytes
    let range = (location.offset..<location.offset + max(0, location.length))
    let value = String(decoding: bytes[range.clamped(to: bytes.indices)], as: UTF8.self)
    let parts = value.pieces(around: "://")
    guard parts.count == 2, !value.contains(where: \.isWhitespace) else { return false }
    return ["turn", "turns"].contains(parts[0].pieces(atAnyOf: "=\"'").last) && parts[1].holds("@")
  }
}
