import Text

/// A field of some types of objects.
struct FieldSpec: Sendable, Equatable {
  var type: TypeName
  /// Names of fields; lists are entered by themselves. `[]` behind a name forbids creation.
  var path: [String]
  /// Whether missing mappings on the way are made.
  var creates = false

  init(type: TypeName, path: [String], creates: Bool = false) {
    self.type = type
    self.path = path
    self.creates = creates
  }

  /// A path with `/` between names; `\/` is a slash inside a name.
  static func split(_ path: String) -> [String] {
    var parts: [String] = []
    var isJoined = false
    let pieces = path.pieces("/", keepingEmpty: true)
    for piece in pieces.dropFirst(pieces.first == "" && pieces.count > 1 ? 1 : 0) {
      let isEscaped = piece.hasSuffix("\\")
      let text = isEscaped ? String(piece.dropLast()) : String(piece)
      if isJoined, let last = parts.indices.last {
        parts[last] += "/" + text
      } else {
        parts.append(text)
      }
      isJoined = isEscaped
    }
    return parts
  }
}

/// The fields that a kustomization writes to, or follows references through.
struct FieldRules: Sendable {
  enum Use: String, CaseIterable, Sendable {
    case namePrefix, nameSuffix, namespace, commonLabels, labels, templateLabels
    case commonAnnotations, images, replicas, varReference
  }

  /// Fields that hold the name of an object of a type.
  struct Reference: Sendable {
    var target: TypeName
    var fields: [FieldSpec]
  }

  private(set) var fields: [Use: [FieldSpec]] = [:]
  private(set) var references: [Reference] = []

  subscript(use: Use) -> [FieldSpec] { fields[use] ?? [] }

  /// Adds a field; false where it is known and says otherwise whether it is to be created.
  mutating func add(_ field: FieldSpec, to use: Use) -> Bool {
    Self.add(field, to: &fields[use, default: []])
  }

  static func add(_ field: FieldSpec, to list: inout [FieldSpec]) -> Bool {
    if let known = list.first(where: { $0.type == field.type && $0.path == field.path }) {
      return known.creates == field.creates
    }
    list.append(field)
    return true
  }

  mutating func add(_ reference: Reference) -> Bool {
    guard let index = references.firstIndex(where: { $0.target == reference.target }) else {
      references.append(reference)
      return true
    }
    return reference.fields.allSatisfy { Self.add($0, to: &references[index].fields) }
  }

  /// Adds what a base or a configuration knows; false where they contradict.
  mutating func merge(_ other: FieldRules) -> Bool {
    for (use, fields) in other.fields {
      for field in fields where !add(field, to: use) { return false }
    }
    return other.references.allSatisfy { add($0) }
  }
}

extension FieldRules {
  static let builtIn: FieldRules = {
    var rules = FieldRules()
    let name = FieldSpec(type: TypeName(), path: ["metadata", "name"])
    rules.fields[.namePrefix] = [name]
    rules.fields[.nameSuffix] = [name]
    var use: Use?
    for line in FieldTable.text.pieces("\n") {
      if line.utf8.first == UInt8(ascii: "@") {
        use = Use(rawValue: String(line.dropFirst()))
        if use == nil { rules.references.append(.init(target: type(line.dropFirst()), fields: [])) }
        continue
      }
      let words = line.pieces(" ")
      guard words.count >= 2 else { continue }
      let added = fields(of: words[0], path: words[1], creates: words.count > 2)
      if let use {
        rules.fields[use, default: []] += added
      } else if let last = rules.references.indices.last {
        rules.references[last].fields += added
      }
    }
    rules.fields[.commonLabels, default: []] += rules[.templateLabels]
    return rules
  }()

  /// `Deployment`, `apps/*/Deployment` or `*`.
  private static func type(_ word: Substring) -> TypeName {
    let parts = word.pieces("/").map { $0 == "*" ? "" : String($0) }
    if parts.count == 3 { return TypeName(group: parts[0], version: parts[1], kind: parts[2]) }
    return TypeName(kind: parts.first ?? "")
  }

  private static func fields(of word: Substring, path: Substring, creates: Bool) -> [FieldSpec] {
    let rest = FieldSpec.split(String(path))
    let kinds: [String]
    switch word {
    case "pods":
      kinds = [
        "Pod", "PodTemplate", "Deployment", "ReplicaSet", "DaemonSet",
        "StatefulSet", "Job", "CronJob",
      ]
    case "runners":
      kinds = [
        "Pod", "StatefulSet", "Deployment", "ReplicationController",
        "CronJob", "Job", "DaemonSet",
      ]
    case "apps":
      return ["Deployment", "StatefulSet"].map {
        FieldSpec(type: TypeName(group: "apps", kind: $0), path: pod(of: $0) + rest)
      }
    default: return [FieldSpec(type: type(word), path: rest, creates: creates)]
    }
    return kinds.map { FieldSpec(type: TypeName(kind: $0), path: pod(of: $0) + rest) }
  }

  /// Where an object of a kind has its pod.
  private static func pod(of kind: String) -> [String] {
    switch kind {
    case "Pod": ["spec"]
    case "PodTemplate": ["template", "spec"]
    case "CronJob": ["spec", "jobTemplate", "spec", "template", "spec"]
    default: ["spec", "template", "spec"]
    }
  }
}
