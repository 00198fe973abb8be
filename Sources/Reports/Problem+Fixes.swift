import Assessment
import Engine
import Text

extension Problem {
  /// Each fix once. Where subjects need different ones, each begins with its subjects: `db, redis: `.
  func fixes(below root: String?) -> [Advice] {
    var groups: [FixGroup] = []
    var indices: [String: Int] = [:]
    // By a fix, the message that it needs and that the heading does not show.
    var messages: [String: String] = [:]
    for (finding, name) in zip(findings, self.names(below: root)) {
      let index = indices[finding.advice.text] ?? indices[finding.patternOfFix] ?? groups.count
      if index == groups.count {
        groups.append(FixGroup(advice: finding.advice))
        indices[finding.advice.text] = index
        indices[finding.patternOfFix] = index
        if rule.fix.needsMessage, finding.message != findings.first?.message {
          messages[finding.advice.text] = finding.sentence(below: root)
        }
      }
      if groups[index].advice.text == finding.advice.text {
        groups[index].exact.add(name)
      } else {
        groups[index].alike.add(name)
      }
    }
    // A fix that only adds to another one for the same subjects stands for both.
    let first = groups.prefix(8)
    groups.removeAll { group in
      first.contains {
        $0.advice.text != group.advice.text && $0.advice.text.hasPrefix(group.advice.text)
          && $0.exact.list == group.exact.list && $0.alike.list == group.alike.list
      }
    }
    groups = FixGroup.withoutRepetitions(groups)
    let all = Set(self.names(below: root)).count
    return groups.map { group in
      let (advice, exact, alike) = (group.advice, group.exact, group.alike)
      let isFirst = advice.text == groups[0].advice.text
      let isForAll = alike.list.isEmpty && (groups.count == 1 || exact.list.count == all && isFirst)
      var scope = isForAll ? "" : "\(exact.list.shortList(3)): "
      if !isFirst, let message = messages[advice.text] {
        let more = exact.list.count - 1
        scope = (more == 0 ? message : message.counting(counted(more, "similar finding"))) + ". "
      }
      // A fix that is only a command has to stay one.
      let lead = advice.text.hasSuffix(".") ? " Do" : " # Do"
      let others = alike.list.isEmpty ? "" : "\(lead) the same for \(alike.list.shortList(3))."
      return advice.reworded(scope + advice.text + others)
    }
  }
}

/// A fix, and the subjects that need it to the letter or with other names.
private struct FixGroup {
  var advice: Advice
  var exact = Names()
  var alike = Names()

  /// Prints the steps that the first fix shares with others only once.
  static func withoutRepetitions(_ groups: [FixGroup]) -> [FixGroup] {
    guard groups.count > 1 else { return groups }
    if let joined = withSharedSteps(groups) { return joined }
    var groups = groups
    for (longer, shorter) in [(groups[0], groups[1]), (groups[1], groups[0])] {
      guard let more = longer.advice.adds(to: shorter.advice) else { continue }
      groups[0] = groups[0].joined(with: groups[1], as: shorter.advice)
      groups[1] = FixGroup(advice: longer.advice.reworded(more), exact: longer.exact + longer.alike)
      return groups
    }
    if let short = groups[1].advice.text(after: groups[0].advice, "Same steps as above.") {
      groups[1].advice = groups[1].advice.reworded(short)
    }
    return groups
  }

  /// Joins the fixes that differ from the first only in optional steps. These steps come last, with
  /// the subjects that need them; nil if there is nothing to join.
  private static func withSharedSteps(_ groups: [FixGroup]) -> [FixGroup]? {
    let first = groups[0].advice
    func isVariant(_ group: FixGroup) -> Bool { group.advice.isVariant(of: first) }
    let variants = groups.prefix(16).filter(isVariant)
    guard variants.count > 1 else { return nil }
    let shared = first.sentences.filter { step in
      variants.allSatisfy { $0.advice.sentences.contains(step) }
    }
    var steps: [(text: String, names: Names)] = []
    for variant in variants {
      for step in variant.advice.sentences where !shared.contains(step) {
        let text = step.hasPrefix("Add ") ? "also add \(step.dropFirst(4))" : "a\(step.dropFirst())"
        let index = steps.firstIndex { $0.text == text } ?? steps.count
        if index == steps.count { steps.append((text, Names())) }
        steps[index].names = steps[index].names + variant.exact + variant.alike
      }
    }
    let own = steps.map { " For \($0.names.list.shortList(3)), \($0.text)." }.joined()
    let advice = first.reworded(shared.joined(separator: ". ") + "." + own)
    let all = variants.dropFirst().reduce(variants[0]) { $0.joined(with: $1, as: advice) }
    return [all] + groups.prefix(16).filter { !isVariant($0) } + groups.dropFirst(16)
  }

  private func joined(with other: FixGroup, as advice: Advice) -> FixGroup {
    FixGroup(advice: advice, exact: exact + other.exact, alike: alike + other.alike)
  }
}
