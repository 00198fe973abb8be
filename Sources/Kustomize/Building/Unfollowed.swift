import Text

extension Build {
  /// Fields that name a generated ConfigMap or Secret as it was called before its hash: kustomize only
  /// follows the fields that it knows, and few of custom resources.
  static func unfollowed(_ hashed: [Identity], in resources: [Resource]) -> [BuildRemark] {
    if hashed.isEmpty { return [] }
    let present = Set(resources.map { "\($0.identity.type.kind)/\($0.identity.name)" })
    let lost = hashed.filter { !present.contains("\($0.type.kind)/\($0.name)") }
    if lost.isEmpty { return [] }
    var remarks: [BuildRemark] = []
    for resource in resources {
      guard case .mapping(let fields) = resource.object.content else { continue }
      for field in fields where field.key != "metadata" {
        names(in: field.value, key: field.key, below: "") { kind, name, place in
          guard lost.contains(where: { $0.type.kind == kind && $0.name == name }) else { return }
          remarks.append(
            BuildRemark(
              kind: .unfollowedName,
              message:
                "leaves \(resource.identity.title) pointing to \(kind) \(name), but kustomize adds "
                + "a hash to that name",
              place: place))
        }
      }
    }
    return remarks
  }

  /// Variables that call a Service as it was named before a prefix or suffix.
  static func unfollowedHosts(in resources: [Resource]) -> [BuildRemark] {
    let services = resources.filter { $0.identity.type.kind == "Service" }
    var renamed: [Substring: String] = [:]
    for service in services { renamed[service.original.name[...]] = service.identity.name }
    for service in services { renamed[service.identity.name[...]] = nil }
    if renamed.isEmpty { return [] }
    return resources.flatMap { resource in
      variables(of: resource).compactMap { name, value in
        guard let host = host(in: value.text ?? "", named: name), let new = renamed[host] else {
          return nil
        }
        return BuildRemark(
          kind: .unfollowedName,
          message: "sets \(name) to the host \(host), but kustomize renames that Service to \(new)",
          place: value.place)
      }
    }
  }

  private static func variables(of resource: Resource) -> [(name: String, value: Value)] {
    if resource.identity.type.kind == "ConfigMap",
      case .mapping(let fields)? = resource.object["data"]?.content
    {
      return fields.map { ($0.key, $0.value) }
    }
    let containers = resource.object["spec"]?["template"]?["spec"]?["containers"]?.items ?? []
    return containers.flatMap { $0["env"]?.items ?? [] }.compactMap { variable in
      variable["value"].map { (variable["name"]?.text ?? "", $0) }
    }
  }

  /// `db` of `postgres://shop@db:5432/shop`, and of `db:5432` in a variable such as `DB_HOST`.
  private static func host(in text: String, named name: String) -> Substring? {
    let parts = text.pieces("/")
    if text.holds("://"), parts.count > 1 { return parts[1].lastPiece("@").pieces(":").first }
    let isAddress = ["HOST", "ADDR", "ADDRESS", "SERVER"].contains(name.uppercased().lastPiece("_"))
    return isAddress ? text.pieces(":").first : nil
  }

  /// Scalars of which the field, or the one around it, says that they name a ConfigMap or Secret.
  private static func names(
    in value: Value, key: String, below parent: String, _ found: (String, String, Location) -> Void
  ) {
    switch value.content {
    case .null: return
    case .scalar:
      let words = (key == "name" || key == "value" ? parent : key).lowercased()
      // `secretKey` names a key in a Secret.
      guard let text = value.text, !words.hasSuffix("key") else { return }
      if words.holds("configmap") {
        found("ConfigMap", text, value.place)
      } else if words.holds("secret") {
        found("Secret", text, value.place)
      }
    case .mapping(let fields):
      // Flux and the Gateway API name the kind beside the name.
      if ["valuesFrom", "substituteFrom", "certificateRefs"].contains(key),
        let kind = value["kind"]?.text, let name = value["name"], let text = name.text
      {
        found(kind, text, name.place)
      }
      for field in fields { names(in: field.value, key: field.key, below: key, found) }
    case .list(let items): for item in items { names(in: item, key: key, below: parent, found) }
    }
  }
}
