import Engine
import Inventory
import Kubernetes
import YAML

/// Which findings about an object another finding about it makes pointless, so that one cause is
/// reported once: nobody needs a second replica of what has to be removed.
struct Leads {
  private let rules: [ObjectIdentifier: [String]]
  /// The objects with an image that no node can pull any more.
  private var withLostImages: Set<ObjectIdentifier> = []
  /// The databases that lose their data with their pod.
  private var withoutVolumes: Set<ObjectIdentifier> = []

  /// A finding that is waived leads no others.
  init(_ results: [RuleResult], _ book: WaiverBook) {
    var rules: [ObjectIdentifier: [String]] = [:]
    for result in results {
      func failing(orMitigated: Bool) -> Set<ObjectIdentifier> {
        let failed = result.judgements.filter {
          $0.failure != nil && (orMitigated || $0.failure?.mitigation == nil)
            && book.waiver(for: result.rule, $0) == nil
        }
        return Set(failed.compactMap(\.object).map(ObjectIdentifier.init))
      }
      if result.rule.id == Self.ruleOfLostImages { withLostImages = failing(orMitigated: true) }
      if result.rule.id == Self.ruleOfLostData { withoutVolumes = failing(orMitigated: false) }
      for judgement in result.judgements {
        guard let leads = judgement.failure?.leads, !leads.isEmpty, let object = judgement.object,
          book.waiver(for: result.rule, judgement) == nil
        else { continue }
        rules[ObjectIdentifier(object), default: []] += leads
      }
    }
    self.rules = rules
  }

  private static let ruleOfLostImages = "images/live-registries"
  private static let ruleOfLostData = "storage/no-local-state"

  /// The warning for a fix that replaces a pod which then cannot start, or has lost its data. A rolling
  /// update of a stateless workload only hangs, with the old pods still running.
  func caution(about judgement: Judgement, _ rule: Rule) -> String? {
    guard let object = judgement.object, !rule.traits.contains(.replicas),
      ["workloads", "pods", "quotas", "storage", "images", "rbac"].contains(rule.area)
    else { return nil }
    var warnings: [String] = []
    if withoutVolumes.contains(ObjectIdentifier(object)), rule.id != Self.ruleOfLostData {
      warnings.append(
        "Also fix \(Self.ruleOfLostData), and back up first: a new pod may start without the data.")
    }
    if withLostImages.contains(ObjectIdentifier(object)), rule.id != Self.ruleOfLostImages,
      Workload(object).map(Self.stopsForChanges) ?? object.isChartRelease
    {
      warnings.append(
        "Also fix \(Self.ruleOfLostImages) in the same change, or the new pod may not start.")
    }
    return warnings.isEmpty ? nil : warnings.joined(separator: " ")
  }

  private static func stopsForChanges(_ workload: Workload) -> Bool {
    workload.isLongRunning
      && (workload.kind != "Deployment" || workload.keepsData || workload.hasPersistentVolumes
        || UpdateStrategy(workload.object)?.isRecreate == true)
  }

  /// The judgements of a rule without those that another finding leads.
  func removed(from judgements: [Judgement], of rule: Rule) -> [Judgement] {
    if rules.isEmpty { return judgements }
    return judgements.filter { judgement in
      guard let object = judgement.object, let led = rules[ObjectIdentifier(object)] else {
        return true
      }
      return !led.contains { $0 == rule.id || $0 == rule.area + "/" }
    }
  }
}
