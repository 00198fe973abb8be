import Assessment
import Engine
import Text

extension Format {
  /// Workflow commands, which GitHub shows on the lines of a pull request.
  ///
  /// https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands
  public static let github = Format(
    name: "github", summary: "annotations for a GitHub Actions job"
  ) { audit, style, out in
    for (command, texts) in [
      ("error", audit.failuresBesideFindings(style)), ("notice", audit.warnings),
    ] {
      for text in texts {
        out += "::\(command) title=\(Product.name)::\(escaped(text, ["%", "\r", "\n"]))\n"
      }
    }
    let annotations = audit.annotations(style)
    let open = annotations.filter { $0.state == .open }
    // Of each kind, GitHub shows the first ten of a step.
    let errors = varied(open.filter { $0.rule.severity >= .high }).prefix(10)
    let warnings = varied(open.filter { $0.rule.severity == .medium }).prefix(10)
    for (command, shown) in [("error", errors), ("warning", warnings)] {
      for annotation in shown { out += line(command, annotation) }
    }
    var words: [String] = []
    let rest = open.count - errors.count - warnings.count
    if rest > 0 { words.append("\(counted(rest, "more finding")) in the report") }
    for state in [Finding.State.baseline, .waived] {
      let count = annotations.count { $0.state == state }
      if count > 0 { words.append("\(count) \(state == .waived ? "waived" : "known before")") }
    }
    if !words.isEmpty {
      out += "::notice title=\(Product.name)::\(words.joined(separator: ", "))\n"
    }
  }
}

/// The worst first, and of equal ones the first of each rule, so that no rule takes all places.
private func varied(_ annotations: [Annotation]) -> [Annotation] {
  var counts: [String: Int] = [:]
  let ranked = annotations.enumerated().map { index, annotation in
    let turn = counts[annotation.rule.id, default: 0]
    counts[annotation.rule.id] = turn + 1
    return (annotation: annotation, turn: turn, index: index)
  }
  return ranked.sorted { a, b in
    let (one, other) = (a.annotation.rule.severity, b.annotation.rule.severity)
    return one == other ? (a.turn, a.index) < (b.turn, b.index) : one > other
  }.map(\.annotation)
}

private func line(_ command: String, _ annotation: Annotation) -> String {
  let place = annotation.place
  let properties = [
    ("file", visible(place.path)), ("line", "\(place.start.line)"),
    ("endLine", "\(place.end.line)"),
    ("col", "\(place.start.column)"), ("endColumn", "\(place.end.column)"),
    ("title", annotation.rule.problem),
  ]
  let list = properties.map { "\($0)=\(escaped($1, ["%", "\r", "\n", ":", ","]))" }
  let text = escaped(annotation.text, ["%", "\r", "\n"])
  return "::\(command) \(list.joined(separator: ","))::\(text)\n"
}

/// Escapes characters as the runner reads them.
///
/// https://github.com/actions/runner/blob/main/src/Runner.Common/ActionCommand.cs
private func escaped(_ text: String, _ special: Set<Unicode.Scalar>) -> String {
  var out = ""
  for scalar in text.unicodeScalars {
    if special.contains(scalar) {
      out += "%" + hexadecimal([UInt8(truncatingIfNeeded: scalar.value)]).uppercased()
    } else {
      out.unicodeScalars.append(scalar)
    }
  }
  return out
}
