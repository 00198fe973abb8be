import Assessment
import Inventory
import Reports
import Text

extension Command {
  static let initialise = Command(
    name: .initialise, aliases: [],
    synopsis: "config|waivers|evidence|topology|checklist [CHECKLIST]",
    summary: "Print a template for a document of your own.",
    examples: [
      ("kready init config > .kready.yaml", "flags and severities for every run"),
      ("kready init waivers > waivers.yaml", "accepted findings, with reason and expiry"),
      ("kready init evidence > evidence.yaml", "what a cluster's files cannot show"),
      ("kready init evidence running-in-production", "the evidence for one checklist"),
      ("kready init topology > topology.yaml", "which hosts fail together"),
      ("kready init checklist > checklist.yaml", "your own requirements"),
    ]
  ) { request in
    let names = ["config", "waivers", "evidence", "topology", "checklist"]
    try request.checkWords(
      atMost: request.words.first == "evidence" ? 2 : 1, hint: "to write a file: > FILE")
    let today = (request.now ?? Clock.now).date
    switch request.words.first {
    case "config": try Output.print(Request.template)
    case "waivers": try Output.print(DocumentTemplate.waivers)
    case "topology": try Output.print(DocumentTemplate.topology)
    case "checklist": try Output.print(DocumentTemplate.checklist)
    case "evidence":
      let library = try Checklists.library()
      let name = request.words.dropFirst().first ?? "production"
      let checklist = try Checklists.named(name, in: library)
      try Output.print(
        EvidenceTemplate.text(own(checklist, library), title: checklist.title, on: today))
    case let word?:
      throw UsageError(
        "unknown template \(visible(word)) (\(names.joined(separator: ", ")))", word, among: names)
    case nil:
      throw UsageError("missing argument", hint: "specify \(names.joined(separator: ", "))")
    }
    return .passed
  }

  /// The items of the checklist, with items that join others replaced by those: each record is for
  /// one original item.
  private static func own(_ checklist: Checklist, _ library: Library) -> [ChecklistItem] {
    var seen: Set<String> = []
    return checklist.items.flatMap { item in
      item.joins.isEmpty ? [item] : item.joins.compactMap { library.item($0)?.item }
    }.filter { seen.insert($0.id).inserted }
  }
}
