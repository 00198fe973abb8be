public import Engine
public import Text
import YAML

/// Reads documents of `kind: Waivers` and reports each mistake with its location.
public struct WaiversReader {
  private var keys = KeyReader()
  private let rules: [Rule]
  private var root: String?

  private init(rules: [Rule]) { self.rules = rules }

  /// The waivers in the file. An unknown rule, a missing reason or a missing end is an error.
  public static func read(
    _ file: SourceFile, rules: [Rule], root: String? = nil
  ) throws(InvalidDocument) -> [Waiver] {
    var reader = WaiversReader(rules: rules)
    reader.root = root
    let document = try reader.keys.document(in: file, "list of waivers")
    let waivers = reader.waivers(document)
    return try reader.keys.checked(waivers)
  }

  private mutating func waivers(_ node: Node) -> [Waiver] {
    keys.check(node, known: ["apiVersion", "kind", "waivers"], needed: ["kind", "waivers"])
    if let kind = node["kind"], kind.text != "Waivers" {
      keys.problem("kind must be Waivers", at: kind.location)
    }
    if let list = node["waivers"], !list.isSequence, !list.isNull {
      keys.problem("waivers must be a list", at: list.location)
    }
    return node["waivers"].items.compactMap { waiver($0) }
  }

  private mutating func waiver(_ node: Node) -> Waiver? {
    let known = ["rule", "match", "reason", "until", "owner", "severity"]
    keys.check(node, known: known, needed: ["rule", "reason"])
    guard let id = keys.text(node, "rule"), let reason = keys.text(node, "reason") else {
      return nil
    }
    let place = node["rule"]?.location ?? node.location
    let named = keys.rules(id, among: rules, at: place)
    guard let rule = named.first else { return nil }
    var until: Timestamp?
    if let date = node["until"] {
      until = date.text.flatMap { Timestamp($0) }
      if until == nil { keys.problem("until must be a date such as 2027-03-31", at: date.location) }
    } else if rule.severity >= .high {
      keys.problem(
        "until is missing: findings of \(rule.id) can be \(rule.severity.rawValue)", at: place)
    }
    var severity: Severity?
    if let limit = node["severity"] { severity = keys.word(limit, "severity") }
    return Waiver(
      rule: named.count > 1 ? id : rule.id, reason: reason, until: until,
      owner: keys.text(node, "owner"),
      location: place, scope: .matching(node["match"].map { match($0) } ?? Waiver.Match()),
      severity: severity)
  }

  private mutating func match(_ node: Node) -> Waiver.Match {
    keys.check(
      node, known: ["kind", "namespace", "name", "container", "host", "file"], needed: [])
    // A key without a value would match everything.
    for entry in node.entries where entry.value.isNull {
      keys.problem("\(visible(entry.key)) has no value", at: entry.keyLocation)
    }
    var match = Waiver.Match()
    match.root = root
    match.kind = keys.text(node, "kind")
    match.namespace = keys.text(node, "namespace")
    match.name = keys.text(node, "name")
    match.container = keys.text(node, "container")
    match.host = keys.text(node, "host")
    match.file = keys.text(node, "file")
    return match
  }
}
