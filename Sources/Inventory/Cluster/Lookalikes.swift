public import Kubernetes
import Text
import YAML

// A repository is rarely the whole cluster, so that something is absent proves nothing. But if beside
// a reference that leads nowhere there is a similar object that nothing refers to, one of them is wrong.

/// An object that nothing refers to, or the one from which a controller makes it.
public struct Lookalike: Sendable {
  public let name: String
  public let object: Object
}

/// How two names differ that are nearly the same.
enum Likeness {
  case typo, oneMoreWord, otherWord

  init?(_ a: String, _ b: String) {
    guard a.utf8.count < 254, b.utf8.count < 254 else { return nil }
    let (x, y) = (Set(a.pieces(atAnyOf: "-.")), Set(b.pieces(atAnyOf: "-.")))
    let (own, other) = (x.subtracting(y), y.subtracting(x))
    if a.filter({ $0 != "-" }) == b.filter({ $0 != "-" }) {
      self = .typo
    } else if own.count + other.count <= 1 {
      self = .oneMoreWord
    } else {
      // Numbers count members and versions.
      guard own.count == 1, other.count == 1, let one = own.first, let two = other.first,
        one.filter(\.isLetter) != two.filter(\.isLetter)
      else { return nil }
      let isTypo = one.count > 3 && nearest(to: String(one), among: [String(two)]) != nil
      guard isTypo || x.count > 2 else { return nil }
      self = isTypo ? .typo : .otherWord
    }
  }

  /// `shop-env-uat` and `shop-env-prod`.
  static func differInEnvironment(_ a: String, _ b: String) -> Bool {
    let words = Set(a.pieces("-")).symmetricDifference(b.pieces("-"))
    return words.count == 2 && a.pieces("-").count == b.pieces("-").count
      && words.allSatisfy { EnvironmentRank(String($0)) != .unknown }
  }

  /// Whether they share at least two words, and half of the words of each.
  static func haveMostWords(_ a: String, _ b: String) -> Bool {
    let (x, y) = (Set(a.pieces("-")), Set(b.pieces("-")))
    let common = x.intersection(y).count
    return common > 1 && common * 2 >= max(x.count, y.count)
  }
}

extension Cluster {
  /// The references of all objects and of their pods.
  public var references: [ObjectReference] {
    cache.references.value {
      objects.flatMap(\.references)
        + workloads.filter { $0.declaredReplicas != 0 }.flatMap(\.references)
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

  /// Whether Kubernetes, a chart or a controller may create what is not in the input.
  public func mayMakeTarget(of reference: ObjectReference) -> Bool {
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
    return maker(of: kind, name, for: source, in: reference.namespace) {
      !$0.onlyConfigures && ($0 !== source || source.kind != "HelmRelease")
    } != nil
      // No release makes its own values.
      || source.kind != "HelmRelease" && releases.contains { $0.mayMake(reference) }
      || inputs.deployment.missing.contains { missing in
        ([.remote, .plugin].contains(missing.kind)
          || missing.kind == .chart && source.kind != "HelmRelease")

          && missing.place.outermost.path.folder == source.sourceFolder
          || missing.kind == .remote && missing.name.contains(String(name.prefix { $0 != "-" }))
      }
  }

  /// What was most likely meant by a reference that leads nowhere.
  public func lookalike(for reference: ObjectReference) -> Lookalike? {
    let all =
      unused["\(reference.kind) \(reference.source.sourceFolder)", default: []].prefix(200)
      + unused["\(reference.kind)/\(reference.namespace ?? "")", default: []].prefix(200)
    return all.first { other in
      let isBeside =
        reference.namespace == nil
        || other.object.namespace ?? reference.namespace == reference.namespace
      let (kind, object) = (reference.kind, other.object)
      if other.name == reference.name {
        // Secrets are often copied to other namespaces; ConfigMaps say so.
        return !isBeside && kind != "Secret" && (kind != "ConfigMap" || object.annotations.isEmpty)
      }
      guard isBeside else { return false }
      if let service = Service(object), let port = reference.port?.text,
        !service.ports.contains(where: { $0["port"]?.text == port || $0["name"]?.text == port })
      {
        return false
      }
      if Likeness.differInEnvironment(other.name, reference.name) {
        return object.file === reference.source.file
      }
      // Nothing else reads the ConfigMap or Secret beside an object of Flux.
      if reference.source.group.hasSuffix(".fluxcd.io"), !reference.isWithinFlux,
        object.sourceFolder == reference.source.sourceFolder,
        Likeness.haveMostWords(other.name, reference.name)
      {
        return true
      }
      switch Likeness(other.name, reference.name) {
      case .typo?: return true
      // Programs read these by their labels, and have many with the same prefix.
      case .oneMoreWord? where ["Secret", "ConfigMap", "ClusterRole"].contains(kind):
        return kind == "ConfigMap" && other.name.hasSuffix(reference.name)
      case .oneMoreWord?: return true
      case .otherWord?: return kind.hasPrefix("PersistentVolume")
      case nil: return false
      }
    }
  }

  /// By kind and folder, and by kind and namespace.
  private var unused: [String: [Lookalike]] {
    cache.unused.value {
      let kinds = Set(references.map(\.kind))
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
          guard
            users.isEmpty
              || object.namespace != nil && users.isDisjoint(with: [nil, object.namespace])
          else { continue }
          found["\(kind) \(object.sourceFolder)", default: []].append(
            Lookalike(name: name, object: object))
          // Many applications share these two.
          guard let namespace = object.namespace, namespace != "default", namespace != "kube-system"
          else { continue }
          found["\(kind)/\(namespace)", default: []].append(Lookalike(name: name, object: object))
        }
      }
      return found
    }
  }
}

extension ChartRelease {
  fileprivate func mayMake(_ reference: ObjectReference) -> Bool {
    let spec = object.spec["template"]["spec"] ?? object.spec
    let own =
      (spec["targetNamespace"] ?? spec["destination"]["namespace"])?.text ?? object.namespace
    if let own, let wanted = reference.namespace, !hasPlaceholder(own) { return own == wanted }
    return reference.name.contains(object.name) || chart.map(reference.name.contains) == true
      || object.sourceFolder == reference.source.sourceFolder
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
    ].contains(kind) && spec != nil
  }
}
