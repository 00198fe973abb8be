public import Kubernetes
import Text
import YAML

// A repository is rarely the whole cluster, so that something is absent proves nothing. But if beside
// a reference that leads nowhere there is a similar object that nothing refers to, one of them is wrong.

/// An object that a reference may mean, or the one from which a controller makes it.
public struct Lookalike: Sendable {
  public let name: String
  public let object: Object

  /// Whether namePrefix or nameSuffix may have changed its name, but not the reference.
  public func isRenamed(from reference: ObjectReference) -> Bool {
    object.file.origins != nil && object.file === reference.source.file
      && name.contains(reference.name)
  }

  fileprivate func isInNamespace(of reference: ObjectReference) -> Bool {
    reference.namespace == nil || object.namespace ?? reference.namespace == reference.namespace
  }

  fileprivate func hasPort(of reference: ObjectReference) -> Bool {
    guard let service = Service(object), let port = reference.port?.text else { return true }
    return service.ports.contains { $0["port"]?.text == port || $0["name"]?.text == port }
  }
}

extension Cluster {
  /// The references of all objects and of their pods.
  public var references: [ObjectReference] {
    cache.references.value {
      objects.flatMap { $0.references + $0.conventionalReferences }
        + workloads.filter { !isParked($0) }.flatMap(\.references)
    }
  }

  /// The objects that a reference can mean.
  public func targets(of reference: ObjectReference) -> [Object] {
    let namespace = reference.namespace.flatMap { hasPlaceholder($0) ? nil : $0 }
    let found = index.objectsByName["\(reference.kind)/\(reference.name)", beside: namespace].map {
      objects[$0]
    }
    .filter { namespace == nil || $0.namespace ?? namespace == namespace }
    if !found.isEmpty { return nearest(found, to: reference.source) { $0 } }
    return (index.unknownObjectsByKind[reference.kind] ?? []).lazy.map { self.objects[$0] }
      .first { mayBeEqual($0.name, reference.name) }.map { [$0] } ?? []
  }

  /// Whether Kubernetes, a chart or a controller may create what is not in the input. `byName` leaves
  /// out the charts and bases that have nothing to do with the name.
  public func mayMakeTarget(of reference: ObjectReference, byName: Bool = false) -> Bool {
    let (kind, name, source) = (reference.kind, reference.name, reference.source)
    if ["default", "kube-root-ca.crt", "flux-system"].contains(name) || name.hasSuffix("-operated")
      || kind == "ClusterRole" && Role.isBuiltInName(name)
      || kind == "PersistentVolumeClaim" && Int(name.lastPiece("-")) != nil
    {
      return true
    }
    let isEntry =
      kind == "Service"
      && objects("ServiceEntry").contains { entry in
        entry.spec["hosts"].items.contains { $0.text?.pieces(".").first == name[...] }
      }
    if isEntry { return true }
    if reference.isWithinFlux || kind == "ObjectStore" { return false }
    // No release makes its own values, and no operator its own credentials.
    let isInput = source.kind == "HelmRelease" || reference.isByConvention
    let made = maker(of: kind, name, for: source, in: reference.namespace) {
      !$0.onlyConfigures && !(isInput && $0 === source)
    }
    if made != nil || reference.isByConvention { return made != nil }
    let unseen = cache.unseenMakers.value { UnseenMakers(releases, inputs.deployment.missing) }
    return unseen.mayMake(reference, byName: byName)
  }

