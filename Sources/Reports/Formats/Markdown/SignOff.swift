import Assessment
import Engine
import Inventory
import Text

extension MarkdownWriter {
  /// The page that is signed: items, evidence, open risks and signatures of each checklist.
  mutating func signOff(_ audit: Audit) {
    let titles = audit.checklists.map { plain($0.checklist.title) }.joined(separator: ", ")
    heading(1, titles)
    about(audit)
    clusters(audit)
    for result in audit.checklists {
      if audit.checklists.count > 1 { heading(2, plain(result.checklist.title)) }
      items(result)
    }
    let results = audit.checklists.flatMap(\.items)
    // Nobody signs a list of outages.
    guard results.contains(where: { $0.item.happened.isEmpty }) else { return }
    let records = Self.records(of: results)
    evidence(records)
    risks(audit, results)
    signatures(records)
  }

  private mutating func about(_ audit: Audit) {
    let context = audit.context
    var cluster = [context.clusterName ?? context.environment ?? ""].filter { !$0.isEmpty }
    if let version = context.kubernetesVersion { cluster.append("Kubernetes \(version)") }
    if !context.hosts.isEmpty { cluster.append(counted(context.hosts.count, "host")) }
    cluster.append(
      "\(counted(context.inputs.objects, "object")) in \(counted(context.inputs.files, "file"))")
    let score = audit.shownScore.map { ", score \($0) of 100" } ?? ""
    table(
      ["", ""],
      [
        ["Cluster", plain(cluster.joined(separator: ", "))],
        ["As of", context.now.date],
        ["Result", "**\(audit.readiness.rawValue)**\(score)"],
        ["Checked with", "\(Product.name) \(Product.version)"],
      ])
    if let excluded = context.inputs.exclusion(quote: "`") {
      paragraph("Not checked: \(excluded).")
    }
    for notice in context.inputs.notices { paragraph("Note: \(plain(notice)).") }
    if let gap = audit.caveat ?? context.gap { paragraph(plain(gap)) }
    notJudged(audit)
    rules(audit.choice, most: .max)
  }

  private mutating func items(_ result: ChecklistResult) {
    let counts = ItemResult.Status.allCases.map { "\(result.count($0)) \($0.words.lowercased())" }
    paragraph("Items: \(counts.joined(separator: ", ")).")
    let incidents = result.possibleIncidents.map { "[\(plain($0.name))](\($0.source))" }
    if !incidents.isEmpty {
      paragraph("Could happen here too: \(incidents.joined(separator: ", ")).")
    }
    table(
      ["Item", "Requirement", "Result", "Evidence"],
      result.items.map { item in
        [
          plain(item.item.id), plain(item.item.says),
          item.status == .failed ? "**failed**" : item.status.words, basis(item),
        ]
      })
  }

  /// Who confirmed the item and when, or what is missing.
  private func basis(_ result: ItemResult) -> String {
    if result.status == .notAssessed { return plain("needs " + (result.reason ?? "more input")) }
    var names: [String] = []
    for record in result.records.filter(\.holds).map(\.record) {
      let name = [record.by, record.on?.date].compactMap { $0 }.joined(separator: ", ")
      if !name.isEmpty, !names.contains(name) { names.append(name) }
    }
    if result.status == .passed, !result.item.rules.isEmpty { names.insert("files", at: 0) }
    if result.status == .failed {
      let incidents = result.item.happened.map { "\($0.name): \($0.what)" }
      names = incidents.isEmpty ? [result.reason ?? "see the open risks"] : incidents
    }
    return plain(names.joined(separator: "; "))
  }

  /// The records behind the items, each once.
  private static func records(of results: [ItemResult]) -> [Statement] {
    var seen: Set<Location> = []
    return results.flatMap(\.records).filter { seen.insert($0.record.location).inserted }
  }

  private mutating func evidence(_ records: [Statement]) {
    heading(2, "Evidence")
    if records.isEmpty { return paragraph("None. `kready init evidence` prints a template.") }
    table(
      ["Item", "What was done or checked", "By", "On", "File", "Valid"],
      records.map { statement in
        let record = statement.record
        let title = record.title.isEmpty ? statement.item?.says ?? "" : record.title
        let days = statement.daysLeft.map { "for \(counted($0, "day"))" } ?? "yes"
        return [
          plain(record.item), plain((record.part.map { "\($0): " } ?? "") + title),
          plain(record.by ?? ""), record.on?.date ?? "", plain(record.file ?? ""),
          statement.problem.map { "**no**: \(plain($0))" } ?? days,
        ]
      })
  }

  /// What is wrong, with an owner: who stated the evidence of the same item, or nobody yet.
  private mutating func risks(_ audit: Audit, _ results: [ItemResult]) {
    heading(2, "Open risks")
    let failed = results.filter { $0.status == .failed }
    var rows: [[String]] = []
    // A baseline or a waiver opens the gate, but the risk remains.
    let excused = [Finding.State.baseline, .waived].flatMap { state in
      Problem.list(audit.findings.filter { $0.state == state })
    }
    for problem in audit.problems + excused where problem.severity > .info {
      let state = problem.findings.first?.state ?? .open
      let note = state == .open ? "" : " (\(state.rawValue))"
      let rules = [problem.rule.id] + problem.effects.map(\.id)
      let items = failed.filter { $0.item.rules.contains(where: rules.contains) }
      let owners = items.flatMap { $0.owners(of: rules) }
      rows.append([
        problem.severity.rawValue + note, plain(problem.sentence()),
        plain(items.map(\.item.id).joined(separator: ", ")), Self.names(owners), "",
      ])
    }
    for result in failed {
      for statement in result.records {
        guard let problem = statement.problem else { continue }
        let record = statement.record
        rows.append([
          "evidence", plain("The record for \(record.item) \(problem)"), plain(result.item.id),
          plain(record.by ?? ""), "",
        ])
      }
    }
    if rows.isEmpty {
      paragraph(
        audit.readiness == .notAudited
          ? "Nothing was audited." : "None were found in the checks that ran.")
    }
    table(["Severity", "Risk", "Items", "Owner", "Fixed on"], rows)
    let unknown = results.count { $0.status == .notAssessed }
    if unknown > 0 {
      paragraph(
        "\(counted(unknown, "item")) could not be assessed. By signing, you accept this risk.")
    }
  }

  private static func names(_ names: [String]) -> String {
    var seen: Set<String> = []
    return plain(names.filter { seen.insert($0).inserted }.joined(separator: ", "))
  }

  /// A line for each person or team that stated evidence, and two to fill in.
  private mutating func signatures(_ records: [Statement]) {
    heading(2, "Signatures")
    var names: [String] = []
    for name in records.compactMap(\.record.by) where !names.contains(name) { names.append(name) }
    let rows = names.map { [plain($0), "evidence", "", ""] }
    table(
      ["Name", "For", "Date", "Signature"],
      rows + [["", "operation", "", ""], ["", "approval", "", ""]])
  }
}

extension ItemResult {
  /// Who stated evidence for the parts of the item that the rules decide.
  fileprivate func owners(of rules: [String]) -> [String] {
    let parts = (item.parts.isEmpty ? [item] : item.parts).filter {
      $0.rules.contains(where: rules.contains)
    }
    let ids = Set(parts.map { $0.id.lowercased() })
    return records.filter { ids.contains($0.record.item.lowercased()) }.compactMap(\.record.by)
  }
}
