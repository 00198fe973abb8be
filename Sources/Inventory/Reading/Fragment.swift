import Kubernetes
import Text
import YAML

/// The files that kustomizations name, by the path they have in the inputs.
struct KustomizedFiles {
  private(set) var resources: Set<String> = []
  private(set) var patches: Set<String> = []

  init(of kustomizations: [Object]) {
    for kustomization in kustomizations {
      let folder = String(kustomization.file.path.folder)
      let node = kustomization.node
      var patches = node["patchesStrategicMerge"].items.compactMap(\.string)
      patches += node["patches"].items.compactMap { $0["path"]?.string ?? $0.string }
      patches += node["patchesJson6902"].items.compactMap { $0["path"]?.string }
      patches += Self.disabledPatches(in: kustomization.file.bytes)
      for path in patches where !path.contains("\n") {
        self.patches.insert(Fragment.joined(folder, path))
      }
      for path in node["resources"].items.compactMap(\.string) where !path.contains("\n") {
        resources.insert(Fragment.joined(folder, path))
      }
    }
  }

  /// The patches in lines that are commented out, as kubebuilder writes them: `#- path: a.yaml`
  /// below `patches:`.
  private static func disabledPatches(in bytes: [UInt8]) -> [String] {
    var isInPatches = false
    return bytes.split(separator: UInt8(ascii: "\n")).compactMap { line in
      let isComment = line.first { $0 != UInt8(ascii: " ") } == UInt8(ascii: "#")
      let text = line.drop { $0 == UInt8(ascii: "#") || $0 == UInt8(ascii: " ") }
      if line.first.map({ $0 > 0x20 && $0 != UInt8(ascii: "-") && !isComment }) ?? false
        || text.starts(with: "patches".utf8)
      {
        isInPatches = text.starts(with: "patches".utf8)
      }
      guard isInPatches, isComment, text.first == UInt8(ascii: "-") else { return nil }
      let words = text.dropFirst().split(separator: UInt8(ascii: " "))
      return words.last.map { String(decoding: $0, as: UTF8.self) }.flatMap { path in
        path.isYAMLFile ? path : nil
      }
    }
  }
}

/// Distinguishes patches, which are parts of objects, from whole objects.
enum Fragment {
  /// Whether an object is marked as a patch, and lacks what its kind requires.
  static func isOne(_ object: Object, of file: SourceFile, named: [String]) -> Bool {
    if isOne(object) || isSkeleton(object) { return true }
    guard isCalledPatch(file.path, named: named) || isAppliedInPart(object) && !opensHost(object)
    else {
      return false
    }
    // The installer has made the rest of it, as for CoreDNS.
    if object.namespace == "kube-system", let template = object.template,
      object.annotations["kustomize.toolkit.fluxcd.io/ssa"]?.lowercased() == "merge",
      template.serviceAccount == nil, !opensHost(object)
    {
      return true
    }
    let metadata = object.node["metadata"]
    if metadata != nil, metadata["name"] == nil, metadata["generateName"] == nil { return true }
    if object.kind == "Service", object.group.isEmpty,
      ["ports", "selector", "externalName", "clusterIP"].allSatisfy({ object.spec[$0] == nil })
    {
      return true
    }
    if object.kind == "CronJob", object.spec["jobTemplate"] == nil { return true }
    let containers = object.template?.spec["containers"].items ?? []
    if containers.contains(where: { $0["image"] == nil }) { return true }
    if let template = object.template, object.kind != "Pod",
      containers.isEmpty
        || object.spec["selector"] == nil && template.node["metadata"]["labels"] == nil
    {
      return true
    }
    let problems = FieldWalk.problems(in: object, minor: nil) ?? FieldWalk.problems(inAddOn: object)
    return problems?.contains { $0.kind == .missing } ?? false
  }

  /// Whether it is a Job or Pod to which a program, such as Prefect or Spark, adds the name and the image.
  private static func isSkeleton(_ object: Object) -> Bool {
    guard object.name.isEmpty, object.kind == "Job" || object.kind == "Pod",
      let containers = object.template?.containers, !containers.isEmpty,
      containers.allSatisfy({ $0.image == nil && $0.securityContext == nil })
    else { return false }
    // What is dangerous in it must not be missed.
    return !opensHost(object)
      && containers.allSatisfy { LiteralCredential.taken(fromArguments: $0.arguments).isEmpty }
      && containers.flatMap(\.environment).allSatisfy { variable in
        guard let name = variable["name"]?.text, let value = variable["value"] else { return true }
        return LiteralCredential.taken(fromName: name, value: value).isEmpty
          && LiteralCredential.knownPasswords(in: value, named: name).isEmpty
      }
  }

