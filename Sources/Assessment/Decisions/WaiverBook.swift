import Engine
import Inventory
import Kubernetes
import Text
import YAML

/// The waivers of an audit: which hold, and which findings each accepts.
struct WaiverBook {
  private let waivers: [(waiver: Waiver, problem: String?)]
  /// Those that hold, by the `group` of the rule.
  private let valid: [String: Candidates]
  private let lapsed: [String: Candidates]
  private let now: Timestamp
  private let mitigations: Mitigations

  init(_ waivers: [Waiver], rules: [Rule], chosen: [Rule], now: Timestamp, mitigations: Mitigations)
  {
    let ran: Set<String> = waivers.isEmpty ? [] : Set(chosen.map(\.id))
    self.now = now
    self.mitigations = mitigations
    var valid: [String: Candidates] = [:]
    var lapsed: [String: Candidates] = [:]
    var byName: [String: [Rule]] = [:]
    self.waivers = waivers.map { waiver in
      // Another tool's id can stand for several rules, each with its own severity.
      let named = byName[waiver.rule] ?? rules.filter { $0.isNamed(waiver.rule) }
      byName[waiver.rule] = named
      var first: String? = named.isEmpty ? "unknown rule" : nil
      for rule in named {
        let problem = Self.problem(waiver, rule, now)
        for level in [rule, rule.mitigated] {
          if problem == nil, level.severity <= (waiver.severity ?? Severity.critical) {
            valid[level.group, default: Candidates()].append(waiver)
          } else {
            lapsed[level.group, default: Candidates()].append(waiver)
          }
        }
        first = first ?? problem
      }
      if first == nil, !named.contains(where: { ran.contains($0.id) }) {
        first = "its rule did not run"
      }
      return (waiver, first)
    }
    self.valid = valid
    self.lapsed = lapsed
  }

  /// Why a waiver accepts nothing of a rule; nil if it holds.
  private static func problem(_ waiver: Waiver, _ rule: Rule, _ now: Timestamp) -> String? {
    if waiver.reason.isEmpty { return "no reason" }
    if waiver.isInline, waiver.reason.hasPrefix("severity=") { return "unknown severity" }
    if waiver.isInline, waiver.severity == nil, waiver.hasLimitInReason {
      return "the severity must come before the reason"
    }
    if waiver.isInline, rule.severity == .critical {
      return "critical findings can be waived only in a file named with --waivers"
    }
    guard let until = waiver.until else {
      if waiver.isInline, waiver.hasEndInReason {
        return "the expiry date must be valid and come before the reason, as in until=2027-03-31"
      }
      return rule.severity >= .high
        ? "a waiver for a \(rule.severity.rawValue) rule needs an expiry: until=2027-03-31" : nil
    }
    return until.daysLeft(at: now) < 0 ? "expired on \(until.date)" : nil
  }

  /// The key of the waivers for the severity of this judgement.
  private func group(_ rule: Rule, _ judgement: Judgement) -> String {
    if valid[rule.id] == nil, lapsed[rule.id] == nil { return rule.id }
    return mitigations.reason(for: judgement, of: rule) == nil ? rule.id : rule.mitigated.group
  }

  /// The waiver that accepts a failed judgement; if it takes several, the one that ends first.
  func waiver(for rule: Rule, _ judgement: Judgement) -> Waiver? {
    valid[group(rule, judgement)].flatMap { Acceptance(of: judgement, by: $0).waiver }
  }

  /// The waiver that would accept a failed judgement if it held, such as an expired one.
  func lapsed(for rule: Rule, _ judgement: Judgement) -> Waiver? {
    let key = group(rule, judgement)
    return lapsed[key].flatMap { Acceptance(of: judgement, by: $0, or: valid[key]).waiver }
  }

  /// What became of each waiver, in their order.
  func uses(by findings: [Finding], of outcomes: [RuleResult]) -> [WaiverUse] {
    var counts: [Location: Int] = [:]
    for finding in findings {
      if let waiver = finding.waiver { counts[waiver.location, default: 0] += 1 }
    }
    // The places of the findings that need a waiver, but show another one.
    var shared: [Location: Set<Location>] = [:]
    var tooNarrow: [Location: String] = [:]
    for outcome in outcomes where !waivers.isEmpty {
      for judgement in outcome.judgements where judgement.failure != nil {
        if let written = lapsed(for: outcome.rule, judgement), let limit = written.severity {
          tooNarrow[written.location] = "it accepts only findings up to \(limit.rawValue)"
        }
        guard let candidates = valid[group(outcome.rule, judgement)], judgement.parts.count > 1
        else { continue }
        let acceptance = Acceptance(of: judgement, by: candidates)
        let shown: Waiver? = acceptance.waiver
        for waiver in acceptance.used where waiver !== shown {
          if let place = acceptance.firstOpen {
            tooNarrow[waiver.location] =
              "the finding is also about \(place.description); fix or waive that too"
          } else {
            shared[waiver.location, default: []].insert(judgement.location.outermost)
          }
        }
      }
    }
    return waivers.map { waiver, problem in
      let count: Int = counts[waiver.location, default: 0] + (shared[waiver.location]?.count ?? 0)
      return WaiverUse(
        waiver: waiver, problem: count > 0 ? nil : problem ?? tooNarrow[waiver.location],
        findings: count,
        daysLeft: waiver.until?.daysLeft(at: now))
    }
  }
}

