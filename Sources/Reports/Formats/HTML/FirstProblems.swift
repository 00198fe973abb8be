import Assessment
import Engine
import Inventory
import Text

extension HTMLWriter {
  /// More problems than this are folded.
  private static let mostOpen = 12

  /// What blocks go-live, or the first risks if nothing does.
  mutating func firstProblems(_ audit: Audit, _ style: Style) {
    let problems = audit.firstProblems
    if problems.isEmpty { return }
    section(audit.blockingProblems.isEmpty ? "Open risks" : "What blocks go-live") { html in
      let numbered = problems.enumerated().map { (number: $0 + 1, problem: $1) }
      html.list(numbered.prefix(Self.mostOpen), style)
      let rest = numbered.dropFirst(Self.mostOpen)
      if rest.isEmpty { return }
      html.element(.details) { html in
        html.element(.summary, "and \(counted(rest.count, "more problem"))")
        html.list(rest, style)
      }
    }
  }

  private mutating func list(
    _ problems: ArraySlice<(number: Int, problem: Problem)>, _ style: Style
  ) {
    element(.ol, ["class": "problems"]) { html in
      for (number, problem) in problems {
        html.element(.li) { $0.problem(problem, number, style) }
      }
    }
  }

  private mutating func problem(_ problem: Problem, _ number: Int, _ style: Style) {
    element(.span, ["class": "number"], "\(number)")
    element(.h3, problem.sentence(below: style.root))
    if let consequence = problem.consequence { element(.p, consequence) }
    if let example = problem.example(below: style.root) { element(.p, example) }
    let fixes = problem.fixes(below: style.root)
    for fix in fixes.prefix(2) { element(.p, ["class": "fix"], fix.whole) }
    if fixes.count > 2 {
      element(.p, "and \(counted(fixes.count - 2, "other fix", plural: "other fixes"))")
    }
    element(.p, ["class": "place"]) { html in
      html.severity(problem.severity)
      let place = problem.place(below: style.root)
      html.write(" · ")
      html.element(.code, place.first)
      html.write("\(place.more) · ")
      html.element(.a, ["href": "#\(problem.rule.anchor)"], problem.rule.id)
    }
  }
}

extension Rule {
  /// The id of its findings in the page.
  var anchor: String { group.replacing("/", with: "-") }
}
