import Text

/// The objects in files that their kustomization does not list.
public struct UnlistedObjects: Sendable {
  /// By `Kind/name` and by `Kind/name/namespace`, where an empty namespace stands for any.
  private var paths: [String: String] = [:]

  /// Records a `Kind/name` with the namespaces that it may get; none if they are unknown.
  mutating func add(_ name: String, in namespaces: Set<String>, path: String) {
    paths[name] = path
    if namespaces.isEmpty { paths[name + "/"] = path }
    for namespace in namespaces { paths["\(name)/\(namespace)"] = path }
  }

  /// The file that would create the object if it were listed.
  public func path(of kind: String, _ name: String, in namespace: String?) -> String? {
    let key = "\(kind)/\(name)"
    guard let namespace, !hasPlaceholder(namespace) else { return paths[key] }
    return paths["\(key)/\(namespace)"] ?? paths[key + "/"]
  }
}
