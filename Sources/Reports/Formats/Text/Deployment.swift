import Assessment
import Engine
import Inventory
import Text

extension Paper {
  /// A line for each cluster or environment that the inputs describe.
  mutating func clusters(_ audit: Audit) {
    if audit.others.isEmpty { return }
    let all = [audit] + audit.others
    let names = all.map { columns(visible($0.context.environment ?? "")) }
    // The other columns take 56.
    let longest = min(names.max() ?? 0, max(width - 56, 12))
    // `prod` and `dev` may be namespaces of one cluster.
    let areEnvironments = all.allSatisfy {
      EnvironmentRank($0.context.environment ?? "") != .unknown
    }
    let heading = areEnvironments ? " ENVIRONMENTS" : " CLUSTERS"
    line(ink(heading, .bold) + ink("    the findings below are for the first", .faint))
    for each in all {
      var name: String = visible(each.context.environment ?? "")
      // `--cluster` needs the whole name.
      if columns(name) > longest {
        line("   " + name)
        name = ""
      }
      let score = each.shownScore.map { "\($0)/100" } ?? "n/a"
      var row = "   \(fitted(name, longest))  "
      row += ink(fitted(each.readiness.rawValue, 16), each.readiness.ink)
      row += "  \(fitted(score, 7, .right))"
      for severity in [Severity.critical, .high] {
        row +=
          "  \(fitted("\(each.count(severity))", 3, .right)) \(severity.rawValue)"
      }
      line((row + (each.context.isBesideProduction ? " *" : "")).trimmedEnd)
    }
    let note =
      all.contains { $0.context.isBesideProduction }
      ? "* judged less strictly than production; --cluster NAME judges one in full"
      : "--cluster NAME selects another one"
    line(ink("   " + note, .faint))
    let countsKnown = all.contains { cluster -> Bool in
      cluster.findings.contains { $0.state != .open && $0.severity >= .high }
    }
    if countsKnown { line(ink("   these counts include known and waived findings", .faint)) }
    if audit.others.contains(where: { $0.readiness == .incomplete }) {
      line(ink("   INCOMPLETE: too little of the cluster could be judged for a verdict", .faint))
    }
    if let note = audit.noteOnExitCode { paragraph(visible(note), indent: 3) }
    for text in audit.problemsOfOthers(below: style.root) { paragraph(visible(text), indent: 3) }
    line()
  }

  /// What the inputs deploy from elsewhere, with the commands that bring it.
  mutating func notJudged(_ notes: DeploymentNotes) {
    if notes.missing.isEmpty { return }
    let grouped = Dictionary(grouping: notes.missing, by: \.kind)
    let kinds = DeploymentNotes.Missing.Kind.allCases.filter { grouped[$0] != nil }
    let words = kinds.map { kind in
      let names = Set(grouped[kind, default: []].map(\.name))
      return kind.phrase(for: names.count)
    }
    line(" \(ink("NOT JUDGED", .bold))  \(words.joined(separator: ", "))")
    for command in notes.commands { line("             $ \(visible(command))") }
    // No command brings these.
    for name in Set(notes.missing.filter(\.kind.isPath).map(\.shownName)).sorted().prefix(5) {
      line("             \(visible(name))")
    }
    line()
  }

  /// What was left out, because nothing deploys it; whether there is any.
  mutating func leftOut(_ notes: DeploymentNotes) -> Bool {
    let texts = notes.textsOnLeftOut(below: style.root)
    for text in texts { paragraph(visible(text), indent: 3, lead: " ") }
    return !texts.isEmpty
  }
}

extension DeploymentNotes.Missing {
  /// The path `.` says nothing without the object that names it.
  fileprivate var shownName: String {
    guard ["", ".", "./", "/"].contains(name) else { return name }
    return "the repository named in \(place.path.shownPath)"
  }
}

extension DeploymentNotes {
  /// What was left out, because nothing deploys it.
  func textsOnLeftOut(below root: String?) -> [String] {
    func shown(_ path: String) -> String {
      path.isEmpty || path == root || path == "."
        ? "the top folder" : path.shownPath.path(below: root)
    }
    func naming(_ first: String, of count: Int) -> String {
      (count == 1 ? ": " : ", such as ") + shown(first)
    }
    var texts: [String] = []
    let refused = refused.filter { !$0.isBuilt }
    if let first = refused.first {
      let count = counted(Set(refused.map(\.subject)).count, "kustomization")
      texts.append(
        "the output of \(count) that cannot be built (see \(shown(first.subject))); the source manifests are audited instead, possibly without their patches"
      )
    }
    // Not all Kustomizations in these templates are followed.
    let maker = missing.first {
      $0.kind == .gitOpsSet
        || $0.kind == .resourceSet && $0.place.file.bytes.holds("resourcesTemplate:")
    }
    let unused =
      maker.map { "that only a \($0.kind.rawValue) may deploy" } ?? "not known to be deployed"
    if let first = forgotten.first {
      // Other kustomizations may use what is in its folder.
      let count = counted(forgotten.count, "kustomization file")
      let which = forgotten.count == 1 ? "," : ", such as the one"
      texts.append("\(count) \(unused)\(which) in \(shown(first)) (--all-files)")
    }
    if let first = undeployed.first {
      let count = counted(undeployed.count, "manifest")
      texts.append("\(count) \(unused)\(naming(first, of: undeployed.count)) (--all-files)")
    }
    if let first = variants.first {
      let count = counted(variants.count, "variant")
      let judged = judgedInstead[first].map(shown) ?? "other files"
      let isTop = shown(first) == shown(".")
      let audit =
        isTop ? "kubectl kustomize \(root ?? ".") | kready audit -" : "audit it separately"
      let rest = partlyJudged.contains(first) ? "its other objects are judged; " : ""
      let reason =
        overlaysOfFleet.contains(first)
        ? "which Fleet applies only to other clusters"
        : "which repeats objects of \(judged) (\(rest)\(audit))"
      texts.append("\(count)\(naming(first, of: variants.count)), \(reason)")
    }
    if !setAside.isEmpty {
      let total = setAside.values.reduce(0, +)
      let count = counted(total, "manifest")
      let folders = placesSetAside.map { $0.hasSuffix("/") ? $0 : "\($0) files" }
      // Many folders can have such a name.
      let example = firstSetAside.map { naming($0, of: total) } ?? ""
      texts.append("\(count) in \(folders.joined(separator: ", "))\(example) (--all-files)")
    }
    return texts
  }

  /// `examples/` for a folder, and `sample` for a kind of files.
  var placesSetAside: [String] {
    setAside.keys.sorted().map { kindsSetAside.contains($0) ? $0 : $0 + "/" }
  }
}
