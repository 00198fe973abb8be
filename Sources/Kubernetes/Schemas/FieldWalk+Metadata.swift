import Text
import YAML

extension FieldWalk {
  /// The fields of `metadata` that are misspelt, stand beside it or nest too deeply. It is the same for all
  /// kinds, so this needs no definition (apimachinery `pkg/apis/meta/v1/types.go`, `ObjectMeta`).
  public static func problems(inMetadataOf object: Object) -> [FieldProblem] {
    guard object.group.holds("."), let metadata = object.metadata, metadata["name"] != nil
    else { return [] }
    let names = ["namespace", "labels", "annotations"]
    func problem(_ key: String, in node: Node, path: String, _ place: FieldPlace) -> FieldProblem {
      FieldProblem(
        kind: .unknown(place: place), name: key, path: path, type: "meta.v1.ObjectMeta",
        location: node.keyLocation(key) ?? node.location)
    }
    let misspelt = metadata.entries.compactMap { entry -> FieldProblem? in
      if entry.key == "name" || names.contains(entry.key) { return nil }
      if entry.key == "spec", object.spec == nil {
        return problem("spec", in: metadata, path: "metadata", .above(levels: 1, key: ""))
      }
      return nearest(to: entry.key, among: names).map {
        problem(entry.key, in: metadata, path: "metadata", .named($0))
      }
    }
    // Kinds without a spec have fields of their own at the top.
    let beside = object.spec == nil ? [] : names.filter { object.node[$0] != nil }
    var nested: [FieldProblem] = []
    for name in names.dropFirst() where !object.isFromCluster {
      for entry in metadata[name].entries where entry.value.isMapping {
        guard let kind = FieldValue.problem(entry.value, due: .text) else { continue }
        nested.append(
          FieldProblem(
            kind: kind, name: entry.key,
            path: "metadata.\(name)", type: "meta.v1.ObjectMeta",
            location: entry.value.location))
      }
    }
    return misspelt + nested
      + beside.map { problem($0, in: object.node, path: "", .below("metadata")) }
  }
}
