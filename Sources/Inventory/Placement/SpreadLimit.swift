import Kubernetes
public import Text
import YAML

/// An anti-affinity term or spread constraint that limits how many pods of a workload run together.
public struct SpreadLimit: Sendable {
  public enum Kind: Sendable {
    case antiAffinity
    case spreadConstraint(maxSkew: Int)
  }

  public let kind: Kind
  /// How many of the pods can run at the same time; nil when there is no limit.
  public let most: Int?
  /// How many run while the nodes of one domain are down but still exist, and so still count as a
  /// domain without pods; nil if that is no limit.
  public let mostInFailure: Int?
  /// The label that tells nodes or zones apart.
  public let topologyKey: String
  /// The number of nodes or zones that can run the pods.
  public let domainCount: Int
  /// The number of others that only their taints exclude.
  public let taintedCount: Int
  public let location: Location
  /// Whether pods of the old version do not count.
  public let countsOneVersion: Bool
}

extension PodGroup {
  /// The required limits on pods per node or zone, with the existing nodes.
  public func spreadLimits(_ placement: Placement) -> [SpreadLimit] {
    let spec = workload.template.spec
    let required = spec["affinity"]["podAntiAffinity"][
      "requiredDuringSchedulingIgnoredDuringExecution"]
    return required.items.compactMap { antiAffinity($0, placement) }
      + spec["topologySpreadConstraints"].items.compactMap { constraint($0, placement) }
  }

  private func selectsOwnPods(_ term: Node) -> Bool {
    let labels = workload.template.labels
    let others = term["mismatchLabelKeys"].items.compactMap(\.text)
    return LabelSelector(term["labelSelector"]).map { workload.hasPods(where: $0.matches) } == true
      && others.allSatisfy { labels[$0] == nil }
  }

  private func isOfOneVersion(_ term: Node) -> Bool {
    term["matchLabelKeys"].items.contains {
      $0.text == "pod-template-hash" || $0.text == "rollouts-pod-template-hash"
    }
  }

  /// kubernetes `plugins/interpodaffinity`: nodes without the label are not restricted.
  private func antiAffinity(_ term: Node, _ placement: Placement) -> SpreadLimit? {
    let namespaces = term["namespaces"].items.compactMap(\.text)
    let isOwn = namespaces.isEmpty || workload.namespace.map(namespaces.contains) == true
    guard let key = term["topologyKey"], let name = key.text, selectsOwnPods(term), isOwn else {
      return nil
    }
    let domains = placement.domains(name, for: self)
    let count = domains.values.count
    return SpreadLimit(
      kind: .antiAffinity, most: domains.isPartial ? nil : count, mostInFailure: nil,
      topologyKey: name,
      domainCount: count, taintedCount: 0, location: key.location,
      countsOneVersion: isOfOneVersion(term))
  }

  /// kubernetes `plugins/podtopologyspread`: nodes without the label get no pods; a domain whose
  /// nodes are all tainted counts as a domain without pods, unless nodeTaintsPolicy is Honor.
  private func constraint(_ constraint: Node, _ placement: Placement) -> SpreadLimit? {
    guard constraint["whenUnsatisfiable"]?.text == "DoNotSchedule", selectsOwnPods(constraint),
      let key = constraint["topologyKey"], let name = key.text,
      constraint["nodeAffinityPolicy"]?.text != "Ignore"
    else { return nil }
    let reachable = placement.domains(name, for: self).values
    let honorsTaints = constraint["nodeTaintsPolicy"]?.text == "Honor"
    let counted = honorsTaints ? reachable : placement.wantedDomains(name, for: self).values
    let isShort = counted.count < constraint["minDomains"]?.int ?? 0
    let isEven = counted == reachable && !isShort && !reachable.isEmpty
    let skew = max(1, constraint["maxSkew"]?.int ?? 1)
    let (most, overflow) = skew.multipliedReportingOverflow(by: reachable.count)
    // With more minDomains than are left, the smallest count is taken to be 0 in any case.
    let isBlocked =
      !honorsTaints && !overflow && reachable.count > max(1, constraint["minDomains"]?.int ?? 1)
    return SpreadLimit(
      kind: .spreadConstraint(maxSkew: skew), most: isEven || overflow ? nil : most,
      mostInFailure: isBlocked ? most - skew : nil,
      topologyKey: name, domainCount: reachable.count,
      taintedCount: counted.subtracting(reachable).count, location: key.location,
      countsOneVersion: isOfOneVersion(constraint))
  }
}
