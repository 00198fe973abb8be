import Engine
import Inventory
import Kubernetes
import Text
import YAML

/// Which findings about an object another finding about it makes pointless, so that one cause is
/// reported once: nobody needs a second replica of what has to be removed.
struct Leads {
  private var rules: [ObjectIdentifier: [String]] = [:]
  private var minorRules: [ObjectIdentifier: [String]] = [:]
  /// The places of the findings that lead `minorRules`.
  private var places: Set<Location> = []
  /// The objects with an image that no node can pull any more.
  private var withLostImages: Set<ObjectIdentifier> = []
  /// The databases whose next pod may pull another major version.
  private var withoutVersions: Set<ObjectIdentifier> = []
  /// The databases that lose their data with their pod.
  private var withoutVolumes: Set<ObjectIdentifier> = []
  /// The places where the findings of a general rule would repeat others, by the id of that rule.
  private var explained: [String: Set<Location>] = [:]

  /// A finding that is waived leads no others, but still explains its place.
  init(_ results: [RuleResult], _ book: WaiverBook) {
    for result in results where result.status == .failed && result.rule.traits.contains(.general) {
      explained[result.rule.id] = Self.places(in: results, beside: result.rule)
    }
    for result in results {
      func failing(orMitigated: Bool) -> Set<ObjectIdentifier> {
        let failed = result.judgements.filter {
          $0.failure != nil && (orMitigated || $0.failure?.mitigation == nil)
            && book.waiver(for: result.rule, $0) == nil
        }
        return Set(failed.compactMap(\.object).map(ObjectIdentifier.init))
      }
      if result.rule.id == Self.ruleOfLostImages { withLostImages = failing(orMitigated: true) }
      if result.rule.id == Self.ruleOfVersions { withoutVersions = failing(orMitigated: false) }
      if result.rule.id == Self.ruleOfLostData { withoutVolumes = failing(orMitigated: false) }
      for judgement in result.judgements {
        guard let failure = judgement.failure,
          !failure.leads.isEmpty || !failure.minorLeads.isEmpty || !failure.otherLeads.isEmpty,
          let object = judgement.object,
          book.waiver(for: result.rule, judgement) == nil
        else { continue }
        rules[ObjectIdentifier(object), default: []] += failure.leads
        for (rule, other) in failure.otherLeads {
          rules[ObjectIdentifier(other), default: []].append(rule)
        }
        if failure.minorLeads.isEmpty { continue }
        minorRules[ObjectIdentifier(object), default: []] += failure.minorLeads
        for part in judgement.parts { places.insert(part.location) }
      }
    }
  }

  private static func places(in results: [RuleResult], beside rule: Rule) -> Set<Location> {
    var places: Set<Location> = []
    for result in results where result.rule !== rule && result.rule.severity >= rule.severity {
      for judgement in result.judgements where judgement.failure != nil {
        for part in judgement.parts { places.insert(part.location) }
      }
    }
    return places
  }

  private static let ruleOfLostImages = "images/live-registries"
  private static let ruleOfVersions = "images/pinned-databases"
  private static let ruleOfLostData = "storage/no-local-state"

  /// The warning for a fix that replaces a pod which then cannot start, or has lost its data. A rolling
  /// update of a stateless workload only hangs, with the old pods still running.
  func caution(about judgement: Judgement, _ rule: Rule) -> String? {
    guard let object = judgement.object, !rule.traits.contains(.replicas),
      rule.id != "workloads/rollback",
      ["workloads", "pods", "quotas", "storage", "images", "rbac"].contains(rule.area)
    else { return nil }
    var warnings: [String] = []
    if withoutVolumes.contains(ObjectIdentifier(object)), rule.id != Self.ruleOfLostData {
      warnings.append(
        "Back up first, and resolve the \(Self.ruleOfLostData) finding too: a new pod may start without the data."
      )
    }
    if withoutVersions.contains(ObjectIdentifier(object)), rule.area != "images" {
      warnings.append(
        "Pin the image in the same change, or the new pod may not be able to read the data.")
    }
    if withLostImages.contains(ObjectIdentifier(object)), rule.area != "images",
      // An ApplicationSet may list other charts too.
      Workload(object).map(Self.stopsForChanges)
        ?? (object.isChartRelease && object.kind != "ApplicationSet")
    {
      warnings.append(
        "Its image can no longer be pulled (\(Self.ruleOfLostImages)), so replace it in the same change."
      )
    }
    return warnings.isEmpty ? nil : warnings.joined(separator: " ")
  }

  private static func stopsForChanges(_ workload: Workload) -> Bool {
    workload.isLongRunning
      && (workload.kind != "Deployment" || workload.keepsData || workload.hasPersistentVolumes
        || UpdateStrategy(workload.object)?.isRecreate == true)
  }

  /// The judgements of a rule without those that another finding leads.
  func removed(from judgements: [Judgement], of rule: Rule, _ mitigations: Mitigations)
    -> [Judgement]
  {
    var judgements = judgements
    if let places = explained[rule.id] {
      judgements.removeAll {
        $0.failure != nil && $0.parts.allSatisfy { places.contains($0.location) }
      }
    }
    if rules.isEmpty { return judgements }
    func isOwn(_ name: String) -> Bool { name == rule.id || name == rule.area + "/" }
    return judgements.filter { judgement in
      guard let object = judgement.object, let led = rules[ObjectIdentifier(object)] else {
        return true
      }
      if led.contains(where: isOwn) { return false }
      guard minorRules[ObjectIdentifier(object)]?.contains(where: isOwn) == true else {
        return true
      }
      let rated: Rule = mitigations.reason(for: judgement, of: rule) == nil ? rule : rule.mitigated
      return judgement.failure != nil && rated.severity >= .high
        && judgement.parts.contains { !places.contains($0.location) }
    }
  }
}
