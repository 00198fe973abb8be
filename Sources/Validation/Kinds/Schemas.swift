import Text
import YAML

// apiextensions-apiserver `pkg/apiserver/schema/validation.go`, and
// `ValidateCustomResourceDefinitionOpenAPISchema`

extension Review {
  /// Aliases can make a short file stand for more schemas than anybody can look at.
  private static let mostSchemas = 20_000

  /// `ValidateStructural`. What stands below `allOf`, `anyOf`, `oneOf` and `not` is not looked at.
  mutating func structuralSchema(_ root: Node) {
    if let type = root["type"], let text = type.string, !text.isEmpty, text != "object" {
      return refuse(type, "must be object at the root")
    }
    var pending = [root]
    for _ in 0..<Self.mostSchemas where refusals.count < 10 {
      guard let node = pending.popLast() else { return }
      if node.isMapping || node.isNull { schema(node, &pending) }
    }
  }

  /// `validateStructuralInvariants` and `ValidateCustomResourceDefinitionOpenAPISchema` for one
  /// schema, which adds those inside it to `pending`.
  private mutating func schema(_ node: Node, _ pending: inout [Node]) {
    var type: String?
    var needsType = true
    for entry in node.entries {
      let value = entry.value
      switch entry.key {
      case "description": break
      case "type":
        type = value.isBlank ? nil : value.text ?? ""
        choose(value, Self.types)
      case "properties": pending += value.entries.map(\.value)
      case "items" where value.isSequence: refuse(value, "must be one schema, not a list")
      case "items" where value.isMapping: pending.append(value)
      case "additionalProperties":
        if value.isMapping { pending.append(value) }
        if value.isMapping || value.bool == false, !node["properties"].entries.isEmpty {
          refuse(value, "may not be set with properties")
        }
      case "x-kubernetes-int-or-string": needsType = needsType && value.bool != true
      case "x-kubernetes-preserve-unknown-fields":
        needsType = needsType && value.bool != true
        if value.bool == false { refuse(value, "must be true, or be left out") }
      case "uniqueItems" where value.bool == true:
        refuse(value, "may not be true; use x-kubernetes-list-type: set")
      case "$ref", "definitions", "patternProperties", "dependencies":
        if !value.isBlank { refuse(value, "is not supported") }
      case "x-kubernetes-validations":
        for rule in value.items { expression(require("rule", in: rule), isCondition: true) }
      case "x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type":
        topology(entry, of: node)
      default: break
      }
    }
    if type == nil, needsType { miss("type", in: node) }
    if type == "array", node.field("items") == nil {
      miss("items", in: node, "is required for an array")
    }
  }

  private static let types = ["array", "boolean", "integer", "number", "object", "string"]

  /// The extensions that say how server-side apply merges lists and maps, in
  /// `ValidateCustomResourceDefinitionOpenAPISchema`.
  private mutating func topology(_ entry: Node.Entry, of node: Node) {
    let value = entry.value
    if value.isNull { return }
    let isOfMap = entry.key == "x-kubernetes-map-type"
    let type = isOfMap ? "object" : "array"
    if node["type"]?.text != type, !value.isBlank {
      return refuse(value, "may only be set when type is \(type)")
    }
    guard entry.key == "x-kubernetes-list-map-keys" else {
      notEmpty(entry.key, in: node)
      choose(value, isOfMap ? ["atomic", "granular"] : ["atomic", "map", "set"])
      if value.text == "map" { require("x-kubernetes-list-map-keys", in: node) }
      return
    }
    if !value.isBlank, node["x-kubernetes-list-type"]?.text != "map" {
      return refuse(value, "may only be set when x-kubernetes-list-type is map")
    }
    for key in value.items where node["items"]["properties"][key.text ?? ""] == nil {
      refuse(key, "must be a property of the items")
    }
  }
}
