import Engine
import Flags
import Inventory
import Text

/// Reports a setting that several groups of kubelets inherit once, where it is written.
struct InheritedSettings {
  /// By host, the kubelets that have settings on top of those for all nodes.
  private var heirs: [String: Component] = [:]

  init(_ cluster: Cluster) {
    for kubelet in cluster.kubelets where kubelet.overrides != nil { heirs[kubelet.host] = kubelet }
  }

  private func heir(_ judgement: Judgement) -> Component? {
    judgement.configured == .kubelet ? heirs[judgement.host ?? ""] : nil
  }

  /// The judgements without the failures that the settings for all nodes already have.
  func removed(from judgements: [Judgement]) -> [Judgement] {
    if heirs.isEmpty { return judgements }
    var messages: [Location: String] = [:]
    for judgement in judgements where heir(judgement) == nil {
      if let failure = judgement.failure { messages[judgement.location] = failure.message }
    }
    return judgements.filter { judgement in
      guard let failure = judgement.failure, let kubelet = heir(judgement),
        let base = kubelet.overrides?.base
      else { return true }
      // A missing setting is reported at the kubelet itself.
      let place = judgement.location == kubelet.location ? base : judgement.location
      return messages[place] != failure.message
    }
  }
}

extension Advice {
  /// The advice for the section that sets the value, which a change for all nodes would not reach.
  func aimed(at judgement: Judgement, in cluster: Cluster) -> Advice {
    guard let setting, cluster.installer == .kops, judgement.configured == .kubelet,
      let overrides = cluster.kubelets.first(where: { $0.host == judgement.host })?.overrides
    else { return self }
    let own = overrides.instruction(setting, forValueAt: judgement.location)
    return Advice(saved: text, setting: own, steps: steps)
  }
}
