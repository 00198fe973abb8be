import Text

/// An entry of `images`.
struct ImageChange {
  let name: PlacedText
  private var newName, newTag, digest, tagSuffix: PlacedText?
  private let pattern: Pattern?

  init(_ fields: Fields) {
    name = fields.text("name") ?? PlacedText(text: "", place: fields.place)
    newName = fields.text("newName")
    newTag = fields.text("newTag")
    digest = fields.text("digest")
    tagSuffix = fields.text("tagSuffix")
    pattern = Self.makePattern(name.text)
  }

  /// `[old=]name[:tag][@digest]`, which Argo CD passes to `kustomize edit set image`. It takes the place
  /// of the entry with that name, which has already been applied.
  init(argument: PlacedText, replacing entries: [Fields]) {
    let sides = argument.text.pieces("=").map(String.init)
    let new = Self.split(sides.last ?? "")
    let old = sides.count > 1 ? sides[0] : new.name
    let entry = entries.last { $0.word("name") == old }
    let current = entry?.text("newName")?.text ?? old
    func placed(_ text: String) -> PlacedText? {
      text.isEmpty || text == "*" ? nil : PlacedText(text: text, place: argument.place)
    }
    name = PlacedText(text: current, place: argument.place)
    newName = placed(new.name)
    newTag = placed(new.tag)
    digest = placed(new.digest)
    tagSuffix = nil
    pattern = Self.makePattern(current)
  }

  /// Takes what an entry of Flux sets for the same name.
  mutating func merge(_ other: ImageChange) {
    newName = other.newName ?? newName
    if other.newTag != nil || other.digest != nil {
      (newTag, digest) = (other.newTag, other.digest)
    }
  }

  /// The name is a regular expression to kustomize, dots and all.
  private static func makePattern(_ name: String) -> Pattern? {
    Pattern("^\(name)(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$")
  }

  /// The image with what the entry sets, and the place of that; nil where it is for another one.
  func apply(to image: String) -> PlacedText? {
    guard pattern?.matches(image) == true else { return nil }
    var (base, tag, oldDigest) = Self.split(image)
    if let newName { base = newName.text }
    switch (newTag, digest) {
    case (let newTag?, let digest?): (tag, oldDigest) = (newTag.text, digest.text)
    case (let newTag?, nil): (tag, oldDigest) = (newTag.text, "")
    case (nil, let digest?): (tag, oldDigest) = ("", digest.text)
    case (nil, nil):
      if let tagSuffix { (tag, oldDigest) = (tag + tagSuffix.text, "") }
    }
    let text =
      base + (tag.isEmpty ? "" : ":\(tag)") + (oldDigest.isEmpty ? "" : "@\(oldDigest)")
    let place = digest ?? newTag ?? tagSuffix ?? newName
    return PlacedText(text: text, place: place?.place ?? name.place)
  }

  private static func split(_ image: String) -> (name: String, tag: String, digest: String) {
    let slash = image.firstIndex(of: "/") ?? image.startIndex
    let rest = image[slash...]
    let at = rest.firstIndex(of: "@")
    let colon = rest[..<(at ?? rest.endIndex)].firstIndex(of: ":")
    let name = image[..<(colon ?? at ?? image.endIndex)]
    let tag = colon.map { image[image.index(after: $0)..<(at ?? image.endIndex)] } ?? ""
    let digest = at.map { image[image.index(after: $0)...] } ?? ""
    return (String(name), String(tag), String(digest))
  }
}

extension Layer {
  mutating func retag() throws(BuildError) {
    var changes = (fields.list("images") + fields.list("imageTags")).map { ImageChange($0) }
    for entry in added.fields?.list("images") ?? [] {
      let change = ImageChange(entry)
      if let index = changes.firstIndex(where: { $0.name.text == change.name.text }) {
        changes[index].merge(change)
      } else {
        changes.append(change)
      }
    }
    for change in changes {
      if try !apply(change, rules[.images]), expectsMatches, !change.name.text.isEmpty {
        yield.remarks.append(
          BuildRemark(
            kind: .unusedImage,
            message: "overrides the image \(change.name.text), which no resource uses",
            place: change.name.place))
      }
    }
  }

