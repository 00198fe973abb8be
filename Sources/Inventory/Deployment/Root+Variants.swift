import Kustomize
import Text

extension Root {
  /// Of roots with objects of the same names, those that are judged: one, or one for each application
  /// that has its own base and overlays and gets its namespace when it is applied.
  static func mainVariants(of group: [Int], in roots: [Root]) -> [Int] {
    let applications = Dictionary(grouping: group) { roots[$0].ownApplication }
    let sets = applications[nil] == nil ? Array(applications.values) : [group]
    return sets.compactMap { $0.min { roots[$0].rankOfVariant < roots[$1].rankOfVariant } }.sorted()
  }

  /// `shop` for `shop/overlays/dev`, if all its objects are from there and have no namespace.
  private var ownApplication: Substring? {
    let parts = path.pieces(around: "/overlays/")
    let isOwn = objects.allSatisfy {
      $0.place.path.hasPrefix(parts[0] + "/") && $0.namespace.isEmpty
    }
    return parts.count == 2 && isOwn ? parts[0] : nil
  }
}
