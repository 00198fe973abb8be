import Text
import YAML

/// What a field of a kustomization may hold; kustomize refuses anything else.
indirect enum FieldShape: Sendable {
  case text, flag, number
  /// A mapping of strings, as labels are.
  case texts
  case flags
  case list(FieldShape)
  case fields([String: FieldShape])
  case anything

  /// The first value that does not fit, or field that nobody knows.
  func check(_ node: Node, name: String) throws(BuildError) {
    if node.isNull { return }
    switch self {
    case .anything: return
    case .text:
      if node.kind == .string { return }
      let hint =
        node.text != nil
        ? "; quote it"
        : node["path"] != nil && name == "patchesStrategicMerge"
          ? "; move the entry to patches" : ""
      throw wrong(node, name, "a string" + hint)
    case .flag: if node.kind != .bool { throw wrong(node, name, "true or false") }
    case .number: if node.kind != .integer { throw wrong(node, name, "a number") }
    case .texts, .flags:
      guard node.isMapping else { throw wrong(node, name, "a mapping") }
      let shape: FieldShape = if case .texts = self { .text } else { .flag }
      for entry in node.entries { try shape.check(entry.value, name: "\(name).\(entry.key)") }
    case .list(let shape):
      guard node.isSequence else { throw wrong(node, name, "a list") }
      for item in node.items {
        if case .text = shape, item.isMapping || item.isSequence, item["path"] == nil {
          throw BuildError("has an item in \(name) that is not a string", at: item.location)
        }
        try shape.check(item, name: name)
      }
    case .fields(let known):
      guard node.isMapping else { throw wrong(node, name, "a mapping") }
      for entry in node.entries {
        guard let field = known.first(where: { Self.isSame($0.key, entry.key) }) else {
          let place = name.isEmpty ? "" : " in \(name)"
          let unused = known.keys.sorted().filter { node[$0] == nil }
          let meant =
            nearest(to: entry.key, among: unused) ?? unused.first { $0 == entry.key + "es" }
          throw BuildError(
            "has the unknown field \"\(entry.key)\"\(place), which kustomize refuses",
            at: entry.keyLocation, kind: .unknownField,
            field: name.isEmpty ? entry.key : "\(name).\(entry.key)",
            fix: meant.map {
              "If you meant \($0), correct the name; otherwise, remove the field. Then run kubectl kustomize, and check the result before you apply it."
            })
        }
        try field.value.check(entry.value, name: field.key)
      }
    }
  }

  private func wrong(_ node: Node, _ name: String, _ wanted: String) -> BuildError {
    BuildError("has a value for \(name) that is not \(wanted)", at: node.location)
  }

  /// Go's decoder ignores case.
  static func isSame(_ one: String, _ other: String) -> Bool {
    one.utf8.count == other.utf8.count && one.lowercased() == other.lowercased()
  }
}

extension FieldShape {
  /// The fields of a kustomization (`api/types` of kustomize 5.7 and 5.8).
  static let kustomization = FieldShape.fields(ofKustomization)

  /// The same with paths in `patches`.
  static let olderKustomization = FieldShape.fields(
    ofKustomization.merging(["patches": .list(.text)]) { $1 })

  private static let ofKustomization: [String: FieldShape] = [
    "apiVersion": .text, "kind": .text, "metadata": metadata, "openapi": .texts,
    "namePrefix": .text, "nameSuffix": .text, "namespace": .text, "commonLabels": .texts,
    "labels": .list(
      .fields([
        "pairs": .texts, "includeSelectors": .flag, "includeTemplates": .flag,
        "includeVolumeClaimTemplates": .flag, "fields": .list(fieldSpec),
      ])),
    "commonAnnotations": .texts, "patchesStrategicMerge": .list(.text),
    "patchesJson6902": .list(patch), "patches": .list(patch), "images": .list(image),
    "imageTags": .list(image), "replacements": .list(replacement),
    "replicas": .list(.fields(["name": .text, "count": .number])),
    "vars": .list(
      .fields([
        "name": .text,
        "objref": .fields([
          "apiVersion": .text, "group": .text, "version": .text, "kind": .text, "name": .text,
          "namespace": .text,
        ]), "fieldref": .fields(["fieldpath": .text]),
      ])),
    "sortOptions": .fields([
      "order": .text,
      "legacySortOptions": .fields(["orderFirst": .list(.text), "orderLast": .list(.text)]),
    ]),
    "resources": .list(.text), "components": .list(.text), "crds": .list(.text),
    "bases": .list(.text), "configMapGenerator": .list(generator),
    "secretGenerator": .list(generator), "generatorOptions": generatorOptions,
    "helmGlobals": .anything, "helmCharts": .anything, "helmChartInflationGenerator": .anything,
    "configurations": .list(.text), "generators": .list(.text), "transformers": .list(.text),
    "validators": .list(.text), "buildMetadata": .list(.text),
  ]

  private static let metadata = FieldShape.fields([
    "name": .text, "namespace": .text, "labels": .texts, "annotations": .texts,
  ])
  static let fieldSpec = FieldShape.fields([
    "group": .text, "version": .text, "kind": .text, "path": .text, "create": .flag,
  ])
  static let nameReference = FieldShape.fields([
    "group": .text, "version": .text, "kind": .text, "fieldSpecs": .list(fieldSpec),
  ])
  private static let selector: [String: FieldShape] = [
    "group": .text, "version": .text, "kind": .text, "name": .text, "namespace": .text,
    "labelSelector": .text, "annotationSelector": .text,
  ]
  private static let patch = FieldShape.fields([
    "path": .text, "patch": .text, "target": .fields(selector), "options": .flags,
  ])
  private static let image = FieldShape.fields([
    "name": .text, "newName": .text, "tagSuffix": .text, "newTag": .text, "digest": .text,
  ])
  private static let replacementOptions = FieldShape.fields([
    "delimiter": .text, "index": .number, "encoding": .text, "create": .flag,
  ])
  static let replacement = FieldShape.fields([
    "path": .text, "sourceValue": .text,
    "source": .fields([
      "group": .text, "version": .text, "kind": .text, "name": .text, "namespace": .text,
      "fieldPath": .text, "options": replacementOptions,
    ]),
    "targets": .list(
      .fields([
        "select": .fields(selector), "reject": .list(.fields(selector)),
        "fieldPaths": .list(.text), "options": replacementOptions,
      ])),
  ])
  private static let generatorOptions = FieldShape.fields([
    "labels": .texts, "annotations": .texts, "disableNameSuffixHash": .flag, "immutable": .flag,
  ])
  private static let generator = FieldShape.fields([
    "name": .text, "namespace": .text, "behavior": .text, "type": .text,
    "literals": .list(.text), "files": .list(.text), "envs": .list(.text), "env": .text,
    "options": generatorOptions,
  ])
}
