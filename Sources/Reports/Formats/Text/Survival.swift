import Assessment
import Text

extension Paper {
  /// What is left when some of the cluster fails, a row for each thing that can.
  mutating func outlook(_ outlook: Outlook?) {
    guard let outlook else {
      guard style.views.contains(.survival) else { return }
      line(ink(" WHAT SURVIVES", .bold) + "    the input shows neither nodes nor the control plane")
      line()
      return
    }
    line(ink(" WHAT SURVIVES", .bold))
    paragraph(visible(outlook.summary), indent: 1)
    let table = OutlookLayout(outlook, width: width)
    row("", outlook.columns.map { visible($0.name) }, "back by itself", table)
    row("now", outlook.columns.map(\.now), "", table)
    let most = style.showsAll || style.views.contains(.survival) ? 60 : 12
    for each in outlook.rows.prefix(most) {
      var title = "\(each.kind) \(each.names.joined(separator: " "))"
      if !each.inside.isEmpty { title += "  " + each.inside.joined(separator: " ") }
      row(visible(title), each.cells.map(\.text), visible(each.back), table)
    }
    if outlook.rows.count > most {
      line("   and \(counted(outlook.rows.count - most, "more row"))")
    }
    if let ladder = outlook.ladder { paragraph(visible(ladder.sentence), indent: 1) }
    for assumption in outlook.assumptions { paragraph(visible(assumption), indent: 1) }
    line()
  }

  private mutating func row(
    _ title: String, _ cells: [String], _ end: String, _ table: OutlookLayout
  ) {
    var text = " " + fitted(title, table.title)
    for (cell, width) in zip(cells, table.cells) {
      let padded = fitted(cell, width)
      text += " " + (["DOWN", "STUCK"].contains(cell) ? ink(padded, .red) : padded)
    }
    let lines = wrapped(end, table.end)
    line((text + "  " + (lines.first ?? "")).trimmedEnd)
    for rest in lines.dropFirst() { line(blanks(width - table.end) + rest) }
  }
}

/// The widths of the columns.
private struct OutlookLayout {
  let cells: [Int]
  let title: Int
  let end: Int

  init(_ outlook: Outlook, width: Int) {
    cells = outlook.columns.map { min(max(columns(visible($0.name)), 5), 10) }
    let taken = cells.reduce(0) { $0 + $1 + 1 }
    title = max(14, min(28, (width - taken) / 2 - 2))
    end = max(12, width - title - taken - 3)
  }
}

extension Outlook.Cell {
  var text: String {
    switch self {
    case .same: "·"
    case .less(let left): left
    case .down: "DOWN"
    case .stuck: "STUCK"
    }
  }
}

extension HostLadder {
  /// `Availability of the control plane, level 5 of 8: API servers on two hosts. Next: a third host.`
  var sentence: String {
    let parts = [
      "Control-plane availability, level \(step) of \(Self.steps): \(state).", reason,
    ]
    return (parts + [next.map { "Next: \($0)." }]).compactMap { $0 }.joined(separator: " ")
  }
}
