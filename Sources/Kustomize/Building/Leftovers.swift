import Text

extension Build {
  /// What merges leave in objects without a word, though the API server ignores or refuses it.
  static func leftovers(in resources: [Resource], mayHoldDirectives: Bool) -> [BuildRemark] {
    var remarks: [BuildRemark] = []
    for resource in resources {
      if mayHoldDirectives {
        directives(in: resource.object) { directive in
          remarks.append(
            BuildRemark(
              kind: .leftoverDirective,
              message: "leaves a $patch directive without effect in \(resource.identity.title)",
              place: directive.place))
        }
      }
      for volume in volumes(of: resource.object) {
        let sources = volume.fields.filter {
          $0.key != "name" && !$0.value.isNull && $0.value.text == nil
        }
        guard sources.count > 1, let last = sources.last else { continue }
        let names = sources.map(\.key).joined(separator: " and ")
        remarks.append(
          BuildRemark(
            kind: .doubleSource,
            message:
              "gives the volume \(volume["name"]?.text ?? "") of \(resource.identity.title) more than one source (\(names)), which the API server refuses",
            place: last.value.place))
      }
    }
    return remarks
  }

  private static func directives(in value: Value, _ found: (Value) -> Void) {
    switch value.content {
    case .null, .scalar: return
    case .mapping(let fields):
      for field in fields {
        if field.key == "$patch" { found(field.value) } else { directives(in: field.value, found) }
      }
    case .list(let items): for item in items { directives(in: item, found) }
    }
  }

  private static func volumes(of object: Value) -> [Value] {
    guard let spec = object["spec"] else { return [] }
    let template = spec["jobTemplate"]?["spec"]?["template"] ?? spec["template"]
    return (template?["spec"]?["volumes"] ?? spec["volumes"])?.items ?? []
  }
}