  /// Changes the images of all containers, in custom resources too; false where none fits.
  mutating func apply(_ change: ImageChange, _ fields: [FieldSpec]) throws(BuildError) -> Bool {
    var isUsed = false
    func set(_ image: inout Value) throws(BuildError) {
      if image.isNull { return }
      guard let text = image.text else {
        throw BuildError("has an image that is not a string", at: image.place)
      }
      guard let new = change.apply(to: text) else { return }
      isUsed = true
      image.overwrite(text: new.text, at: new.place)
    }
    var refused: [Int] = []
    for index in yield.resources.indices {
      let type = yield.resources[index].identity.type
      if type.kind == "CustomResourceDefinition" { continue }
      do throws(BuildError) {
        try yield.resources[index].edit { (object: inout Value) throws(BuildError) in
          try object.visitContainers { (container) throws(BuildError) in
            try container.change("image") { (image: inout Value?) throws(BuildError) in
              guard var value = image else { return }
              try set(&value)
              image = value
            }
          }
          for field in Self.imageFields + fields where type.isSelected(by: field.type) {
            try object.visit(field.path[...], at: change.name.place, set)
          }
        }
      } catch {
        let isPolicy = type.kind == "PodSecurityPolicy"
        let mistake = isPolicy ? Self.refusal(of: yield.resources[index]) : error
        guard builder.passesOverMistakes else { throw mistake }
        yield.mistakes.append(mistake)
        if isPolicy { refused.append(index) }
      }
    }
    if !refused.isEmpty { yield.lacksObjects = true }
    for index in refused.reversed() { yield.resources.remove(at: index) }
    return isUsed
  }

  /// Since release 5.7 kustomize looks for images in all volumes, and those of a policy are words.
  private static func refusal(of policy: Resource) -> BuildError {
    BuildError(
      "contains \(policy.identity.title), which kustomize 5.7 and later refuses in a kustomization with images",
      at: policy.object["kind"]?.place ?? policy.object.place, kind: .policyWithImages,
      fix:
        """
        Kubernetes 1.25 removed the kind PodSecurityPolicy. If the cluster runs that version or a later \
        one, delete the object and the patches for it.
        """)
  }

  /// `tagSuffix` is added twice there, which is what kustomize does.
  private static let imageFields = [
    "spec/containers[]/image", "spec/initContainers[]/image",
    "spec/template/spec/containers[]/image", "spec/template/spec/initContainers[]/image",
    "spec/volumes[]/image/reference", "spec/template/spec/volumes[]/image/reference",
  ].map { FieldSpec(type: TypeName(), path: FieldSpec.split($0)) }
}

extension Value {
  /// Calls `change` with each element of each list called `containers` or `initContainers`.
  fileprivate mutating func visitContainers(
    _ change: (inout Value) throws(BuildError) -> Void
  ) throws(BuildError) {
    switch content {
    case .null, .scalar: return
    case .list(var items):
      guard items.contains(where: { !$0.isLeaf }) else { return }
      content = .null(isWritten: true)
      defer { content = .list(items) }
      for index in items.indices { try items[index].visitContainers(change) }
    case .mapping(var fields):
      guard fields.contains(where: { !$0.value.isLeaf }) else { return }
      content = .null(isWritten: true)
      defer { content = .mapping(fields) }
      for index in fields.indices where !fields[index].value.isLeaf {
        try fields[index].value.visitContainers(change)
        guard ["containers", "initContainers"].contains(fields[index].key),
          case .list(var containers) = fields[index].value.content
        else { continue }
        for container in containers.indices { try change(&containers[container]) }
        fields[index].value.content = .list(containers)
      }
    }
  }

  private var isLeaf: Bool {
    switch content {
    case .null, .scalar: true
    default: false
    }
  }
}
