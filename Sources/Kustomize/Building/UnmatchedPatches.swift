import Text
import YAML

// What becomes of patches that match no object.
extension Layer {
  mutating func remarkUnused(_ entry: Fields) {
    // A patch for a label is for whatever carries it, now or later.
    let target = entry.fields("target")
    let isForLabels =
      target?.text("labelSelector") != nil || target?.text("annotationSelector") != nil
    // A patch that another file gives to a Flux Kustomization may go to all of them.
    let isShared = added.fields?["path"].map { $0.location.path != entry.place.path } ?? false
    let isDefault = isFinish && (isShared || [nil, ".*"].contains(target?.text("name")?.text))
    guard expectsMatches, !isForLabels, !isDefault else { return }
    let words = ["kind", "name"].compactMap { target?.text($0)?.text }
    let named = words.isEmpty ? "" : " (\(words.joined(separator: " ")))"
    let namespace: String? = target?.text("namespace")?.text
    let scope: String = namespace.map { " in namespace \($0)" } ?? ""
    yield.remarks.append(
      BuildRemark(
        kind: yield.resources.isEmpty ? .patchWithoutObjects : .unusedPatch,
        message: "has a patch whose target\(named) matches no object\(scope)",
        place: entry["target"]?.location ?? entry.place))
  }

  /// A JSON patch counts positions in an object that is not here, so it may undo any earlier patch.
  mutating func forgetStrays(_ target: Selector, _ entry: Fields) {
    // The patch may lack the namespace and the labels that the target asks for.
    let name: String? = entry.fields("target")?.text("name")?.text
    let kind: String? = entry.fields("target")?.text("kind")?.text
    yield.strayPatches.removeAll { patch in
      let own = Resource(patch).identity
      return target.matches(Resource(patch))
        || own.name == name && (kind == nil || own.type.kind == kind)
    }
  }

  /// Keeps a patch for an object from elsewhere, merged into the earlier ones for it.
  mutating func keepStray(_ patch: Value) {
    if yield.gaps.isEmpty { return }
    // Patches may leave out the namespace that a base has set since.
    let identity = Resource(patch).identity
    let found: Int? = yield.strayPatches.firstIndex { earlier in
      let other = Resource(earlier).identity
      return other.name == identity.name && other.type.kind == identity.type.kind
        && (identity.type.kind != "ConfigMap" || other.namespace.isEmpty
          || identity.namespace.isEmpty || other.namespace == identity.namespace)
    }
    guard let index = found else {
      if patch["spec"] != nil
        || identity.type.kind == "ConfigMap"
          && ["argocd-", "ingress-nginx-"].contains(where: identity.name.hasPrefix)
      {
        yield.strayPatches.append(patch)
      }
      return
    }
    let earlier = yield.strayPatches.remove(at: index)
    var merger = StrategicMerge(schema: builder.schema)
    if let merged = try? merger.merge(patch, into: earlier) { yield.strayPatches.append(merged) }
  }
}
