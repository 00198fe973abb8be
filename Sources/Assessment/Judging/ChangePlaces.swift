import Engine
import Inventory
import Kubernetes
import Text

/// Where else a fix has to be made, because a change at the place of the finding is not enough.
enum ChangePlaces {
  static func of(_ judgement: Judgement, _ rule: Rule, in cluster: Cluster) -> [Related] {
    guard let object = judgement.object, judgement.host == nil else { return [] }
    if ["workloads", "quotas", "pods", "images"].contains(rule.area), object.template != nil,
      let manager = object.manager
    {
      return [
        Related(
          "\(manager.title) overwrites changes made here: make them there", at: manager.location)
      ]
    }
    let place = judgement.location.outermost
    if isGenerated(place.file) {
      return [
        Related(
          "the file is generated: change its source, or add a patch", at: place.file.location())
      ]
    }
    return cluster.inputs.copies.others(of: place).map { Related("an identical file", at: $0) }
  }

  /// Whether its name says so, or a comment in its first lines.
  private static func isGenerated(_ file: SourceFile) -> Bool {
    if file.path.hasSuffix(".generated.yaml") { return true }
    return file.bytes.prefix(200).split(separator: UInt8(ascii: "\n")).prefix(2).contains { line in
      guard line.first == UInt8(ascii: "#") else { return false }
      let comment = String(decoding: line, as: UTF8.self).lowercased()
      return comment.holds("generated") && comment.holds("do not edit")
    }
  }
}
