public import Kubernetes
import Text
import YAML

/// An object that the input defines and another object needs.
///
/// One audit cannot tell a deleted object from one that is created elsewhere. With these records of an
/// earlier audit, it can.
public struct UsedObject: Sendable {
  /// `shop/ConfigMap/web`, without the hash of a generated name.
  public let title: String
  /// The name of the file that defines it; with its folders if an unread file has that name too.
  public let file: String
  /// The cluster, where the inputs describe several.
  public var cluster: String?

  public init(title: String, file: String, cluster: String?) {
    (self.title, self.file, self.cluster) = (title, file, cluster)
  }
}

extension Cluster {
  /// The used objects, sorted by title. `name` is that of this cluster among several.
  public func usedObjects(of name: String?, below roots: [String]) -> [UsedObject] {
    let unread = Set(unreadPaths.map { $0.lastPiece("/") })
    var files: [String: String] = [:]
    for reference in references + qualifiedDestinations where !isWhole && reference.isNeeded {
      let title = reference.titleOfTarget
      guard files[title] == nil, let object = definition(for: reference) else { continue }
      let path = object.location.path
      let file = path.lastPiece("/")
      files[title] =
        unread.contains(file) ? String(SetAside.part(of: path, below: roots)) : String(file)
    }
    // `web` may lead nowhere already, while `web-5g7hk2m9tb` has the same title.
    for reference in references where !files.isEmpty && reference.isNeeded {
      let title = reference.titleOfTarget
      if files[title] != nil, definition(for: reference) == nil { files[title] = nil }
    }
    return files.keys.sorted().map { UsedObject(title: $0, file: files[$0] ?? "", cluster: name) }
  }

  /// For a reference without a target, the name of the file that had it in the earlier audit. nil if
  /// there was none, or if the target may only be out of sight now.
  public func formerFile(for reference: ObjectReference) -> String? {
    guard !inputs.formerFiles.isEmpty, reference.isNeeded,
      let file = inputs.formerFiles[reference.titleOfTarget],
      !reference.isOfUnmountedVolume, !mayMakeTarget(of: reference, byName: true), !hasBrokenBuild
    else { return nil }
    // A template may have another extension.
    return unreadPaths.contains { "/\($0)".contains("/" + file) } ? nil : file
  }

  /// Whether objects may be missing only because a kustomization does not build.
  public var hasBrokenBuild: Bool { inputs.deployment.refused.contains { $0.doubt == nil } }

  private var unreadPaths: [String] {
    inputs.unreadable.map(\.location.path) + inputs.encrypted.map(\.path) + inputs.templates
      + Array(inputs.excludedPaths)
  }

  /// What may create the target now that `file` no longer has it.
  public func successor(of file: String, for reference: ObjectReference) -> String? {
    if let path = inputs.unrenderedObjects?.path(of: reference) { return path }
    // Flux is installed by its CLI or its operator, too.
    if file.hasSuffix("gotk-components.yaml") { return "the installer of Flux" }
    let folder = reference.source.sourceFolder
    for one in inputs.deployment.missing {
      if one.kind == .chart, reference.kind.hasPrefix("Cluster"),
        reference.name.hasPrefix(one.name + "-")
      {
        return "the chart \(one.name)"
      }
      if [.remote, .repository, .uncommitted, .unbuilt, .unread].contains(one.kind),
        one.place.path.folder == folder
      {
        return one.place.path.shownPath
      }
    }
    return nil
  }

  private func definition(for reference: ObjectReference) -> Object? {
    if let target = targets(of: reference).first {
      // A Secret in plain text is meant to leave the repository.
      return target.kind == "Secret" && target.node["sops"] == nil ? nil : target
    }
    guard reference.kind == "Secret" else { return nil }
    return maker(of: "Secret", reference.name, for: reference.source, in: reference.namespace) {
      ["ExternalSecret", "SealedSecret", "Certificate"].contains($0.kind)
    }
  }
}

extension ObjectReference {
  /// Whether something stops working without the target. A binding, an autoscaler or a policy that has
  /// lost its subject is only left over.
  fileprivate var isNeeded: Bool {
    !source.isFromCluster && !(source.kind.hasSuffix("RoleBinding") && kind == "ServiceAccount")
      && source.kind != "HorizontalPodAutoscaler" && !source.kind.hasSuffix("Policy")
  }

  /// Whether a route gives the Service weight 0 wherever it names it, and has other backends there.
  /// Traefik's IngressRoute fails if any is missing (traefik/traefik, issue 9578).
  public var getsNoTraffic: Bool {
    let spec = source.spec
    var lists: [[Node]] = spec["rules"].items.map { $0["backendRefs"].items }
    for route in spec["http"].items + spec["tcp"].items { lists.append(route["route"].items) }
    if let first = spec["to"] { lists.append([first] + spec["alternateBackends"].items) }
    var isListed = false
    for backends in lists where kind == "Service" {
      let hasOther = backends.contains { $0["weight"]?.int != 0 }
      for backend in backends {
        let target: Node? = backend["name"] ?? backend["destination"]["host"]
        guard target?.text?.pieces(".").first == name[...] else { continue }
        if !hasOther || backend["weight"]?.int != 0 { return false }
        isListed = true
      }
    }
    return isListed
  }

  /// The kubelet does not set up a volume that no container mounts.
  fileprivate var isOfUnmountedVolume: Bool {
    guard let pod = source.template, kind == "ConfigMap" || kind == "Secret" else { return false }
    return !SettingsReference.all(of: pod, onlyMounted: true).contains {
      $0.kind == kind && $0.name.text == name
    }
  }

  var titleOfTarget: String {
    (namespace.map { $0 + "/" } ?? "") + "\(kind)/\(name.withoutGeneratedHash)"
  }
}

extension String {
  /// The name without the hash that kustomize appends to that of a generated object (`api/hasher`).
  public var withoutGeneratedHash: String {
    let hash = lastPiece("-")
    let isHash = hash.utf8.count == 10 && hash.allSatisfy("2456789bcdfghkmt".contains)
    return isHash ? String(dropLast(11)) : self
  }
}

extension FoundInputs {
  /// The paths that the user gave, from the root of their repository: the same in each checkout.
  public var scope: String {
    let disk = DiskTree()
    let top = repository ?? disk.path(of: ".")
    let paths: [String] = named.map { name in
      let path = disk.path(of: name)
      return path == top ? "." : String(SetAside.part(of: path, below: [top]))
    }
    return paths.sorted().joined(separator: " ")
  }
}