/// The waivers of one rule.
private struct Candidates {
  private var all: [Waiver] = []
  /// Indexes of comments by `path:line`.
  private var comments: [String: Int] = [:]
  private var others: [Int] = []

  init() {}

  mutating func append(_ waiver: Waiver) {
    if case .line(let path, let number) = waiver.scope {
      let line = "\(path):\(number)"
      if comments[line] == nil { comments[line] = all.count }
    } else {
      others.append(all.count)
    }
    all.append(waiver)
  }

  /// The first that matches the part, or is a comment at one of the places.
  func first(for part: Failure.Part, of judgement: Judgement, at places: [Location?]) -> Waiver? {
    var index: Int = others.first(where: { all[$0].matches(part, of: judgement) }) ?? all.count
    for case let place? in places where !comments.isEmpty {
      for line in place.commentLines { index = min(index, comments[line] ?? index) }
    }
    return index < all.count ? all[index] : nil
  }
}

/// Which parts of a failed judgement have a waiver.
private struct Acceptance {
  private(set) var used: [Waiver] = []
  /// The place of the first part without one.
  private(set) var firstOpen: Location?

  init(of judgement: Judgement, by waivers: Candidates, or others: Candidates? = nil) {
    let parts: [Failure.Part] = judgement.parts
    let isAtPart: Bool = parts.contains { $0.location == judgement.location }
    for part in parts {
      // A comment on the reported line is for all parts, unless that is the place of one of them.
      let places: [Location?] = [
        part.location, isAtPart ? nil : judgement.location, judgement.object?.node.location,
      ]
      if let found = waivers.first(for: part, of: judgement, at: places)
        ?? others?.first(for: part, of: judgement, at: places)
      {
        used.append(found)
      } else if firstOpen == nil {
        firstOpen = part.location
      }
    }
  }

  /// The one that ends first; nil unless all parts have one.
  var waiver: Waiver? {
    func end(_ waiver: Waiver) -> Int64 { waiver.until?.seconds ?? Int64.max }
    return firstOpen == nil ? used.min(by: { end($0) < end($1) }) : nil
  }
}

extension Waiver {
  /// Whether its author meant to limit it. `severity=critical` limits nothing, and is a label of alerts.
  fileprivate var hasLimitInReason: Bool {
    reason.pieces(atAnyOf: " ,.()").contains { (word: Substring) -> Bool in
      guard word.hasPrefix("severity="), let limit = Severity(rawValue: String(word.dropFirst(9)))
      else { return false }
      return limit != .critical
    }
  }

  /// Whether its author meant it to end, as with `expires: 2027-03-31`.
  fileprivate var hasEndInReason: Bool {
    let words: [Substring] = reason.lowercased().pieces(atAnyOf: " =:,.()")
    return reason.holds("until=")
      || zip(words, words.dropFirst()).contains { word, next in
        (word == "until" || word.hasPrefix("expir") && word != "expired") && Timestamp(next) != nil
      }
  }

  fileprivate func matches(_ part: Failure.Part, of judgement: Judgement) -> Bool {
    switch scope {
    case .matching(let match): return match.covers(part, of: judgement)
    case .object(let place, let container):
      guard judgement.object?.location == place else { return false }
      return container == nil || container == part.container
    case .line: return false
    }
  }
}

extension Timestamp {
  /// The whole days until this end; 0 during all of its last day.
  func daysLeft(at now: Timestamp) -> Int { date == now.date ? 0 : days(since: now) }
}

extension Location {
  /// The lines whose comments apply to this place, as `path:line`.
  fileprivate var commentLines: [String] {
    ([self] + enclosingTexts).map(\.outermost).flatMap { place -> [String] in
      let offsets: [Int] = [place.offset, place.startOfCommand]
      return offsets.map { "\(place.file.path):\(place.file.position(at: $0).line)" }
    }
  }

  /// Where the first of the lines begins that backslashes join with this one. No comment can stand between.
  private var startOfCommand: Int {
    var end = min(offset, file.bytes.count)
    // Without a limit, each finding in a very long line would read it again.
    let bytes = file.bytes[..<end].suffix(8_192)
    while let lineBreak = bytes[..<end].lastIndex(of: UInt8(ascii: "\n")) {
      guard bytes[..<lineBreak].suffix(2).elementsEqual(" \\".utf8) else { return lineBreak + 1 }
      end = lineBreak
    }
    return bytes.startIndex == 0 ? 0 : offset
  }
}

extension Waiver.Match {
  fileprivate func covers(_ part: Failure.Part, of judgement: Judgement) -> Bool {
    func fits(_ pattern: String?, _ text: String?) -> Bool {
      guard let pattern else { return true }
      return text.map { Selection.matches(Array($0.utf8), Array(pattern.utf8)) } ?? false
    }
    let object = judgement.object
    let path = judgement.location.path.shownPath
    return fits(kind, object?.kind) && fits(namespace, object?.namespace)
      && fits(name, object?.name) && fits(host, judgement.host)
      && (fits(file, path) || fits(file, path.below(".")) || fits(file, path.below(root)))
      && fits(container, part.container)
  }
}

extension String {
  /// The path from a folder; the whole path if it is not in that folder.
  fileprivate func below(_ folder: String?) -> String {
    guard let folder, hasPrefix(folder + "/") else { return self }
    return String(dropFirst(folder.count + 1))
  }
}
