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
        "the object has no apiVersion; is \(typo.key) a typo?", showing: typo.keyLocation, fix: fix)
    }
    return object.file.origins == nil ? nil : withoutVersion(object)
  }

  /// The error of an unrecognised document that has the form of a complete object.
  static func suspected(in node: Node, of file: SourceFile, named: [String]) -> Inputs.Unreadable? {
    let (version, kind) = (node["apiVersion"], node["kind"])
    let object = Object(node, apiVersion: version?.text ?? "", kind: kind?.text ?? "", in: file)
    // Ansible and Teleport have other keys for the version.
    guard isEmpty(version) != isEmpty(kind), !object.name.isEmpty, object.metadata["uid"] == nil,
      !mayBePartial(file, named: named),
      node["api_version"] == nil, node["version"] == nil,
      !isPartOfWorkload(node)
    else { return nil }
    if isEmpty(version) {
      // Files of tools, such as the add-on channels of kops, have no namespace.
      let isKnown = !KindNames.versions(of: object.kind).isEmpty
      return isKnown || object.spec != nil && object.namespace != nil ? withoutVersion(object) : nil
    }
    return KindNames.isBuiltIn(object.apiVersion) || object.group.holds(".")
      ? withoutKind(object) : nil
  }

  /// The error of a document whose first line is indented, or that only a component or installer reads.
  static func certain(in node: Node, of file: SourceFile, named: [String]) -> Inputs.Unreadable? {
    let (version, kind) = (node["apiVersion"], node["kind"])
    guard isEmpty(version) != isEmpty(kind), file.origins == nil else { return nil }
    if let key = indentedStart(of: node) {
      return .init(
        "\(key.key) is indented, so the rest of the object is not read", showing: key.keyLocation)
    }
    if mayBePartial(file, named: named) { return nil }
    let object = Object(node, apiVersion: version?.text ?? "", kind: kind?.text ?? "", in: file)
    let isOnHost = HostPath.isOfComponent(file.path)
    if isEmpty(version) {
      let isConfiguration = object.kind.hasSuffix("Configuration") || object.kind == "Policy"
      let isOfInstaller =
        object.spec["etcdClusters"] != nil
        || object.kind == "ClusterConfiguration" && file.path.lastPiece("/").hasPrefix("kubeadm")
      return isOnHost && isConfiguration || isOfInstaller ? withoutVersion(object) : nil
    }
    let isOfTool =
      object.group == "kubeadm.k8s.io"
      || object.spec != nil
        && ["kops.k8s.io", "kustomize.toolkit.fluxcd.io"].contains(object.group)
    let isOfComponent = object.group.hasSuffix(".k8s.io") || object.spec["containers"] != nil
    return isOfTool || isOnHost && isOfComponent ? withoutKind(object) : nil
  }

  /// The only key of a document, if the parser stopped after it because the next one is indented less.
  static func indentedStart(of node: Node) -> Node.Entry? {
    guard node.entries.count == 1, let first = node.entries.first,
      first.keyLocation.position.column > 1
    else { return nil }
    let rest = first.keyLocation.file.bytes.dropFirst(first.keyLocation.offset).drop { $0 != 0x0A }
    return ["\nkind:", "\napiVersion:"].contains { rest.starts(with: $0.utf8) } ? first : nil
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

  /// Whether the path is that of a patch, of variables, or of a fragment that JKube completes.
  private static func mayBePartial(_ file: SourceFile, named: [String]) -> Bool {
    let signs: [StaticString] = [
      "jkube/", "fabric8/", "values", "defaults/", "vars/", "+strategic", "+merge",
    ]
    return Fragment.isCalledPatch(file.path, named: named)
      || signs.contains(where: SetAside.part(of: file.path, below: named).holds)
  }

  /// Whether it only scales a workload or changes a part of its pods, as a file for `kubectl patch` does.
  private static func isPartOfWorkload(_ node: Node) -> Bool {
    ["Deployment", "StatefulSet", "DaemonSet"].contains(node["kind"]?.text)
      && node["spec"]["selector"] == nil
  }

  private static let fix = """
    Give the object both apiVersion and kind, spelled exactly like this; kubectl api-resources lists \
    their values. If the file is not a manifest, add it to .kreadyignore.
    """

  private static func withoutKind(_ object: Object) -> Inputs.Unreadable {
    let typo = object.node.entries.first {
      $0.key != "kind" && nearest(to: $0.key, among: ["kind"]) != nil
    }
    return .init(
      "the object has no kind" + (typo.map { "; is \($0.key) a typo?" } ?? ""),
      showing: typo?.keyLocation ?? object.node.keyLocation("apiVersion") ?? object.location,
      fix: fix)
  }

  private static func withoutVersion(_ object: Object) -> Inputs.Unreadable {
    .init(
      "the \(object.kind) has no apiVersion",
      showing: object.node.keyLocation("kind") ?? object.location, fix: fix)
  }

  private static func isEmpty(_ value: Node?) -> Bool { value?.isNull != false && !value.isUnknown }
}

extension Inputs.Unreadable {
  /// An error with an excerpt of its line.
  init(_ message: String, showing place: Location, fix: String? = nil) {
    self.init(message: message, location: place, excerpt: ExcerptMaker.excerpt(at: place))
    self.fix = fix
  }
}
