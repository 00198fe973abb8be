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
    if place.file.isGenerated {
      return [
        Related(
          "the file is generated: change its source, or add a patch", at: place.file.location())
      ]
    }
    return cluster.inputs.copies.others(of: place).map { Related("an identical file", at: $0) }
  }

  /// The places of the copies that a finding stands for. Those that come from one base have the same.
  static func ofCopies(_ copies: [Judgement], of shown: Judgement) -> [Related] {
    if copies.count < 2 { return [] }
    var seen: Set = [shown.location.description]
    return copies.filter { seen.insert($0.location.description).inserted }
      .map { Related("a copy", at: $0.location) }
  }
}
