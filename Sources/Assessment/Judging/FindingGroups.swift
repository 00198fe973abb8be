import Engine
import Kubernetes
import Text
import YAML

/// Tells which failed judgements of a rule are reported as one finding.
enum FindingGroups {
  /// For judgements in the order of their places, each with the waiver that is written for it.
  ///
  /// - Returns: for each finding, the indices of `all` copies of its object, and of those with the
  ///   `same` waiver or none.
  static func of(_ failed: [Judgement], _ waivers: [Waiver?]) -> [(all: [Int], same: [Int])] {
    // One patch can set a value in different applications.
    let copies = sameOrigins(failed).flatMap { range in
      let isBuilt = failed[range].contains(where: \.isBuilt)
      return split(Array(range)) { isBuilt ? failed[$0].baseObject : nil }
    }
    return copies.flatMap { all in split(all) { waivers[$0]?.location.outermost }.map { (all, $0) }
    }
  }

  /// The indices in groups with the same place, in their order.
  private static func split(_ indices: [Int], by place: (Int) -> Location?) -> [[Int]] {
    if indices.count == 1 { return [indices] }
    return Dictionary(grouping: indices, by: place).values.sorted { $0[0] < $1[0] }
  }

  /// The judgements, by ranges of those about one place that several overlays have built from.
  private static func sameOrigins(_ judgements: [Judgement]) -> [Range<Int>] {
    var ranges: [Range<Int>] = []
    for (index, judgement) in judgements.enumerated() {
      if let last = ranges.last, judgement.isBuilt || judgements[last.lowerBound].isBuilt {
        let (place, other) = (
          judgement.location.outermost, judgements[last.lowerBound].location.outermost
        )
        if place == other {
          ranges[ranges.count - 1] = last.lowerBound..<index + 1
          continue
        }
      }
      if let last = ranges.last, areVariants(judgement, judgements[last.lowerBound]) {
        ranges[ranges.count - 1] = last.lowerBound..<index + 1
        continue
      }
      ranges.append(index..<index + 1)
    }
    return ranges
  }

  /// Whether two files of one folder have the same object, of which only one can be applied.
  private static func areVariants(_ one: Judgement, _ other: Judgement) -> Bool {
    guard let (a, b) = one.object.flatMap({ a in other.object.map { (a, $0) } }) else {
      return false
    }
    return a.file !== b.file && a.folder == b.folder && a.template != nil
      && a.file.origins == nil && one.subject == other.subject
      && one.failure?.message == other.failure?.message
  }
}

extension Judgement {
  fileprivate var isBuilt: Bool { object?.file.origins != nil }

  /// Where the object is written, or that from which kustomize built it.
  fileprivate var baseObject: Location? { object?.node["kind"]?.location.outermost }
}
