import Text
import YAML

/// What all files of a repository say about the objects of Flux, whether they are deployed or not.
public struct FluxIndex: Sendable {
  /// The `Kind/name` of the objects in files with a Kustomization, a HelmRelease or an ImageRepository.
  public private(set) var objects: Set<String> = []
  /// The fields that patches give, as `Kind/field`.
  private var patchedFields: Set<String> = []

  /// Whether the files are only a part of a repository, so that patches may be elsewhere.
  public let isPartial: Bool

  /// Whether a patch may give objects of a kind a field, such as `decryption`.
  public func mayPatch(_ field: String, of kind: String) -> Bool {
    patchedFields.contains("\(kind)/\(field)") || patchedFields.contains("/\(field)")
  }

  init(_ files: [SourceFile] = [], isPartial: Bool = false) {
    self.isPartial = isPartial
    for file in files where file.bytes.holds("fluxcd.") {
      let hasObjects =
        file.bytes.holds("kustomize.toolkit.fluxcd.io/")
        || file.bytes.holds("helm.toolkit.fluxcd.io/")
        || file.bytes.holds("image.toolkit.fluxcd.io/")
      guard hasObjects || file.bytes.holds("patch") else { continue }
      for document in Stream(reading: file).documents {
        let kind = document["kind"]?.text ?? ""
        if hasObjects { objects.insert("\(kind)/\(document["metadata"]["name"]?.text ?? "")") }
        if kind != "CustomResourceDefinition" { addPatches(of: document) }
      }
    }
  }

  private mutating func addPatches(of document: Node) {
    let fields = ["decryption", "postBuild", "sourceRef", "chart", "interval", "prune", "wait"]
    let lists = [
      document["patches"], document["spec"]["patches"], document["spec"]["kustomize"]["patches"],
      document["spec"]["values"]["instance"]["kustomize"]["patches"],
    ]
    for item in lists.flatMap(\.items) {
      guard let text = item["patch"]?.text else { continue }
      // With this flag, the controller has one key for all.
      if text.holds("sops-age-secret") { patchedFields.insert("Kustomization/decryption") }
      // The patch of a Kustomization may have patches for what that deploys.
      let kind = item["target"]["kind"]?.text ?? ""
      let isOfOneKind = kind.allSatisfy(\.isLetter) && !text.holds("patches")
      for field in fields
      where [" \(field):", "{\(field):", "\"\(field)\":", "spec/\(field)"].contains(
        where: text.contains)
      {
        patchedFields.insert("\(isOfOneKind ? kind : "")/\(field)")
      }
    }
  }
}
