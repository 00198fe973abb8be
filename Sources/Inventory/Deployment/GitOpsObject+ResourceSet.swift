import Kubernetes
import Text
import YAML

extension GitOpsObject {
  /// The Kustomizations of a ResourceSet, for each of the inputs that are written in it.
  ///
  /// https://fluxoperator.dev/docs/crd/resourceset/
  static func generated(by owner: Object) -> [GitOpsObject] {
    let written = owner.spec["inputs"].items
    let inputs: [Node?] = written.isEmpty ? [nil] : written
    var found = owner.spec["resources"].items.flatMap { generated(from: $0, by: owner, inputs) }
    let node = owner.spec["resourcesTemplate"]
    guard let text = node?.string, text.holds("kustomize.toolkit.fluxcd.io"),
      text.utf8.count <= mostRenderedBytes / inputs.count,
      // That strategy nests each input under the name of its provider.
      owner.spec["inputStrategy"]["name"]?.text != "Permute",
      let template = ResourceSetTemplate(node)
    else { return found }
    for input in inputs {
      for node in template.documents(for: input) {
        found += generated(from: node, by: owner, [nil])
      }
    }
    return found
  }

  private static let mostRenderedBytes = 250_000

  private static func generated(from node: Node, by owner: Object, _ inputs: [Node?])
    -> [GitOpsObject]
  {
    let names = ["patches", "images", "components", "namePrefix", "nameSuffix"]
    let changes = names.compactMap { node["spec"][$0] }
    let values: [Node] = changes.flatMap { $0.descendants().map(\.node) }
    guard node["kind"]?.string == "Kustomization", let version = node["apiVersion"]?.string,
      // The annotation switches it off for some inputs.
      node["metadata"]["annotations"]["fluxcd.controlplane.io/reconcile"] == nil,
      !values.contains(where: { $0.string?.holds("<<") == true }),
      let template = GitOpsObject(
        Object(node, apiVersion: version, kind: "Kustomization", in: owner.file))
    else { return [] }
    return inputs.compactMap { template.filled(with: $0) }
  }
}