  /// What was most likely meant by a reference that leads nowhere.
  public func lookalike(for reference: ObjectReference) -> Lookalike? {
    let folder = reference.source.sourceFolder
    // The chart sets `--cluster-resource-namespace` to its own namespace, which is usually this one.
    let namespace: String =
      reference.source.kind == "ClusterIssuer" ? "cert-manager" : reference.namespace ?? ""
    let all =
      unused["\(reference.kind) \(folder)", default: []].prefix(200)
      + unused["\(reference.kind)/\(namespace)", default: []].prefix(200)
    let sorted: [Lookalike] = unused["\(reference.kind):\(reference.source.folder)"] ?? []
    // The overlays of all environments have an object from the same base.
    let own = all.filter { $0.object.file === reference.source.file }
    return (own + all + sorted.prefix(200)).first { other in
      let isBeside = other.isInNamespace(of: reference)
      let (kind, object) = (reference.kind, other.object)
      // What depends on that name itself is not meant by it.
      if object.spec["dependsOn"].items.contains(where: { $0["name"]?.text == reference.name }),
        object.name != reference.name
      {
        return false
      }
      if other.name == reference.name {
        // Secrets are often copied to other namespaces; ConfigMaps say so.
        return !isBeside && kind != "Secret" && (kind != "ConfigMap" || object.annotations.isEmpty)
      }
      guard isBeside, other.hasPort(of: reference) else { return false }
      let isInFolder = object.sourceFolder == folder
      // The chart may make what is named, and use the other one under any key.
      if reference.isByConvention {
        return (isInFolder || object.file === reference.source.file)
          && Likeness(other.name, reference.name) == .typo
      }
      // Nothing else reads the values that are written beside a release.
      if isInFolder, reference.source.kind == "HelmRelease", object.kind == "ConfigMap",
        !object.labels.pairs.contains(where: { $0.key.hasPrefix("grafana") }),
        object.node["data"].entries.allSatisfy({ $0.key.holds("values") }),
        Likeness.haveMostWords(other.name, reference.name)
      {
        return true
      }
      if Likeness.differInEnvironment(other.name, reference.name) {
        return object.file === reference.source.file
      }

      switch Likeness(other.name, reference.name) {
      case .typo?: return true
      // Programs read these by their labels, and have many with the same prefix.
      case .oneMoreWord? where ["Secret", "ConfigMap", "ClusterRole"].contains(kind):
        if kind == "Secret" {
          let hasOwnPrefix = other.name == "\(reference.source.name)-\(reference.name)"
          return isInFolder
            && (hasOwnPrefix || Likeness.addsEnvironment(other.name, reference.name))
        }
        if kind == "ClusterRole" {
          // Labels may aggregate it into another role. Those of platforms have names of several words.
          return object.labels.isEmpty && !reference.name.holds("-")
            && reference.name == reference.source.name && other.name.hasSuffix("-" + reference.name)
            && object.location.path == reference.source.location.path
        }
        let endings = ["cm", "config", "configmap", "data"]
        return other.name.hasSuffix(reference.name)
          || isInFolder && endings.contains { reference.name == "\(other.name)-\($0)" }
      // The Kustomization `apps` deploys `apps-shop`.
      case .oneMoreWord?: return kind != "Kustomization" || isInFolder
      case .otherWord?: return kind.hasPrefix("PersistentVolume")
      case nil: return false
      }
    }
  }

  /// The object that most references to the kind mean, if no other one names what this one does, such as
  /// the one store of all ExternalSecrets. `isTypo` says whether the name is certainly a slip.
  public func usualTarget(for reference: ObjectReference) -> (meant: Lookalike, isTypo: Bool)? {
    let shared = ["ClusterSecretStore", "AppProject", "GitRepository", "Gateway", "ObjectStore"]
    let kinds = shared + ["Secret", "ConfigMap", "Service", "ServiceAccount"]
    // Backups and poolers are written beside their database, which is rarely one of several.
    if reference.kind == "Cluster",
      let near = unused["used Cluster \(reference.source.sourceFolder)"], near.count == 1,
      near[0].isInNamespace(of: reference),
      [.typo, .oneMoreWord].contains(Likeness(near[0].name, reference.name))
    {
      return (near[0], false)
    }
    guard kinds.contains(reference.kind) else { return nil }
    let all = cache.sharedTargets.value {
      var counts: [String: [String: Int]] = [:]
      for one in references where kinds.contains(one.kind) {
        counts[one.kind, default: [:]][one.name, default: 0] += 1
      }
      return counts
    }
    let counts = all[reference.kind] ?? [:]
    guard counts[reference.name] ?? 0 < 3, objects(reference.kind, named: reference.name).isEmpty
    else { return nil }
    if !shared.contains(reference.kind) {
      // One that is created by hand can have such a name on purpose.
      let meant = neighbour(oneSlipFrom: reference) ?? unusedVariables(for: reference)
      return meant.map { ($0, false) }
    }
    let defined = objects(reference.kind).filter { counts[$0.name] != nil }.prefix(200)
    if let like = defined.first(where: {
      [.typo, .oneMoreWord].contains(Likeness($0.name, reference.name))
    }) {
      return (
        Lookalike(name: like.name, object: like), Likeness(like.name, reference.name) == .typo
      )
    }
    let total = counts.values.reduce(0, +)
    return defined.first { counts[$0.name, default: 0] * 4 >= total * 3 && total > 7 }.map {
      (Lookalike(name: $0.name, object: $0), false)
    }
  }

  /// What is meant if a chart or base could create the target, but its name is not theirs and is one
  /// slip or the name of an environment from that of an object in the input.
  public func misspeltTarget(of reference: ObjectReference) -> Lookalike? {
    // People name a Gateway after its controller, so the name of that chart says nothing.
    if reference.kind == "Gateway", let meant = neighbour(oneSlipFrom: reference) { return meant }
    if reference.kind == "Secret", reference.source.template != nil,
      let meant = lookalike(for: reference), Likeness.addsEnvironment(meant.name, reference.name),
      !mayMakeTarget(of: reference, byName: true)
    {
      return meant
    }
    guard let meant = usualTarget(for: reference)?.meant,
      Likeness.isSlip(meant.name, reference.name), !mayMakeTarget(of: reference, byName: true)
    else { return nil }
    return meant
  }

