import Inventory
import Kubernetes
import Text
import YAML

extension RuleResult {
  /// The result in which failures that the objects of invalid documents would prevent are not assessed.
  func withoutFollowUpErrors(in cluster: Cluster) -> RuleResult {
    guard failed > 0, let recovered = cluster.withRecoveredObjects else { return self }
    let remaining = rule.docket(recovered).judge(part: 0, of: 1, by: rule).judgements.filter {
      $0.failure != nil
    }
    let places = Set(remaining.map(\.location))
    // A finding about several objects may point to a recovered one now.
    let known = Set(judgements.map(\.location))
    let moved = Set(remaining.filter { !known.contains($0.location) }.map(\.subject))
    var result = self
    result.keep([])
    for each in judgements {
      let stays =
        each.failure == nil || places.contains(each.location) || moved.contains(each.subject)
      result.add(stays ? each : Judgement(each, missing: .readableFiles))
    }
    return result
  }
}

extension Cluster {
  /// Whether a finding says that something is missing that an unreadable file may hold, even in a part
  /// that cannot be recovered.
  func mayHide(_ failure: Failure, about subject: some Subject) -> Bool {
    if inputs.unreadable.isEmpty || !failure.tellsAbsence { return false }
    let files = inputs.unreadable.map(\.location.file)
    // Nobody knows what is in a file that could not be opened.
    if files.contains(where: \.bytes.isEmpty) { return true }
    let names = failure.names(about: subject)
    return names.contains { name in
      files.contains { $0.bytes.firstRange(of: Array(name.utf8)) != nil }
    }
  }
}

extension Failure {
  fileprivate var tellsAbsence: Bool {
    ["does not exist", "selects no", "matches no", "but no pod", "no policy", "no NetworkPolicy"]
      .contains { message.contains($0) }
  }

  /// The names of what is missing: those in the message and where it points, and the labels that the
  /// subject selects.
  fileprivate func names(about subject: some Subject) -> [String] {
    let place = location.map { place -> String in
      let bytes = place.file.bytes
      let range = (place.offset..<place.offset + place.length).clamped(to: bytes.indices)
      return String(decoding: bytes[range], as: UTF8.self)
    }
    let spec = subject.apiObject?.spec
    let selectors = [spec["selector"]["matchLabels"], spec["podSelector"]["matchLabels"]]
    let labels = selectors.flatMap { Labels($0).pairs.map(\.value) }
    let said = message.pieces(",").first ?? ""
    let last = said.pieces(atAnyOf: " =/").last.map(String.init)
    let pointed = (place ?? "").pieces { !$0.isLetter && !$0.isNumber && !"-._".contains($0) }
    return (labels + [last].compactMap { $0 } + pointed.map(String.init)).filter { $0.count > 2 }
  }
}
