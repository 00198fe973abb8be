public import Kubernetes
import Text
import YAML

/// A rule of Kyverno that changes objects on admission.
struct Mutation: Sendable {
  /// The names of the fields that it writes.
  let fields: Set<Substring>
  /// The filters of `match`, of which one has to fit.
  let filters: [Node]

  /// The namespaces that `exclude` leaves out as a whole.
  let excluded: Set<String>

  init?(_ rule: Node) {
    guard let changes = rule["mutate"] else { return nil }
    // A key may have an anchor: `+(requests)`.
    fields = Set(
      changes.descendants().filter { !$0.node.isNull }.flatMap { $0.key.pieces { !$0.isLetter } })
    let match = rule["match"]
    filters = ([match] + match["any"].items + match["all"].items).compactMap { $0["resources"] }
    let exceptions = ([rule["exclude"]] + rule["exclude"]["any"].items).compactMap {
      $0["resources"]
    }
    excluded = Set(
      exceptions.filter { $0.entries.count == 1 }.flatMap { $0["namespaces"].items }.compactMap(
        \.text))
  }

  /// Only kinds and namespaces are compared.
  func mayMatch(_ workload: Workload) -> Bool {
    func fits(_ list: Node?, _ names: [String]) -> Bool {
      let written = list.items.compactMap(\.text)
      return written.isEmpty
        || written.contains { $0.holds("*") || names.contains(String($0.lastPiece("/"))) }
    }
    if excluded.contains(workload.namespace ?? "") { return false }
    return filters.contains { filter in
      fits(filter["kinds"], [workload.kind, "Pod"])
        && workload.namespace.map { fits(filter["namespaces"], [$0]) } != false
    }
  }
}

extension Cluster {
  /// Whether a policy of Kyverno may give the manifest of a workload one of the fields on admission.
  public func mayMutate(_ fields: Set<Substring>, of workload: Workload) -> Bool {
    let mutations = cache.mutations.value {
      objects("ClusterPolicy", group: "kyverno.io").flatMap { $0.spec["rules"].items }
        .compactMap(Mutation.init)
    }
    let local =
      cache.mutationsByNamespace.value {
        var found: [String?: [Mutation]] = [:]
        for policy in objects("Policy", group: "kyverno.io") {
          found[policy.namespace, default: []] += policy.spec["rules"].items.compactMap(
            Mutation.init)
        }
        return found
      }[workload.namespace] ?? []
    return !workload.object.isFromCluster
      && (mutations + local).contains {
        !$0.fields.isDisjoint(with: fields) && $0.mayMatch(workload)
      }
  }
}
