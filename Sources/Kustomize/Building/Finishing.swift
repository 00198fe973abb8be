import Text
import YAML

extension Builder {
  /// Applies the fields of an Application of Argo CD on top.
  func finished(
    _ yield: Yield, _ folder: String, _ kustomization: Kustomization, _ finish: Finish
  ) throws(BuildError) -> Yield {
    let own = finish.allFields
    guard !finish.isOfFlux, own != nil || finish.namespace != nil else { return yield }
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

extension Value {
  /// Sets the labels and annotations of Flux's `commonMetadata`, which reach no pod template.
  mutating func setMetadata(_ common: Fields) {
    change("metadata") { metadata in
      for part in ["labels", "annotations"] {
        for (key, value) in common.pairs(part) {
          metadata?.change(part) { pairs in
            if pairs?.isMapping != true { pairs = Value(.mapping([]), at: value.place) }
            pairs?.change(key) { $0 = Value(text: value.text, at: value.place) }
          }
        }
      }
    }
  }
}
