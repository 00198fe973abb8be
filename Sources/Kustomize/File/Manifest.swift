import Text
import YAML

/// Reads files of objects as kustomize does.
enum Manifest {
  /// The objects of a file. What lists hold comes after the other documents.
  static func objects(in file: SourceFile) throws(BuildError) -> [Value] {
    try objects(in: Stream(reading: file), takingFirstOf: [])
  }

  /// The same for merge patches, with the places of those that lack the `---` before them. kustomize
  /// looks up the keys at the top of a patch, and finds the first of each.
  static func patches(in file: SourceFile) throws(BuildError) -> (
    objects: [Value], lost: [Location]
  ) {
    let stream = Stream(reading: file)
    let atTop = stream.duplicateKeys.filter { repeated in
      file.bytes.prefix(max(0, repeated.second.offset)).last == UInt8(ascii: "\n")
        && ["apiVersion", "kind", "metadata", "spec", "data"].contains(repeated.key)
    }
    let lost = atTop.filter { $0.key == "kind" }.map(\.second)
    return (try objects(in: stream, takingFirstOf: lost.isEmpty ? [] : atTop), lost)
  }

  private static func objects(in stream: Stream, takingFirstOf accepted: [Stream.DuplicateKey])
    throws(BuildError) -> [Value]
  {
    let places = Set(accepted.map(\.second))
    if let error = stream.errors.first {
      throw BuildError("is not valid YAML: \(error.message)", at: error.location)
    }
    var ofAnnotations: Set<Location?> = []
    for document in stream.documents where !stream.duplicateKeys.isEmpty {
      ofAnnotations.insert(document["metadata"]?.keyLocation("annotations"))
      for entry in document["metadata"]["annotations"].entries {
        ofAnnotations.insert(entry.keyLocation)
      }
    }
    // A key may stand more than twice.
    for repeated in stream.duplicateKeys.reversed() where ofAnnotations.contains(repeated.second) {
      ofAnnotations.insert(repeated.first)
    }
    // Kubernetes takes `on` and `yes` for one key, kustomize does not.
    for repeated in stream.duplicateKeys where written(repeated.first) == written(repeated.second) {
      if places.contains(repeated.second) { continue }
      // kustomize reads the annotations of an object into a map, and writes them back, before it checks.
      if ofAnnotations.contains(repeated.first) || ofAnnotations.contains(repeated.second) {
        continue
      }
      throw BuildError("has a duplicate key: \(repeated.key)", at: repeated.second)
    }
    var pending: [Value] = []
    for document in stream.documents { pending.append(try Value(document)) }
    var index = pending.count - 1
    for repeated in accepted.sorted(by: { $0.second.offset > $1.second.offset }) where index >= 0 {
      while index > 0, stream.documents[index].location.offset > repeated.second.offset {
        index -= 1
      }
      pending[index].set(repeated.key, try Value(repeated.firstValue))
    }
    var objects: [Value] = []
    var next = 0
    while next < pending.count {
      let object = pending[next]
      next += 1
      if object.isEmpty { continue }
      try check(object)
      guard object["kind"]?.text?.hasSuffix("List") == true, let items = object["items"] else {
        objects.append(object)
        continue
      }
      guard pending.count < 1_000_000 else {
        throw BuildError("has too many objects", at: object.place)
      }
      pending += items.items
    }
    return objects
  }

  private static func written(_ place: Location) -> [UInt8] {
    let bytes = place.file.bytes
    return bytes[(place.offset..<place.offset + place.length).clamped(to: bytes.indices)].filter {
      $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "'")
    }
  }

  private static func check(_ object: Value) throws(BuildError) {
    guard object.isMapping else {
      throw BuildError("is not a Kubernetes object", at: object.place, kind: .noObject)
    }
    guard let kind = object["kind"]?.text, !kind.isEmpty else {
      throw BuildError("has an object without a kind", at: object.place)
    }
    if kind.hasSuffix("List") { return }
    guard let name = object["metadata"]?["name"]?.text, !name.isEmpty else {
      if kind == "Kustomization", object["resources"] != nil {
        throw BuildError("is a kustomization, but resources lists it as a file", at: object.place)
      }
      throw BuildError("has a \(kind) without metadata.name", at: object.place)
    }
  }

  /// Texts written inside a kustomization, such as patches. Places are those of the text.
  static func embedded(_ text: PlacedText) -> SourceFile {
    SourceFile(path: text.place.path, bytes: Array(text.text.utf8), enclosing: text.place)
  }
}