  /// Whether a workload has nothing but labels or annotations for its pods.
  static func onlyMarksPods(_ object: Object) -> Bool {
    let template = object.spec["template"]
    return object.group == "apps" && object.node.entries.count == 4
      && object.spec.entries.count == 1 && template.entries.map(\.key) == ["metadata"]
      && template["metadata"].entries.allSatisfy { $0.key == "labels" || $0.key == "annotations" }
  }

  /// `patches/probe.yaml`, `add-probe-patch.yaml`. The folders above the named one say nothing.
  static func isCalledPatch(_ path: String, named: [String]) -> Bool {
    let path = path.lowercased()
    guard path.holds("patch") else { return false }
    let whole: [Substring] = path.pieces("/")
    let tops: [[Substring]] = named.map { $0.lowercased().pieces("/") }
    let depth: Int = tops.filter { whole.starts(with: $0) }.map(\.count).max() ?? 0
    // Of a file that is named itself, its folder counts.
    let parts = whole.dropFirst(max(0, min(depth, whole.count - 1) - 1))
    let words = parts.last?.pieces { !$0.isLetter } ?? []
    return words.contains("patch") || words.contains("patches")
      || parts.dropLast().contains { $0 == "patches" || $0.hasSuffix("-patches") }
  }

  /// Whether Flux merges it into an object of the cluster, or does not apply it (fluxcd.io/flux/faq, "How
  /// to patch CoreDNS and other pre-installed addons").
  private static func isAppliedInPart(_ object: Object) -> Bool {
    [object.annotations, object.labels].contains { marks in
      let mark =
        marks["kustomize.toolkit.fluxcd.io/ssa"] ?? marks["kustomize.toolkit.fluxcd.io/reconcile"]
      // With any policy, Flux can add labels and annotations to the Service of a chart.
      if mark != nil, object.kind == "Service",
        object.spec.entries.allSatisfy({ $0.value.string == "" })
      {
        return true
      }
      return mark.map { ["merge", "ignore", "disabled"].contains($0.lowercased()) } ?? false
    }
  }

  /// The pod that a patch for a remote base opens to the host. A DaemonSet may be an agent that needs
  /// this, which only its image would tell.
  static func openedPod(in patch: Object) -> Workload? {
    guard let template = patch.template, patch.kind != "DaemonSet", opensHost(patch)
    else { return nil }
    return Workload(patch, template: template.partial)
  }

  /// The patches of a file that only set values, without a directive.
  static func plainPatches(in file: SourceFile) -> [Object] {
    Stream(reading: file).documents.map { node in
      Object(
        node, apiVersion: node["apiVersion"]?.text ?? "", kind: node["kind"]?.text ?? "", in: file)
    }.filter { !isOne($0) }
  }

  /// Such a part is judged although it lacks fields, so that this is not missed.
  private static func opensHost(_ object: Object) -> Bool {
    guard let template = object.template else { return false }
    return template.containers.contains(where: \.isPrivileged)
      || template.volumes.contains { $0["hostPath"] != nil }
      || ["hostNetwork", "hostPID", "hostIPC"].contains { template.spec[$0]?.bool == true }
  }

  /// Whether the object says by a directive that it is a patch, or defines no kind, as the patches that
  /// kubebuilder writes for its definitions.
  static func isOne(_ object: Object) -> Bool {
    if object.kind == "CustomResourceDefinition", object.spec["group"] == nil { return true }
    if object.kind == "Kustomization", object.spec["sourceRef"] == nil, object.spec["path"] == nil {
      return true
    }
    // A patch of a SyncSet of Hive, which names its target beside the kind.
    if object.node["metadata"] == nil, object.node["patch"] != nil, object.node["name"] != nil {
      return true
    }
    let template = object.template
    // A script adds the image of the running release, and creates one Job after the other.
    if object.metadata["generateName"].given != nil,
      template?.spec["containers"].items.contains(where: { $0["image"] == nil }) == true
    {
      return true
    }
    return
      ([object.node, object.spec, template?.node, template?.spec]
      + (template?.spec["containers"].items ?? [])).contains { $0["$patch"] != nil }
  }

  /// `path` seen from `folder`, with `.` and `..` resolved.
  static func joined(_ folder: String, _ path: String) -> String {
    if path.hasPrefix("/") { return path }
    let isAbsolute = folder.hasPrefix("/")
    var parts = folder.pieces("/").map(String.init)
    for part in path.pieces("/") {
      switch part {
      case ".": continue
      case ".." where parts.isEmpty || parts.last == "..": parts.append("..")
      case "..": parts.removeLast()
      default: parts.append(String(part))
      }
    }
    return (isAbsolute ? "/" : "") + parts.joined(separator: "/")
  }
}
