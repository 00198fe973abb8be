import Text
import YAML

extension Builder {
  /// Applies the fields of a GitOps object on top, as its controller does.
  func finished(
    _ yield: Yield, _ folder: String, _ kustomization: Kustomization, _ finish: Finish
  ) throws(BuildError) -> Yield {
    let own = finish.allFields
    guard own != nil || finish.namespace != nil else { return yield }
    let fields = own ?? kustomization.fields
    var layer = Layer(
      builder: self, folder: folder, kustomization: Kustomization(kustomization, fields: fields),
      yield: yield, isFinish: true)
    if own != nil {
      // Its components were written into the kustomization, whose patches may change them.
      try layer.patch()
    }
    if let namespace = finish.namespace, let text = namespace.string, !text.isEmpty {
      try layer.setNamespace(
        PlacedText(text: text, place: namespace.location), Layer.NamespaceOptions())
    }
    if own != nil {
      if let prefix = fields.text("namePrefix") {
        try layer.add(prefix, isPrefix: true, FieldRules.builtIn[.namePrefix])
      }
      if let suffix = fields.text("nameSuffix") {
        try layer.add(suffix, isPrefix: false, FieldRules.builtIn[.nameSuffix])
      }
      if !fields.flag("labelWithoutSelector") { try layer.label() }
      // Argo CD takes the count as a text too, and that of an ApplicationSet may be a parameter.
      for entry in fields.list("replicas") where !entry.word("name").holds("{{") {
        guard let node = entry["count"], let number = node.int ?? Int(node.text ?? "") else {
          continue
        }
        let count = Value(.scalar(Scalar(text: String(number), form: .plain)), at: node.location)
        let specs = layer.rules[.replicas]
        try layer.attempt { (layer) throws(BuildError) in
          try layer.setReplicas(of: entry.word("name"), to: count, specs, at: entry.place)
        }
      }
      try layer.retag()
      for image in fields.texts("images") where !image.text.isEmpty {
        let change = ImageChange(argument: image, replacing: kustomization.fields.list("images"))
        let specs = layer.rules[.images]
        _ = try layer.apply(change, specs)
      }
    }
    return layer.yield
  }

  /// What a folder's kustomization leads to, without building it.
  public func outline(of folder: String) throws(BuildError) -> Outline {
    let kustomization = try kustomization(in: folder, at: nil)
    var folders: [String] = []
    for name in ["resources", "bases", "components"] {
      for path in kustomization.fields.texts(name) {
        guard let place = TreePath.join(folder, path.text), case .folder = tree.item(at: place)
        else { continue }
        folders.append(place)
      }
    }
    let listed =
      kustomization.fields.texts("resources").count + kustomization.fields.texts("bases").count
    return Outline(
      folders: folders, isComponent: kustomization.isComponent,
      onlyLists: listed == folders.count
        && kustomization.fields.holdsOnly(["apiversion", "kind", "metadata", "resources", "bases"]))
  }
}

/// The folders that a kustomization names, and whether it is a component.
public struct Outline: Sendable {
  public let folders: [String]
  public let isComponent: Bool
  /// Whether it puts folders together and changes nothing in them.
  public let onlyLists: Bool
}

extension Resource {
  /// Whether Flux leaves `${NAME}` in the object alone.
  var keepsVariables: Bool {
    let name = "kustomize.toolkit.fluxcd.io/substitute"
    return annotation(name) == "disabled"
      || object["metadata"]?["labels"]?[name]?.text == "disabled"
  }
}

extension Value {
  /// Writes texts in the place of `${NAME}` and `${NAME:=default}`, in keys of no object.
  mutating func substitute(_ variables: [String: String]) {
    switch content {
    case .null: return
    case .scalar(var scalar):
      guard scalar.text.holds("${") else { return }
      let isVariable = scalar.text.hasPrefix("${")
      let isWord = scalar.text.allSatisfy { Self.isOfWord($0) || "${}:=".contains($0) }
      scalar.text = Self.substituted(scalar.text, variables)
      // Flux substitutes in the text of the object and reads it again, so `${A:='1'}` is quoted.
      if isVariable, scalar.text.count > 1, let quote = scalar.text.first,
        quote == "'" || quote == "\"", scalar.text.last == quote
      {
        scalar.text = String(scalar.text.dropFirst().dropLast())
        scalar.form = .quoted
      } else if isWord, scalar.text.allSatisfy(Self.isOfWord),
        Double(scalar.text) != nil || ["true", "false"].contains(scalar.text)
      {
        // Flux writes that text without the quotes of the file.
        scalar.form = .plain
      }
      content = .scalar(scalar)
    case .mapping(var fields):
      content = .null(isWritten: true)
      for index in fields.indices { fields[index].value.substitute(variables) }
      content = .mapping(fields)
    case .list(var items):
      content = .null(isWritten: true)
      for index in items.indices { items[index].substitute(variables) }
      content = .list(items)
    }
  }

  private static func isOfWord(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || "._-".contains(character)
  }

  private static func substituted(
    _ text: String, _ variables: [String: String], depth: Int = 0
  ) -> String {
    var out = ""
    var rest = text[...]
    // Variables that hold variables can multiply; no object of Kubernetes is larger than this.
    while out.utf8.count < 1 << 21, let dollar = rest.firstIndex(of: "$") {
      out += rest[..<dollar]
      rest = rest[dollar...]
      guard rest.hasPrefix("${"), let end = Self.end(of: rest) else {
        // `$$` is a dollar sign.
        out += rest.prefix(1)
        rest = rest.dropFirst(rest.hasPrefix("$${") ? 2 : 1)
        continue
      }
      let inner = rest[rest.index(rest.startIndex, offsetBy: 2)..<end]
      let name = inner.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
      let tail = inner[name.endIndex...]
      if let known = variables[String(name)] {
        out += known
      } else if tail.hasPrefix(":=") || tail.hasPrefix(":-") {
        // A default may hold variables in turn.
        let other = String(tail.dropFirst(2))
        out += depth < 10 ? substituted(other, variables, depth: depth + 1) : other
      } else {
        out += rest[...end]
      }
      rest = rest[rest.index(after: end)...]
    }
    return out + rest
  }

  /// The brace that closes the one at the start.
  private static func end(of text: Substring) -> Substring.Index? {
    var depth = 0
    for index in text.indices {
      if text[index] == "{" { depth += 1 }
      if text[index] == "}" {
        depth -= 1
        if depth == 0 { return index }
      }
    }
    return nil
  }
}
