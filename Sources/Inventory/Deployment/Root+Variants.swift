import Kubernetes
import Kustomize
import Text
import YAML

extension Root {
  /// Of roots with objects of the same names, those that are judged: one, or one for each application
  /// that gets its namespace when it is applied and has its own base and overlays, or its own images.
  static func mainVariants(of group: [Int], in roots: [Root]) -> [Int] {
    let ranked = group.sorted { roots[$0].rankOfVariant < roots[$1].rankOfVariant }
    let hasOverlays = group.allSatisfy { roots[$0].ownApplication != nil }
    func application(of root: Root) -> [String] {
      hasOverlays ? [String(root.ownApplication ?? "")] : root.ownImages
    }
    var taken = Set(ranked.prefix(1).flatMap { application(of: roots[$0]) })
    var mains = Array(ranked.prefix(1))
    // Nothing tells the others from a first one whose application is not known.
    if taken.isEmpty { return mains }
    for index in ranked.dropFirst() {
      let own = application(of: roots[index])
      if own.isEmpty || !taken.isDisjoint(with: own) { continue }
      mains.append(index)
      taken.formUnion(own)
    }
    return mains.sorted()
  }

  /// The names of its images; none unless it stands alone and may be for production.
  private var ownImages: [String] {
    guard hasOnlyObjects(from: path[...]), EnvironmentRank(title) <= .unknown else { return [] }
    return files.flatMap { Stream(reading: $0).documents }.flatMap {
      $0.at("spec.template.spec.containers").items
    }.compactMap { $0["image"]?.text.map { ImageReference($0).baseName } }
  }

  /// Whether all its objects are from the folder and have no namespace.
  private func hasOnlyObjects(from folder: Substring) -> Bool {
    objects.allSatisfy { $0.place.path.hasPrefix(folder + "/") && $0.namespace.isEmpty }
  }

  /// `shop` for `shop/overlays/dev`, if all its objects are from there and have no namespace.
  private var ownApplication: Substring? {
    let parts = path.pieces(around: "/overlays/")
    return parts.count == 2 && hasOnlyObjects(from: parts[0]) ? parts[0] : nil
  }
}
