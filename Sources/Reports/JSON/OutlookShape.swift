import Assessment

extension Shape<Outlook> {
  static let outlook = Shape(
    nil, "what survives when something fails; null if the input does not show it",
    [
      .text("summary", "what may be lost, as a sentence") { $0.summary },
      .objects("columns", "what the cells of each loss are about", .column) { $0.columns },
      .objects("losses", "the worst first; those without any effect are left out", .row) {
        $0.rows
      },
      .optionalObject("controlPlane", .ladder) { $0.ladder },
      .texts("assumptions") { $0.assumptions },
    ])
}

extension Shape<HostLadder> {
  fileprivate static let ladder = Shape(
    nil, "how far the control plane is from one host to several zones; null if it is not known",
    [
      .number("step", "from 1") { $0.step },
      .number("steps", "how many steps there are") { _ in HostLadder.steps },
      .text("state") { $0.state },
      .optionalText("next", "what the next step requires") { $0.next },
      .optionalText("reason", "why the existing hosts cannot do better") { $0.reason },
    ])
}

extension Shape<Outlook.Column> {
  fileprivate static let column = Shape(
    nil, nil,
    [
      .text("name", "API, DNS, ingress, or a workload") { $0.name },
      .text("now", "what runs, and what should run") { $0.now },
    ])
}

extension Shape<Outlook.Row> {
  fileprivate static let row = Shape(
    nil, nil,
    [
      .text("kind", "node, host, zone, region, a declared kind such as rack, or drain") { $0.kind },
      .texts("names", "several where each alone has this effect") { $0.names },
      .texts("inside", "the nodes and hosts that fail together") { $0.inside },
      .texts("cells", "for each column what is left, DOWN, STUCK, or · for no change") {
        $0.cells.map(\.text)
      },
      .text("back", "what comes back by itself, and when") { $0.back },
      .optionalText(
        "survives",
        "yes if everything keeps running or comes back by itself; null if that depends on unknowns"
      ) { $0.survives.map { $0 ? "yes" : "no" } },
    ])
}
