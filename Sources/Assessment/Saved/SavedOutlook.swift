import Inventory
import YAML

extension Outlook {
  /// What a saved report says; nil if it says nothing.
  init?(saved node: Node?) {
    guard let node, !node.isNull else { return nil }
    self.init(
      columns: node["columns"].items.map {
        Column(name: $0["name"]?.text ?? "", now: $0["now"]?.text ?? "")
      },
      rows: node["losses"].items.map { row in
        Row(
          kind: row["kind"]?.text ?? "", names: row["names"].texts, inside: row["inside"].texts,
          cells: row["cells"].texts.map(Cell.init(saved:)), back: row["back"]?.text ?? "",
          survives: row["survives"]?.text.map { $0 == "yes" })
      },
      summary: node["summary"]?.text ?? "", ladder: HostLadder(saved: node["controlPlane"]),
      assumptions: node["assumptions"].texts)
  }
}

extension HostLadder {
  fileprivate init?(saved node: Node?) {
    guard let node, let step = node["step"].amount() else { return nil }
    self.init(
      step: step, state: node["state"]?.text ?? "", next: node["next"]?.text,
      reason: node["reason"]?.text)
  }
}

extension Outlook.Cell {
  fileprivate init(saved text: String) {
    switch text {
    case "DOWN": self = .down
    case "STUCK": self = .stuck
    case "·": self = .same
    default: self = .less(text)
    }
  }
}
