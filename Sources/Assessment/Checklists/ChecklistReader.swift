public import Text
import YAML

/// Reads checklists and reports each mistake with its location.
public struct ChecklistReader {
  private var keys = KeyReader()

  /// The checklist in the file.
  public static func read(_ file: SourceFile) throws(InvalidDocument) -> Checklist {
    try read(file, checksKeys: true)
  }

  static func read(_ file: SourceFile, checksKeys: Bool) throws(InvalidDocument) -> Checklist {
    var reader = ChecklistReader()
    reader.keys.checksKeys = checksKeys
    let document = try reader.keys.document(in: file, "checklist")
    let checklist = reader.checklist(document)
    return try reader.keys.checked(checklist)
  }

  private mutating func checklist(_ node: Node) -> Checklist? {
    let known = ["apiVersion", "kind", "checklist", "title", "document", "items"]
    keys.check(node, known: known, needed: ["checklist", "title", "items"])
    var items: [ChecklistItem] = []
    var places: [String: Location] = [:]
    if let list = node["items"], !list.isSequence {
      keys.problem("items must be a list", at: list.location)
    }
    for each in node["items"].items {
      guard let item = item(each) else { continue }
      if keys.checksKeys, let first = places.updateValue(item.location, forKey: item.id) {
        keys.problem("\(item.id) is already defined at \(first)", at: item.location)
      }
      items.append(item)
    }
    guard let name = keys.text(node, "checklist"), let title = keys.text(node, "title") else {
      return nil
    }
    return Checklist(name: name, title: title, document: keys.text(node, "document"), items: items)
  }

  private mutating func item(_ node: Node) -> ChecklistItem? {
    let known = [
      "id", "says", "lines", "weight", "decided-by", "evidence", "stated-by", "until", "not-yet",
      "joins", "happened", "proved-by",
    ]
    keys.check(node, known: known, needed: ["id", "says"])
    guard let id = keys.text(node, "id"), let says = keys.text(node, "says") else { return nil }
    var item = ChecklistItem(id: id, says: says, location: node["id"]?.location ?? node.location)
    item.lines = keys.text(node, "lines")
    item.statedBy = keys.text(node, "stated-by")
    item.notYet = keys.text(node, "not-yet")
    let proofs = keys.list(node, "proved-by")
    item.proofs = proofs
    let others = keys.list(node, "decided-by")
    item.rules = proofs.isEmpty ? others : proofs + others.filter { !proofs.contains($0) }
    item.joins = keys.list(node, "joins")
    item.happened = node["happened"].items.compactMap { incident($0) }
    if let weight = node["weight"] {
      if let number = weight.int, (0...100).contains(number) {
        item.weight = number
      } else {
        keys.problem("weight must be a number from 0 to 100", at: weight.location)
      }
    }
    if let evidence = node["evidence"] { item.evidence = demand(evidence) }
    if let until = node["until"] {
      if until.text == "required" {
        item.evidence = item.evidence ?? EvidenceDemand()
        item.evidence?.needsUntil = true
      } else {
        keys.problem("until must be 'required'", at: until.location)
      }
    }
    if !item.isDecided, item.joins.isEmpty {
      keys.problem(
        "\(id) needs one of decided-by, evidence, stated-by, joins or not-yet", at: item.location)
    }
    return item
  }

  private mutating func incident(_ node: Node) -> Incident? {
    let names = ["to", "year", "what", "source"]
    keys.check(node, known: names, needed: names)
    guard let to = keys.text(node, "to"), let what = keys.text(node, "what"),
      let source = keys.text(node, "source"), let year = node["year"]
    else { return nil }
    guard let number = year.int, (2014...9999).contains(number) else {
      keys.problem("year must be a year such as 2023", at: year.location)
      return nil
    }
    // It becomes a link in reports.
    guard source.hasPrefix("https://"), source.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }),
      source.pieces(atAnyOf: "()<>[]|\"") == [source[...]]
    else {
      keys.problem(
        "source must be the https URL of the report",
        at: node["source"]?.location ?? node.location)
      return nil
    }
    return Incident(to: to, year: number, what: what, source: source)
  }

  private mutating func demand(_ node: Node) -> EvidenceDemand {
    var demand = EvidenceDemand()
    if node.bool == true { return demand }
    keys.check(node, known: ["max-age", "needs-file", "asks", "holds", "parts"], needed: [])
    if let age = node["max-age"] {
      demand.maxAge = days(age.text ?? "")
      if demand.maxAge == nil {
        keys.problem("max-age must be a number of days such as 365d", at: age.location)
      }
    }
    if let file = node["needs-file"] {
      if let needed = file.bool {
        demand.needsFile = needed
      } else {
        keys.problem("needs-file must be true or false", at: file.location)
      }
    }
    for item in node["asks"].items {
      if let field: EvidenceField = keys.word(item, "asks") { demand.asks.append(field) }
    }
    if let content = node["holds"] { demand.holds = keys.word(content, "holds") }
    demand.parts = node["parts"].items.compactMap { part($0) }
    return demand
  }

  /// A part is a name, or a mapping with a name and the required content of its file.
  private mutating func part(_ node: Node) -> EvidencePart? {
    if let name = node.text { return EvidencePart(name: name) }
    keys.check(node, known: ["name", "holds"], needed: ["name"])
    guard let name = keys.text(node, "name") else { return nil }
    return EvidencePart(name: name, holds: node["holds"].flatMap { keys.word($0, "holds") })
  }

  private func days(_ text: String) -> Int? {
    guard text.utf8.last == UInt8(ascii: "d"), let days = Int(text.dropLast()),
      (1...36_500).contains(days)
    else { return nil }
    return days
  }
}
