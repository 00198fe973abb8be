public import Kubernetes
import Kustomize
import Text
public import YAML

// The objects of charts and remote resources are not built, so patches for them are only searched.
extension DeploymentNotes {
  /// Whether a kustomization, patch or Application has the kind and the name of such an object.
  public func mayPatch(_ kind: StaticString, _ name: StaticString) -> Bool {
    possiblePatches.contains { $0.bytes.holds(name) && $0.bytes.holds(kind) }
  }

  static let unusedBase = "no overlay uses this base"

  /// Why the object is probably not deployed; nil if nothing says so.
  public func doubt(aboutUseOf object: Object) -> String? {
    if copiesOfProduction.contains(object.location) {
      return "production uses an overlay instead of this file"
    }
    return refused.contains { $0.doubt == Self.unusedBase && $0.overlay == object.file.path }
      ? Self.unusedBase : nil
  }

  /// Whether the object was built without a patch or a replacement, because a file is missing.
  public func mayLackChanges(_ object: Object) -> Bool {
    guard let sources = unfinished[object.file.path] else { return false }
    let place = object.metadata["name"]?.location ?? object.location
    return sources.contains(Build.Source(kind: object.kind, path: place.path))
  }

  /// The counts that kustomizations give such a Deployment in `replicas`; nil if a patch may set the number
  /// or the kind.
  public func replicas(ofRemote name: StaticString) -> [Node]? {
    let hasTargets = possiblePatches.contains {
      $0.bytes.holds("target:") && $0.bytes.holds("patches:")
    }
    var mayBeSet = false
    var counts: [Node] = []
    for file in possiblePatches {
      // A patch with a target need not name the Deployment.
      if file.bytes.holds("spec/replicas") || file.bytes.holds(" /kind") { return nil }
      guard file.bytes.holds(name) else {
        // Unlike a manifest, such a patch has no selector.
        if file.bytes.holds("replicas:"), !file.bytes.holds("selector:"), hasTargets {
          mayBeSet = true
        }
        continue
      }
      if file.bytes.holds("$patch") { return nil }
      let entries = Stream(reading: file).documents.flatMap { $0["replicas"].items }
      let own = entries.filter { $0["name"]?.text == name.description }.compactMap { $0["count"] }
      if own.isEmpty, file.bytes.holds("replicas:") || file.bytes.holds("target:") { return nil }
      counts += own
    }
    // kustomize applies `replicas` after the patches.
    return counts.isEmpty && mayBeSet ? nil : counts
  }

  /// Whether one of them may replace an image, given without registry and tag. The file at `path` has
  /// the values that name it.
  public func mayReplace(image: String, besides path: String? = nil) -> Bool {
    let name = Array(image.utf8)
    return possiblePatches.contains { file in
      // A JSON patch for `containers/0/image` and a replacement need not name the old image.
      if file.bytes.holds("0/image")
        || file.bytes.holds("fieldPaths:") && file.bytes.holds(".image")
      {
        return true
      }
      guard file.bytes.firstRange(of: name) != nil else { return false }
      let lines = String(decoding: file.bytes, as: UTF8.self).pieces("\n").map {
        $0.prefix { $0 != "#" }
      }
      let parts = lines.joined(separator: "\n").pieces(around: image)
      return zip(parts, parts.dropFirst()).contains { before, after in
        // With a tag, a digest, or the new name in an Application; `traefik:` alone is a key.
        if ":@=".contains(after.first ?? " "), after.dropFirst().first?.isWhitespace == false {
          return file.path != path
        }
        // An entry of `images`, or of a transformer.
        let entry =
          (before.suffix(160).pieces(around: "- ").last ?? "")
          + (after.prefix(200).pieces(around: "- ").first ?? "")
        return "\n\r\"', }".contains(after.first ?? " ")
          && ["newTag", "newName", "digest:"].contains(where: entry.holds)
      }
    }
  }
}
