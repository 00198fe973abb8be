import Text
import YAML

/// Finds where an unknown field may belong.
struct PlaceFinder {
  let table: FieldTable
  let minor: Int?
  let trail: FieldTrail
  let root: Int

  func place(of name: String, in type: Int, of node: Node) -> FieldPlace? {
    // What is left of a DeploymentConfig belongs nowhere in a Deployment.
    if table.name(ofType: type).hasSuffix("DeploymentStrategy"),
      ["resources", "activeDeadlineSeconds"].contains(name)
    {
      return nil
    }
    let names = table.fields[table.types[type].fields].map(table.name)
    // What is there already is not meant a second time.
    let free = names.filter { node[$0] == nil }
    if let other = free.first(where: { $0.lowercased() == name.lowercased() }) {
      return .named(other)
    }
    if let other = FieldPlace.otherNames[name], free.contains(other) { return .named(other) }
    // As in Docker Compose.
    if name == "volumes", free.contains("volumeMounts"),
      node[name].items.contains(where: { $0["mountPath"] != nil })
    {
      return .named("volumeMounts")
    }
    let parent = outdented(name, in: type, of: node)
    if let parent, parent.isCertain { return .outdented(parent.key) }
    // A selector that is written like that of a Service.
    if table.name(ofType: type) == "meta.v1.LabelSelector", node[name]?.text != nil,
      node["matchLabels"].entries.isEmpty, node["matchExpressions"].items.isEmpty
    {
      return .below("matchLabels")
    }
    // A volume has a name too, but that is not what is meant.
    if name == "name", let other = free.first(where: ["secretName", "claimName"].contains) {
      return .named(other)
    }
    if trail.steps.last?.key.lastPiece(".") == name[...],
      node[name].entries.contains(where: { free.contains($0.key) || node[$0.key] != nil })
    {
      return .repeated
    }
    // A Role or a ConfigMap that is written like a Deployment.
    if name == "spec", type == root, case let inner = node[name].entries, !inner.isEmpty,
      inner.allSatisfy({ free.contains($0.key) })
    {
      return .repeated
    }
    // A volume that is written like a variable.
    if table.name(ofType: type) == "core.v1.Volume",
      let other = free.first(where: { [$0 + "KeyRef", $0 + "Ref"].contains(name) })
    {
      return .named(other)
    }
    let similar = Self.similar(to: name, among: free)
    let plural = free.first { $0 == name + "s" }
    if let place = above(name) { return place }
    if let plural { return .named(plural) }
    // A deeper switch turns on something else.
    if name == "enabled" { return similar.map { .named($0) } }
    if let keys = below(name, from: type, depth: 2) { return .below(keys) }
    return similar.map { .named($0) } ?? elsewhere(name) ?? parent.map { .outdented($0.key) }
  }

  /// The field of which the name may be a misspelling.
  static func similar(to name: String, among fields: [String]) -> String? {
    // The terms of nodeAntiAffinity, which does not exist, are not those of podAntiAffinity.
    guard name != "nodeAntiAffinity", let other = nearest(to: name, among: fields) else {
      return nil
    }
    // Three edits turn runAsRoot into runAsGroup, and mountPath into hostPath.
    let isNear = editDistance(Array(name.utf8), Array(other.utf8)) < 3
    return isNear || other.hasPrefix(name) || name.hasPrefix(other) ? other : nil
  }

  /// The known field before an unknown one, if that seems to be its child without the indentation.
  private func outdented(_ name: String, in type: Int, of node: Node) -> (
    key: String, isCertain: Bool
  )? {
    guard
      let before = node.entries.prefix(while: { $0.key != name }).last(where: {
        table.field(type, named: $0.key) != nil
      }),
      let field = table.field(type, named: before.key), node[name]?.text != ""
    else { return nil }
    let isEmpty = before.value.isNull
    switch FieldCode(number: table.fields[field].code) {
    case .object:
      // Both sections of a Talos configuration have a network.
      return (isEmpty || ["spec", "network"].contains(name) && before.value[name] == nil)
        && has(name, field)
        ? (before.key, true) : nil
    case .list(let inner):
      let items = before.value.items
      guard case .object(let itemType) = FieldCode(number: inner), let last = items.last,
        !last.entries.isEmpty, last[name] == nil, has(name, field)
      else { return nil }
      // The last item lacks a required field, which stands here without belonging here.
      let isCutOff = table.fields[table.types[itemType].fields].contains { candidate in
        let key = table.name(candidate)
        return candidate.isNeeded && last[key] == nil && node[key] != nil
          && table.field(type, named: key) == nil
      }
      return isCutOff ? ("\(before.key)[\(items.count - 1)]", true) : nil
    case .anything:
      return isEmpty && ["metadata", "values", "valuesObject"].contains(before.key)
        ? (before.key, before.key == "metadata") : nil
    case .map:
      // Unlike the names of fields, the keys of settings are rarely words in camel case.
      let isKey = name.contains { "/._-".contains($0) } || name.first?.isUppercase == true
      let isEntry = isEmpty || name.holds("/") || isKey && before.key.lowercased().hasSuffix("data")
      return isEntry && name != "type" && node[name]?.string != nil ? (before.key, false) : nil
    default: return nil
    }
  }

