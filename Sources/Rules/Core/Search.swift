import Text

extension Catalog {
  /// The rules that speak of all the words, the closest first.
  ///
  /// Ids, titles, headings and other tools' ids decide; only where none of these has the words do
  /// explanations, fixes and examples with their kinds and fields. `pdb`, `hpa` and the other short
  /// names of kubectl stand for their kinds.
  public static func search(_ words: [String]) -> [Rule] {
    let wanted = words.flatMap { $0.pieces { !$0.isLetter && !$0.isNumber } }
      .filter { $0.count > 1 }.map { shortNames[$0.lowercased()] ?? $0.lowercased() }
    if wanted.isEmpty { return [] }
    let ranked = rules.compactMap { rule -> (rule: Rule, rank: Int)? in
      rank(of: rule, wanted).map { (rule, $0) }
    }
    let best = ranked.filter { $0.rank < 2 }
    return (best.isEmpty ? ranked : best).enumerated()
      .sorted { ($0.element.rank, $0.offset) < ($1.element.rank, $1.offset) }.map(\.element.rule)
  }

  /// 0 where the id or the title has all words, 1 where other names help, 2 where only explanations
  /// and 3 where only examples do; nil where one is missing.
  private static func rank(of rule: Rule, _ words: [String]) -> Int? {
    var text = ""
    let texts: [() -> [String]] = [
      { [rule.id, rule.title, rule.problem] },
      { rule.aliases },
      { [rule.why, rule.fix.text] },
      { rule.examples.map(\.text) },
    ]
    for (rank, more) in texts.enumerated() {
      text += " " + more().joined(separator: " ").lowercased()
      if words.allSatisfy({ hasWord(text, beginningWith: $0) }) { return rank }
    }
    return nil
  }

  private static func hasWord(_ text: String, beginningWith word: String) -> Bool {
    text.ranges(of: word).contains { range in
      range.lowerBound == text.startIndex
        || !(text[text.index(before: range.lowerBound)].isLetter)
    }
  }

  /// `kubectl api-resources` and what people say.
  private static let shortNames = [
    "cj": "cronjob", "cm": "configmap", "crd": "customresourcedefinition", "deploy": "deployment",
    "ds": "daemonset", "ep": "endpoints", "hpa": "horizontalpodautoscaler", "ing": "ingress",
    "netpol": "networkpolic", "networkpolicy": "networkpolic", "ns": "namespace",
    "pc": "priorityclass", "pdb": "poddisruptionbudget", "psp": "podsecuritypolicy",
    "pv": "persistentvolume", "pvc": "persistentvolumeclaim", "quota": "quota",
    "sa": "serviceaccount", "sc": "storageclass", "sts": "statefulset", "svc": "service",
    "vpa": "verticalpodautoscaler",
  ]
}
