import Kubernetes
import Text
import YAML

// apiextensions-apiserver `pkg/apiserver/schema/validation.go`, and
// `ValidateCustomResourceDefinitionOpenAPISchema`

extension Review {
  /// Aliases can make a short file stand for more schemas than anybody can look at.
  private static let mostSchemas = 20_000

  /// `ValidateStructural`. Below `allOf`, `anyOf`, `oneOf` and `not`, only two levels are looked at.
  mutating func structuralSchema(_ root: Node) {
    if let type = root["type"], let text = type.string, !text.isEmpty, text != "object" {
      return refuse(type, "must be object at the root")
    }
    rootSchema(root)
    var pending = [(node: root, isInMap: false)]
    for _ in 0..<Self.mostSchemas where refusals.count < 10 {
      guard let (node, isInMap) = pending.popLast() else { return }
      guard node.isMapping || node.isNull else { continue }
      var inner: [Node] = []
      schema(node, &inner)
      // `ValidateDefaults` does not look below additionalProperties.
      if !isInMap, let value = node["default"] { defaultValue(value, of: node) }
      let values = node["additionalProperties"]?.location
      pending += inner.map { ($0, isInMap || $0.location == values) }
    }
  }

  /// What `validateStructuralInvariants` asks of the root only.
  private mutating func rootSchema(_ root: Node) {
    if let more = root.field("additionalProperties") { refuse(more, "may not be set at the root") }
    if let flag = root["nullable"], flag.bool == true {
      refuse(flag, "may not be true at the root")
    }
    let metadata = root["properties"]["metadata"]
    let others = metadata["properties"].entries.filter {
      $0.key != "name" && $0.key != "generateName"
    }
    let text = metadata["description"].flatMap { $0.isBlank ? nil : $0 }
    if let node = others.first?.value ?? text {
      refuse(node, "may not be set: in metadata, a schema may only restrict name and generateName")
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
      case "$ref", "$schema", "definitions", "patternProperties", "dependencies":
        if !value.isBlank { refuse(value, "is not supported") }
      case "x-kubernetes-validations":
        for rule in value.items { validationRule(rule) }
      case "pattern": pattern(value)
      case "allOf", "anyOf", "oneOf", "not": junctor(entry)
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

  /// The rules of CEL in `ValidateCustomResourceDefinitionOpenAPISchema`.
  private mutating func validationRule(_ rule: Node) {
    expression(require("rule", in: rule), isCondition: true)
    expression(rule["messageExpression"])
    choose(
      rule["reason"],
      ["FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate"])
    oneLine(rule["message"])
  }

  /// `pkg/apiserver/schema/defaulting`, `ValidateDefaults`, without what is inside the value.
  private mutating func defaultValue(_ value: Node, of node: Node) {
    if value.isNull || node["x-kubernetes-int-or-string"]?.bool == true { return }
    let type = node["type"]?.text ?? ""
    let fits =
      switch type {
      case "integer", "number": value.double != nil
      case "boolean": value.bool != nil
      case "string": value.kind == .string || node["format"] != nil
      case "array": value.isSequence
      case "object": value.isMapping
      default: true
      }
    if value.kind == .string, node["format"] != nil, type != "integer", type != "number" { return }
    if !fits { return refuse(value, "must be of the type \(type)") }
    if let text = value.text, let list = node["enum"], !list.items.isEmpty, !list.holdsUnknown,
      !list.items.contains(where: { $0.text == text })
    {
      refuse(value, "must be one of the values in enum")
    }
    if let number = value.double,
      number < node["minimum"]?.double ?? number || number > node["maximum"]?.double ?? number
    {
      refuse(value, "must be within minimum and maximum")
    }
    for key in node["required"].items.compactMap(\.string)
    where value.isMapping && value[key] == nil {
      refuse(value, "must have the required property \(key)")
    }
  }

  /// `validateValueValidation`, for what other dialects allow and Go's `regexp` does not.
  private mutating func pattern(_ node: Node) {
    guard let text = node.string, !text.holds("\\Q"), !text.holds("[]"), !text.holds("[^]") else {
      return
    }
    if text.hasPrefix("*") { return refuse(node, "must be a regular expression, not a glob") }
    var rest = text.utf8[...]
    var isInClass = false
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "\\") { rest = rest.dropFirst() }
      if byte == UInt8(ascii: "[") || byte == UInt8(ascii: "]") {
        isInClass = byte == UInt8(ascii: "[")
      }
      if byte == UInt8(ascii: "("), !isInClass,
        ["?=", "?!", "?<=", "?<!"].contains(where: { rest.starts(with: $0.utf8) })
      {
        return refuse(node, "may not look ahead or behind, which Go does not support")
      }
    }
  }

  /// `validateNestedValueValidation`, and `isIntOrStringAnyOfPattern` for its exception.
  private mutating func junctor(_ entry: Node.Entry) {
    let schemas = entry.key == "not" ? [entry.value] : entry.value.items
    if entry.key == "anyOf", schemas.map({ $0["type"]?.text }) == ["integer", "string"] { return }
    for schema in schemas + schemas.flatMap({ $0["properties"].entries.map(\.value) }) {
      for key in ["type", "description", "title", "default"] {
        guard let node = schema[key], !node.isBlank else { continue }
        refuse(node, "may not be set below \(entry.key)")
      }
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
      if value.text == "set", let items = node["items"], items["type"]?.text == "object" {
        require("x-kubernetes-map-type", in: items, "must be atomic for the items of a set")
      }
      return
    }
    if !value.isBlank, node["x-kubernetes-list-type"]?.text != "map" {
      return refuse(value, "may only be set when x-kubernetes-list-type is map")
    }
    let required = node["items"]["required"].items.map(\.text)
    for key in value.items {
      let property = node["items"]["properties"][key.text ?? ""]
      if property == nil {
        refuse(key, "must be a property of the items")
      } else if property.field("default") == nil, !required.contains(key.text) {
        // `validateMapListKeysMapSet`.
        refuse(key, "must be a property that is required or has a default")
      }
    }
  }
}
