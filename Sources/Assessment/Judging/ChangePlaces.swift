import Engine
import Inventory
import Kubernetes
import Text
import YAML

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

  /// The places of the copies that a finding stands for. Those that come from one base have the same, so
  /// these are named where they get their namespace.
  static func ofCopies(_ copies: [Judgement], of shown: Judgement) -> [Related] {
    if copies.count < 2 { return [] }
    var seen: Set = [shown.location.description]
    var subjects: Set = [shown.subject]
    return copies.compactMap { copy in
      let isOther = subjects.insert(copy.subject).inserted
      if seen.insert(copy.location.description).inserted {
        return Related("a copy", at: copy.location)
      }
      guard isOther, let object = copy.object else { return nil }
      let place = object.metadata["namespace"]?.location ?? object.location
      return Related("also in \(copy.subject)", at: place)
    }
  }
}
