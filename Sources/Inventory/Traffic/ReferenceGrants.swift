public import Kubernetes
import Text
import YAML

/// The ReferenceGrants of the Gateway API, which allow references to another namespace.
public struct ReferenceGrants: Sendable {
  /// The numbers of the grants, by their namespace and the kind and namespace that they admit.
  private var sources: [String: Set<Int>] = [:]
  /// The same by their namespace and the kind and name that they offer; an empty name stands for any.
  private var targets: [String: Set<Int>] = [:]
  /// The keys of `targets` that have a grant with an unknown value.
  private var uncertain: Set<String> = []
  private var hasUnplaced = false

  fileprivate init(_ grants: [Object]) {
    for (number, grant) in grants.enumerated() {
      guard let namespace = grant.namespace else {
        hasUnplaced = true
        continue
      }
      for entry in grant.spec["from"].items {
        let key = Self.key(namespace, entry["kind"]?.text, entry["namespace"]?.text)
        sources[key, default: []].insert(number)
      }
      let isUncertain = grant.spec?.holdsUnknown == true
      for entry in grant.spec["to"].items {
        let name: String = entry["name"].given?.text ?? ""
        let key = Self.key(namespace, entry["kind"]?.text, hasPlaceholder(name) ? nil : name)
        targets[key, default: []].insert(number)
        if isUncertain { uncertain.insert(key) }
      }
    }
  }

  /// Whether the object may refer to one in another namespace.
  public func allow(_ kind: String, _ name: String, in namespace: String, to object: Object) -> Bool
  {
    guard let own = sources[Self.key(namespace, object.kind, object.namespace)] else {
      return false
    }
    return Self.keys(kind, name, in: namespace).contains {
      targets[$0]?.isDisjoint(with: own) == false
    }
  }

  /// Whether there are grants for references to an object, and it is known whom they admit.
  public func areKnown(for kind: String, _ name: String, in namespace: String) -> Bool {
    let keys = Self.keys(kind, name, in: namespace)
    return !hasUnplaced && keys.contains { targets[$0] != nil } && uncertain.isDisjoint(with: keys)
  }

  private static func keys(_ kind: String, _ name: String, in namespace: String) -> [String] {
    [key(namespace, kind, name), key(namespace, kind, nil)]
  }

  private static func key(_ namespace: String?, _ kind: String?, _ name: String?) -> String {
    "\(namespace ?? "")/\(kind ?? "")/\(name ?? "")"
  }
}

extension TrafficFacts {
  /// The ReferenceGrants in the input.
  public var grants: ReferenceGrants {
    cluster.cache.grants.value {
      ReferenceGrants(cluster.objects("ReferenceGrant", group: "gateway.networking.k8s.io"))
    }
  }
}