  /// The object of the same folder, or a Secret or unused object of the namespace, whose name differs
  /// by one slip.
  private func neighbour(oneSlipFrom reference: ObjectReference) -> Lookalike? {
    let places = [" \(reference.source.sourceFolder)", "/\(reference.namespace ?? "")"]
    for place in places {
      for prefix in ["", "used "] {
        let all: [Lookalike] = unused["\(prefix)\(reference.kind)\(place)"] ?? []
        let found = all.prefix(200).first { other in
          Likeness.isSlip(other.name, reference.name) && other.isInNamespace(of: reference)
            && other.hasPort(of: reference)
            // What another application uses is its own.
            && (prefix.isEmpty || place == places[0] || other.object.file === reference.source.file)
        }
        if let found { return found }
      }
    }
    return nil
  }

  /// For `envFrom`: the only object of the kind in the folder, if nothing uses it, its keys are
  /// variables, and its name is related.
  private func unusedVariables(for reference: ObjectReference) -> Lookalike? {
    let place = "\(reference.kind) \(reference.source.sourceFolder)"
    guard let all = unused[place], all.count == 1, let only = all.first,
      unused["used \(place)"] == nil, only.isInNamespace(of: reference),
      let template = reference.source.template
    else { return nil }
    let (own, other) = (reference.name.pieces("-"), only.name.pieces("-"))
    let isSecret = reference.kind == "Secret"
    guard own.first == other.first || !isSecret && own.last == other.last else { return nil }
    // A Secret in plain text is often an example.
    let data: Node? = isSecret ? only.object.spec["encryptedData"] : only.object.node["data"]
    let areVariables = data.entries.allSatisfy { entry in
      entry.key.first?.isUppercase == true && entry.key.pieces(atAnyOf: ".-").count == 1
    }
    let field: String = isSecret ? "secretRef" : "configMapRef"
    let isImported = template.containers.contains { container in
      container.node["envFrom"].items.prefix(32).contains {
        $0[field]["name"]?.text == reference.name
      }
    }
    return areVariables && isImported && !data.entries.isEmpty ? only : nil
  }

  /// By kind and folder, and by kind and namespace. The keys of those in use begin with `used`.
  private var unused: [String: [Lookalike]] {
    cache.unused.value {
      // Addresses in settings refer to Services too.
      let kinds = Set(references.map(\.kind)).union(["Service"])
      var used: [String: Set<String?>] = [:]
      for one in references { used["\(one.kind)/\(one.name)", default: []].insert(one.namespace) }
      for service in traffic.calls.flatMap(\.services) {
        used["Service/\(service.name)", default: []].insert(service.namespace)
      }
      var found: [String: [Lookalike]] = [:]
      for object in objects where !object.isFromCluster && Service(object)?.isHeadless != true {
        let names =
          [(object.kind, object.name)] + MadeSettings.secrets(of: object).map { ("Secret", $0) }
        for (kind, name) in names where kinds.contains(kind) {
          let users = used["\(kind)/\(name)", default: []]
          let isUnused =
            users.isEmpty
            || object.namespace != nil && users.isDisjoint(with: [nil, object.namespace])
          let key = isUnused ? kind : "used \(kind)"
          found["\(key) \(object.sourceFolder)", default: []].append(
            Lookalike(name: name, object: object))
          // `volumes` beside `deployments`.
          if isUnused, kind == "PersistentVolumeClaim", object.file.origins == nil {
            found["\(kind):\(object.folder)", default: []].append(
              Lookalike(name: name, object: object))
          }
          // Many applications share these two, and what another one uses is its own.
          guard isUnused || kind == "Secret", let namespace = object.namespace,
            namespace != "default",
            namespace != "kube-system"
          else { continue }
          found["\(key)/\(namespace)", default: []].append(Lookalike(name: name, object: object))
        }
      }
      return found
    }
  }
}

extension ObjectReference {
  /// Whether it leads from one object of Flux to another. Charts rarely make those.
  public var isWithinFlux: Bool {
    source.group.hasSuffix(".fluxcd.io") && kind != "Secret" && kind != "ConfigMap"
  }
}

extension Object {
  /// The folder in which it is written, even if a kustomization elsewhere builds it.
  public var sourceFolder: Substring { (node["kind"]?.location ?? location).outermost.path.folder }

  /// Whether its controller makes nothing that is named after it.
  fileprivate var onlyConfigures: Bool {
    [
      "Kustomization", "HTTPProxy", "IngressRouteTCP", "ImagePolicy", "ImageRepository",
      "ReplicationSource", "TriggerAuthentication", "AppProject",
    ].contains(kind) && spec != nil || group == "source.toolkit.fluxcd.io"
  }
}
