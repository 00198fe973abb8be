import Text
import YAML

extension Layer {
  /// `configurations` and `crds`, which add fields to the built-in rules.
  mutating func readConfigurations() throws(BuildError) {
    for path in fields.texts("configurations") {
      let stream = Stream(reading: try builder.file(path, in: folder))
      for document in stream.documents {
        guard yield.rules.merge(try FieldRules(configuration: document)),
          FieldRules.builtIn.accepts(yield.rules)
        else {
          throw BuildError(
            "lists \(path.text), which contradicts the built-in rules", at: path.place)
        }
      }
    }
    for path in fields.texts("crds") {
      let stream = Stream(reading: try builder.file(path, in: folder))
      for document in stream.documents {
        guard document["kind"]?.string != "CustomResourceDefinition" else {
          throw BuildError(
            "lists the CustomResourceDefinition \(path.text) under crds, which takes OpenAPI definitions; list it under resources",
            at: path.place)
        }
        _ = yield.rules.merge(FieldRules(definitions: document))
      }
    }
  }
}

extension FieldRules {
  /// Whether nothing in the others contradicts these.
  func accepts(_ others: FieldRules) -> Bool {
    var rules = self
    return rules.merge(others)
  }

  /// A file of `configurations`.
  init(configuration node: Node) throws(BuildError) {
    self.init()
    for use in Use.allCases {
      for field in node[use.rawValue].items {
        try FieldShape.fieldSpec.check(field, name: use.rawValue)
        _ = add(FieldSpec(Fields(field)), to: use)
      }
    }
    for entry in node["nameReference"].items {
      try FieldShape.nameReference.check(entry, name: "nameReference")
      let fields = Fields(entry)
      _ = add(
        Reference(
          target: TypeName(
            group: fields.word("group"), version: fields.word("version"), kind: fields.word("kind")),
          fields: fields.list("fieldSpecs").map { FieldSpec($0) }))
    }
  }

  /// The references, labels and names that OpenAPI definitions mark with extensions.
  init(definitions node: Node) {
    self.init()
    let definitions = Dictionary(
      node.entries.map { ($0.key, $0.value["Schema"]["properties"]) }, uniquingKeysWith: { $1 })
    for entry in node.entries {
      let properties = entry.value["Schema"]["properties"]
      guard properties["kind"] != nil, properties["apiVersion"] != nil,
        properties["metadata"] != nil
      else { continue }
      let kind = entry.key.pieces(".").last.map(String.init) ?? entry.key
      follow(properties, [], of: TypeName(kind: kind), definitions)
    }
  }

  private mutating func follow(
    _ properties: Node?, _ path: [String], of type: TypeName, _ definitions: [String: Node?]
  ) {
    // Definitions may refer to themselves.
    if path.count > 12 { return }
    for property in properties.entries {
      // kustomize joins the path with slashes, so one key can stand for several steps.
      let field = FieldSpec(type: type, path: path + FieldSpec.split(property.key))
      let value = property.value
      if value["x-kubernetes-annotation"] != nil { _ = add(field, to: .commonAnnotations) }
      if value["x-kubernetes-label-selector"] != nil { _ = add(field, to: .commonLabels) }
      if value["x-kubernetes-identity"] != nil { _ = add(field, to: .namePrefix) }
      if let version = value["x-kubernetes-object-ref-api-version"]?.string,
        let kind = value["x-kubernetes-object-ref-kind"]?.string
      {
        let key = value["x-kubernetes-object-ref-name-key"]?.string ?? "name"
        let name = FieldSpec(type: type, path: field.path + [key])
        _ = add(Reference(target: TypeName(version: version, kind: kind), fields: [name]))
      }
      if let other = value["$ref"]?.string, let known = definitions[other] {
        follow(known, field.path, of: type, definitions)
      }
    }
  }
}