  /// Fields of the same name in what the field stands in, from the inside.
  private func above(_ name: String) -> FieldPlace? {
    // The last step is the type itself.
    var levels = 0
    var keys: [(key: String, type: Int?)] = [("", root)]
    for step in trail.steps {
      let isItem = step.key.utf8.first == UInt8(ascii: "[")
      let name = step.key.utf8.first == UInt8(ascii: ".") ? String(step.key.dropFirst()) : step.key
      keys.append((isItem ? (keys.last?.key ?? "") + name : name, step.type))
    }
    for (key, type) in keys.dropLast().reversed() {
      // A list and its items are one level to the reader.
      if type != nil { levels += 1 }
      guard let type, table.field(type, named: name) != nil else { continue }
      // The object has metadata and a spec of its own.
      if key.isEmpty, name == "metadata" || name == "spec" && trail.path.hasPrefix("spec") {
        return nil
      }
      return .above(levels: levels, key: key)
    }
    return nil
  }

  /// The shortest path down to a type with such a field.
  ///
  /// Of several fields of which an object has just one, such as the kinds of a volume, it leads
  /// into none, but for one that alone has the field where `type` itself is such an object.
  private func below(_ name: String, from type: Int, depth: Int) -> String? {
    var seen: Set<Int> = [type]
    var level: [(type: Int, path: String)] = [(type, "")]
    for round in 0..<depth {
      var next: [(type: Int, path: String)] = []
      for (type, path) in level {
        let alternatives = alternatives(of: type)
        let own = alternatives.filter { has(name, $0) }
        for number in table.types[type].fields {
          if alternatives.contains(number), round > 0 || own != [number] { continue }
          let field = table.fields[number]
          guard let (inner, suffix) = target(FieldCode(number: field.code)),
            seen.insert(inner).inserted
          else { continue }
          let place = (path.isEmpty ? "" : path + ".") + table.name(field) + suffix
          if table.field(inner, named: name) != nil { return place }
          next.append((inner, place))
        }
      }
      level = next
    }
    return nil
  }

  /// Objects of which only one field may be set, with those that may be set beside it.
  private static let unions: [String: Set<String>] = [
    "core.v1.Volume": [], "core.v1.VolumeProjection": [], "core.v1.EnvVarSource": [],
    "core.v1.PersistentVolumeSpec": ["claimRef", "nodeAffinity"], "core.v1.Probe": [],
    "core.v1.LifecycleHandler": [],
  ]

  /// The fields of a type of which an object has just one.
  private func alternatives(of type: Int) -> [Int] {
    guard let beside = Self.unions[table.name(ofType: type)] else { return [] }
    return table.types[type].fields.filter { !beside.contains(table.name(table.fields[$0])) }
  }

  private func has(_ name: String, _ field: Int) -> Bool {
    guard let (type, _) = target(FieldCode(number: table.fields[field].code)) else { return false }
    return table.field(type, named: name) != nil
  }

  /// A field of a name that few types have, anywhere in the kind.
  private func elsewhere(_ name: String) -> FieldPlace? {
    let owners = table.types.indices.filter { table.field($0, named: name) != nil }
    guard !owners.isEmpty, owners.count <= 12 else { return nil }
    // Claim templates cannot be changed, and what is stray in a pod is rarely meant for them.
    return below(name, from: root, depth: 7).flatMap {
      $0.holds("volumeClaimTemplates")
        && !trail.steps.contains { $0.key.holds("volumeClaimTemplates") }
        ? nil : .elsewhere($0)
    }
  }

  private func target(_ code: FieldCode) -> (type: Int, suffix: String)? {
    var code = code
    var suffix = ""
    for _ in 0..<4 {
      switch code {
      case .object(let type): return (type, suffix)
      case .list(let inner):
        code = FieldCode(number: inner)
        suffix += "[]"
      case .map(let inner):
        code = FieldCode(number: inner)
        suffix += ".*"
      default: return nil
      }
    }
    return nil
  }
}
