public import Assessment
import Inventory
import Text

/// The file that `--write-baseline` writes.
public enum BaselinePage {
  /// One line for each finding, so that version control shows what came and went.
  public static func text(_ baseline: Baseline) -> String {
    var page = """
      # Findings that do not fail the gate of kready audit --baseline THIS-FILE.
      # Written by --write-baseline; pipelines should take it from the target branch.
      apiVersion: kready/v1
      kind: Baseline
      findings:\(baseline.entries.isEmpty ? " []" : "")

      """
    for entry in baseline.entries {
      var members = [("id", entry.id), ("rule", entry.rule)]
      if let cluster = entry.cluster { members.append(("cluster", cluster)) }
      members.append(("subject", entry.subject))
      if let object = entry.object {
        members.append(("kind", object.kind))
        if let namespace = object.namespace { members.append(("namespace", namespace)) }
        members.append(("name", object.name))
      }
      if let file = entry.file { members.append(("file", file)) }
      if let message = entry.message { members.append(("message", message)) }
      var written =
        members.map { "\($0.0): \(quoted($0.1))" } + (entry.isMitigated ? ["mitigated: true"] : [])
      if !entry.details.isEmpty {
        written.append("details: [\(entry.details.map(quoted).joined(separator: ", "))]")
      }
      page += "- {\(written.joined(separator: ", "))}\n"
    }
    if let name = baseline.environment { page += "environment: \(quoted(name))\n" }
    guard let scope = baseline.scope, !baseline.usedObjects.isEmpty else { return page }
    page +=
      "# In an audit of the same input, deleting one of these while it is needed is a finding.\n"
    page += "input: \(quoted(scope))\nusedObjects:\n"
    for used in baseline.usedObjects {
      let cluster = used.cluster.map { ", cluster: \(quoted($0))" } ?? ""
      page += "- {object: \(quoted(used.title)), file: \(quoted(used.file))\(cluster)}\n"
    }
    return page
  }

  /// `34 findings, 2 new and 5 removed since it was last written`
  public static func summary(_ new: Baseline, before: Baseline?) -> String {
    let count = counted(new.entries.count, "finding")
    guard let before else { return count }
    let (old, now) = (Set(before.entries.map(\.id)), Set(new.entries.map(\.id)))
    return "\(count), \(now.subtracting(old).count) new and \(old.subtracting(now).count) removed"
      + " since it was last written"
  }

  private static func quoted(_ text: String) -> String {
    var writer = JSONWriter()
    writer.string(nil, text)
    return writer.text
  }
}
