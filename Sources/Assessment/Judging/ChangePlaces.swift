import Engine
import Inventory
import Kubernetes
public import Text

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

extension SourceFile {
  /// Whether a program writes the file, by its name, the comment at its head or its first object, so that
  /// changes to it are lost.
  public var isGenerated: Bool {
    // kubebuilder writes the second one from comments in Go.
    if [".generated.yaml", "config/rbac/role.yaml"].contains(where: path.hasSuffix) { return true }
    let signs: [StaticString] = [
      "DO NOT EDIT", "Do not edit", "do not edit", "Do not modify", "utogenerated", "uto-generated",
      "enerated by", "@generated",
    ]
    // These write a first version, which people edit.
    let starters: [StaticString] = ["by kubeadm", "by kubectl", "by kompose"]
    func holds(_ word: StaticString, in range: Range<Int>) -> Bool {
      bytes.firstPlace(of: word, in: range) != nil
    }
    let head = 0..<min(bytes.count, 1_500)
    let found = signs.filter { holds($0, in: head) }
    var rest = bytes[head]
    while !found.isEmpty, let first = rest.first, "#-/\n".utf8.contains(first) {
      let line = rest.prefix { $0 != UInt8(ascii: "\n") }.indices
      if found.contains(where: { holds($0, in: line) }),
        !starters.contains(where: { holds($0, in: line) })
      {
        return true
      }
      rest = rest.dropFirst(line.count + 1)
    }
    return holds("controller-gen.kubebuilder.io/version", in: 0..<500)
  }
}
