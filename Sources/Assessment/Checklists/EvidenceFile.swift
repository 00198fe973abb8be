import Text

/// The content of a file that an evidence record refers to.
struct EvidenceFile {
  private let lines: [ArraySlice<UInt8>]
  /// Whether the file is a text file; the content of others, such as PDF, is not checked.
  let isText: Bool

  init(_ file: SourceFile) {
    isText = !file.bytes.prefix(1 << 16).contains(0)
    lines = isText ? file.bytes.split(separator: 0x0A, omittingEmptySubsequences: false) : []
  }

  /// Why the file does not have the required content; nil if it does.
  func problem(_ content: EvidenceContent, now: Timestamp, maxAge: Int? = nil) -> String? {
    switch content {
    case .runbook: isText && !hasText ? "contains only headings" : nil
    case .restore:
      isText ? restoreProblem(now, maxAge) : "is not a text file, so its result cannot be read"
    case .addresses: isText ? addressProblem : "is not a text file, so its list cannot be read"
    }
  }

  private var hasText: Bool {
    lines.contains { line in
      guard let first = line.first(where: { $0 > 0x20 }) else { return false }
      return first != UInt8(ascii: "#") && first != UInt8(ascii: "=")
        && !line.allSatisfy { $0 == UInt8(ascii: "-") || $0 <= 0x20 }
    }
  }

  private func restoreProblem(_ now: Timestamp, _ maxAge: Int?) -> String? {
    let ofRestores = datesOfRestores
    let dates = ofRestores.isEmpty ? lines.flatMap(Self.dates) : ofRestores
    guard let latest = dates.filter({ $0 <= now }).max() else {
      return dates.isEmpty
        ? "contains no date such as 2026-11-20" : "contains only dates in the future"
    }
    guard let first = lines.lazy.compactMap(Self.result).first else {
      return "contains no result (a line such as `result: passed`)"
    }
    if !Self.good.contains(first) {
      let day = Set(dates.map(\.date)).count == 1 ? " for the restore on \(latest.date)" : ""
      return "reports the result \(visible(first))\(day)"
    }
    // A file can list several restores, each with its date before its result.
    let isDateFirst = lines.prefix { Self.result($0) == nil }
      .contains { !Self.dates($0).isEmpty }
    let newest = lines.drop { !Self.dates($0).contains(latest) }
    if isDateFirst, let last = newest.lazy.compactMap(Self.result).first,
      !Self.good.contains(last), !Self.ofTasks.contains(last)
    {
      return "reports the result \(visible(last)) for the restore on \(latest.date)"
    }
    let age = now.days(since: latest)
    guard let maxAge, age > maxAge else { return nil }
    return "reports a restore \(age) days ago, but the maximum is \(maxAge)"
  }

  /// The dates without those of follow-up tasks and of changes to the file, which would make an old
  /// restore look new.
  private var datesOfRestores: [Timestamp] {
    var isBelowTasks = false
    return lines.flatMap { line -> [Timestamp] in
      // What follows the date is a remark, as in `2026-11-01: restored, no follow-up`.
      let label = Self.words(line).prefix { Timestamp($0) == nil }
      let isOther = label.contains { Self.otherLabels.contains($0.lowercased()) }
      if line.first == UInt8(ascii: "#") { isBelowTasks = isOther && Self.dates(line).isEmpty }
      return isOther || isBelowTasks ? [] : Self.dates(line)
    }
  }

  private static let otherLabels: Set<String> = [
    "follow-up", "follow-ups", "followup", "updated", "edited", "modified", "reviewed", "due",
    "next",
  ]

  private static func dates(_ line: ArraySlice<UInt8>) -> [Timestamp] {
    words(line).compactMap { Timestamp($0) }
  }

  /// The states of a follow-up task, which are no results of a restore.
  private static let ofTasks: Set<String> = [
    "open", "closed", "done", "pending", "planned", "scheduled", "in", "in-progress", "todo",
    "resolved", "fixed",
  ]

  private static let good: Set<String> = [
    "passed", "pass", "ok", "success", "successful", "succeeded", "restored", "complete",
    "completed", "yes", "true", "green",
  ]

  /// The word after `result:`, `| Result |`, `status =` or similar, in lower case.
  private static func result(_ line: ArraySlice<UInt8>) -> String? {
    let words = words(line).map { $0.lowercased() }
    guard let key = words.firstIndex(where: { ["result", "outcome", "status"].contains($0) }),
      key == 0, words.count > 1
    else { return nil }
    return words[1]
  }

  private var addressProblem: String? {
    var found = 0
    for (index, line) in lines.enumerated() {
      let words = Self.words(line.prefix { $0 != UInt8(ascii: "#") && $0 != UInt8(ascii: ";") })
      if words.isEmpty { continue }
      if words.contains(where: Self.isAddress) {
        found += 1
      } else if found > 0 {
        // Lines before the first entry are headings.
        return "has no IP address or DNS name on line \(index + 1)"
      }
    }
    return found > 0 ? nil : "contains no IP addresses or DNS names"
  }

  /// An IP address, a CIDR range, or a DNS name with at least two labels.
  private static func isAddress(_ word: String) -> Bool {
    if IPAddress(word) != nil || CIDR(word) != nil { return true }
    let labels = word.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: true)
    return labels.count > 1
      && word.utf8.allSatisfy {
        $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: "_")
          || $0 == UInt8(ascii: "*") || $0 >= 0x30 && $0 <= 0x39
          || ($0 | 0x20) >= 0x61
            && ($0 | 0x20) <= 0x7A
      }
  }

  /// The words of a line without the punctuation of Markdown, tables and keys.
  private static func words(_ line: ArraySlice<UInt8>) -> [String] {
    let marks = Array("|,*`\"'=()[]<>".utf8)
    return line.split { $0 <= 0x20 || marks.contains($0) }.compactMap { part in
      var part = part
      while part.last == UInt8(ascii: ":") { part = part.dropLast() }
      if part.isEmpty || part.allSatisfy({ $0 == UInt8(ascii: "-") }) { return nil }
      return String(decoding: part, as: UTF8.self)
    }
  }
}
