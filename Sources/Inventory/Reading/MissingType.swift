import Kubernetes
import Text
import YAML

/// Finds objects without `apiVersion` or `kind`, which kubectl rejects.
///
/// Other tools' files have this form too, so something else must show that a document is a manifest.
enum MissingType {
  /// The error of an object without an apiVersion, if a key is nearly that, or a kustomization lists it.
  static func evident(in object: Object) -> Inputs.Unreadable? {
    guard !object.name.isEmpty, isEmpty(object.node["apiVersion"]) else { return nil }
    let hasGroup = object.node["version"]?.text.map {
      let meant = Object(object.node, apiVersion: $0, kind: object.kind, in: object.file)
      return object.spec != nil
        && (KindNames.isKnown($0, object.kind) || FieldWalk.problems(inAddOn: meant) != nil)
    }
    let typo = object.node.entries.filter { $0.key != "apiVersion" }.first { entry in
      entry.key.hasSuffix("apiVersion") || entry.key == "version" && hasGroup == true
        || !["api_version", "version"].contains(entry.key.lowercased())
          && nearest(to: entry.key, among: ["apiVersion"]) != nil
    }
    if let typo {
      return .init(
        "the object has no apiVersion; is \(typo.key) a typo?", showing: typo.keyLocation)
    }
    return object.file.origins == nil ? nil : withoutVersion(object)
  }

  /// The error of an unrecognised document that has the form of a complete object.
  static func suspected(in node: Node, of file: SourceFile, named: [String]) -> Inputs.Unreadable? {
    let entries = node.entries
    // The parser stops at the first line that is indented less than the first key.
    if entries.count == 1, let first = entries.first, ["apiVersion", "kind"].contains(first.key),
      ManifestSigns.areIn(ManifestSigns.document(around: first.keyLocation.offset, in: file.bytes)),
      first.keyLocation.position.column > 1
    {
      return .init(
        "\(first.key) is indented, so the rest of the object is not read",
        showing: first.keyLocation)
    }
    let (version, kind) = (node["apiVersion"], node["kind"])
    let object = Object(node, apiVersion: version?.text ?? "", kind: kind?.text ?? "", in: file)
    // JKube completes its fragments, and Ansible has a default for the version.
    guard isEmpty(version) != isEmpty(kind), !object.name.isEmpty, object.metadata["uid"] == nil,
      !Fragment.isCalledPatch(file.path, named: named),
      !["/jkube/", "/fabric8/", "values"].contains(where: file.path.holds),
      node["api_version"] == nil, node["version"] == nil,
      !isPartOfWorkload(node)
    else { return nil }
    if isEmpty(version) {
      // Files of tools, such as the add-on channels of kops, have no namespace.
      let isKnown = !KindNames.versions(of: object.kind).isEmpty
      return isKnown || object.spec != nil && object.namespace != nil ? withoutVersion(object) : nil
    }
    guard KindNames.isBuiltIn(object.apiVersion) || object.group.holds(".") else { return nil }
    let typo = entries.first { $0.key != "kind" && nearest(to: $0.key, among: ["kind"]) != nil }
    return .init(
      "the object \(object.name) has no kind" + (typo.map { "; is \($0.key) a typo?" } ?? ""),
      showing: typo?.keyLocation ?? node.keyLocation("apiVersion") ?? object.location)
  }

  /// Reports the suspected errors in folders in which at least half of the objects are complete.
  static func confirm(in draft: inout Draft) {
    if draft.missingTypes.isEmpty { return }
    var balance: [Substring: Int] = [:]
    for object in draft.objects where object.file.origins == nil {
      balance[object.file.path.folder, default: 0] += 1
    }
    for error in draft.missingTypes { balance[error.location.path.folder, default: 0] -= 1 }
    draft.inputs.unreadable += draft.missingTypes.filter {
      balance[$0.location.path.folder, default: 0] >= 0
    }
  }

  /// Whether it only scales a workload or changes a part of its pods, as a file for `kubectl patch` does.
  private static func isPartOfWorkload(_ node: Node) -> Bool {
    ["Deployment", "StatefulSet", "DaemonSet"].contains(node["kind"]?.text)
      && node["spec"]["selector"] == nil
  }

  private static func withoutVersion(_ object: Object) -> Inputs.Unreadable {
    .init(
      "the \(object.kind) has no apiVersion",
      showing: object.node.keyLocation("kind") ?? object.location)
  }

  private static func isEmpty(_ value: Node?) -> Bool { value?.isNull != false && !value.isUnknown }
}

extension Inputs.Unreadable {
  /// An error with an excerpt of its line.
  init(_ message: String, showing place: Location) {
    self.init(message: message, location: place, excerpt: ExcerptMaker.excerpt(at: place))
  }
}
