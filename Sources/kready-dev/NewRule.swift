import Inventory
import Rules
import Text

/// `kready-dev new-rule AREA/GOOD-STATE`: writes the file of a rule and its name in the area's list.
struct NewRule {
  static let usage = "kready-dev new-rule AREA/GOOD-STATE"

  private let id: String
  /// `Nodes`, which is also the folder.
  private let area: String
  /// `PodsPerNode`
  private let name: String

  static func run(_ arguments: [String]) {
    guard arguments.count == 1, let rule = NewRule(arguments[0]) else {
      return print("usage: \(usage), with an area of \(Catalog.areas.map { $0.id })")
    }
    do {
      print(try rule.write(into: "Sources/Rules"))
    } catch {
      print("\(error.path): \(error.reason)")
    }
  }

  init?(_ id: String) {
    let parts = id.pieces("/", keepingEmpty: true)
    guard parts.count == 2, let area = Catalog.areas.first(where: { $0.id == parts[0] }),
      !parts[1].isEmpty, parts[1].allSatisfy({ $0.isLowercase || $0.isNumber || $0 == "-" }),
      !Catalog.rules.contains(where: { $0.id == id })
    else { return nil }
    self.id = id
    self.area = "\(area)"
    name = parts[1].pieces("-").map { $0.prefix(1).uppercased() + $0.dropFirst() }
      .joined()
  }

  private var property: String { name.prefix(1).lowercased() + name.dropFirst() }

  /// Writes both files below the folder of the rules, and says what is left to do.
  func write(into folder: String) throws(FileError) -> String {
    let path = "\(folder)/\(area)/\(name).swift"
    let list = "\(folder)/\(area)/\(area).swift"
    let text = String(decoding: try FileSystem.read(list), as: UTF8.self)
    try FileSystem.write(source, to: path)
    try FileSystem.write(listed(in: text), to: list)
    return """
      Wrote \(path) and added it to \(list).
      Next: write its texts, examples and judgement, name it in an item of checklists/, and plant a
      fault for it in fixtures/faults/. The tests name whatever is missing.
      """
  }

  /// The area's list with the rule as its last.
  func listed(in text: String) -> String {
    guard let end = text.ranges(of: "\n  ]").last else { return text }
    return text[..<end.lowerBound] + "\n    \(property)," + text[end.lowerBound...]
  }

  private var source: String {
    """
    import Inventory
    import Kubernetes

    extension \(area) {
      static let \(property) = Rule(
        "\(id)",
        title: "The good state, as a sentence without a full stop",
        problem: "What is wrong, in a few words",
        severity: .medium, urgency: .fragile,
        why: "What breaks without it.",
        fix: "What to do about it.",
        needs: [.manifests],
        examples: \"""
          # passes
          -- Deployment --
          # fails
          -- Deployment ↓web --
          \""",
        judging: \\.workloads
      ) { workload, cluster in
        .passes
      }
    }

    """
  }
}
