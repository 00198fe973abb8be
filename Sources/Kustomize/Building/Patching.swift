import Text
import YAML

extension Layer {
  /// `patchesStrategicMerge`, then `patches`.
  mutating func patch() throws(BuildError) {
    let paths = fields.pathsOfPatches
    if let first = paths.first {
      let mistake = BuildError(
        "has a plain path in patches, which kustomize 5 and later refuses", at: first.place,
        kind: .plainPatchPath,
        fix: "Write each entry as a mapping, such as - path: \(first.text.prefix { $0 != "\n" })")
      guard builder.passesOverMistakes else { throw mistake }
      yield.mistakes.append(mistake)
    }
    let entries = fields.texts("patchesStrategicMerge") + paths
    var isEmpty = true
    for entry in entries {
      let embedded = Manifest.embedded(entry)
      // An entry is the patch itself, or else a path.
      let inline = try? Manifest.patches(in: embedded)
      if let file = try? builder.file(entry, in: folder), noteIfEncrypted(file, at: entry.place) {
        isEmpty = false
        continue
      }
      let (objects, lost) =
        if let inline, !inline.objects.isEmpty { inline } else {
          try Manifest.patches(in: try builder.file(entry, in: folder))
        }
      remarkLost(lost)
      if !objects.isEmpty { isEmpty = false }
      for object in objects { try merge(object, Options(), at: entry.place) }
    }
    // One patch among all the files is enough.
    if isEmpty, let first = entries.first {
      throw BuildError("has an empty patch", at: first.place)
    }
    for entry in fields.list("patches") where paths.isEmpty {
      let target =
        builder.passesOverMistakes ? entry.fields("target").flatMap { try? Selector($0) } : nil
      try attemptPatch(of: target) { (layer) throws(BuildError) in try layer.patch(entry) }
    }
  }

  private mutating func remarkLost(_ places: [Location]) {
    yield.remarks += places.map {
      BuildRemark(
        kind: .lostPatch, message: "has a patch without --- before it, which kustomize ignores",
        place: $0)
    }
  }

  /// What a merge patch may change beside the content.
  private struct Options {
    var allowsName = false
    var allowsKind = false
  }

  /// The file of a patch that is given by `path` or as text in `patch`.
  private func text(of entry: Fields) throws(BuildError) -> (file: SourceFile, place: Location) {
    let text = entry.text("patch").flatMap { text in
      text.text.allSatisfy(\.isWhitespace) ? nil : text
    }
    switch (text, entry.text("path")) {
    case (let text?, nil): return (Manifest.embedded(text), text.place)
    case (nil, let path?): return (try builder.file(path, in: folder), path.place)
    case (nil, nil): throw BuildError("has a patch with neither patch nor path", at: entry.place)
    default: throw BuildError("has a patch with both patch and path", at: entry.place)
    }
  }

  mutating func patch(_ entry: Fields) throws(BuildError) {
    let (file, place) = try text(of: entry)
    if noteIfEncrypted(file, at: place) { return }
    let target = try entry.fields("target").map { target throws(BuildError) in try Selector(target)
    }
    switch try PatchText(file, at: place) {
    case .objects(let objects, let lost):
      remarkLost(lost)
      let options = entry["options"]
      let allowed = Options(
        allowsName: options?["allowNameChange"]?.bool ?? false,
        allowsKind: options?["allowKindChange"]?.bool ?? false)
      guard let target else {
        for object in objects { try merge(object, allowed, at: place) }
        return
      }
      guard objects.count == 1, let object = objects.first else {
        throw BuildError("has a target for a patch of several objects", at: place)
      }
      var isUsed = false
      for index in yield.resources.indices where target.matches(yield.resources[index]) {
        isUsed = true
        try merge(object, into: index, allowed, hasTarget: true)
      }
      if !isUsed {
        remarkUnused(entry)
        let name: String? = entry.fields("target")?.text("name")?.text
        if name == object["metadata"]?["name"]?.text { keepStray(object) }
      }
      try finishMerge(at: place)
    case .operations(let patch):
      guard let target else {
        throw BuildError("has a JSON patch without a target", at: place)
      }
      var isUsed = false
      for index in yield.resources.indices where target.matches(yield.resources[index]) {
        isUsed = true
        yield.resources[index].remember()
        try apply(patch, to: index)
      }
      if !isUsed { remarkUnused(entry) }
      if !patch.changesOnlyMetadata { forgetStrays(target, entry) }
    }
  }

  /// Merges a patch into the one object that it names.
  private mutating func merge(
    _ patch: Value, _ options: Options, at place: Location
  ) throws(BuildError) {
    let identity = Resource(patch).identity
    guard let index = try yield.index(of: identity, at: patch.place) else {
      let others = yield.resources.map(\.identity).filter {
        $0.type == identity.type && $0.name == identity.name
      }
      let namesakes = yield.resources.map(\.identity).filter { $0.name == identity.name }
      let reason =
        others.first.map {
          "but the object "
            + ($0.namespace.isEmpty ? "has no namespace" : "is in namespace \($0.namespace)")
            + (identity.namespace.isEmpty ? ", and the patch names none" : "")
        }
        ?? namesakes.first { $0.type.kind == identity.type.kind }.map {
          "but the object has apiVersion \($0.type.apiVersion), and the patch \(identity.type.apiVersion)"
        }
        ?? "which is not among the resources"
        + (namesakes.count == 1 && namesakes[0].type.kind != identity.type.kind
          ? " (the only object of that name is of kind \(namesakes[0].type.kind))" : "")
      keepStray(patch)
      if ["ConfigMap", "Secret"].contains(identity.type.kind),
        yield.failedGenerators.contains(identity.name)
      {
        return
      }
      let message = "patches \(identity.title), \(reason)"
      guard others.count == 1,
        let meant = yield.resources.firstIndex(where: { $0.identity == others[0] })
      else {
        return try missing(
          message, at: patch.place, kind: .unmatchedPatch,
          fix:
            "Give the patch the apiVersion, kind and name of its object. If the object was removed on purpose, delete the patch. Then run kubectl kustomize, because one error hides any others."
        )
      }
      let change =
        others[0].namespace.isEmpty
        ? "Remove metadata.namespace from the patch"
        : "Set metadata.namespace in the patch to \(others[0].namespace)"
      // Each takes a search of all objects.
      if yield.mistakes.count >= 100 {
        try missing(message, at: patch.place, kind: .unmatchedPatch)
      }
      try attempt { (layer) throws(BuildError) in
        try layer.missing(
          message, at: patch.place, kind: .unmatchedPatch,
          fix: change + ", and check the output of kubectl kustomize.")
      }
      guard isComplete else { return }
      // Where mistakes are passed over, the object is judged as it will be once this one is mended.
      try merge(patch, into: meant, options, hasTarget: false)
      return try finishMerge(at: place)
    }
    try merge(patch, into: index, options, hasTarget: false)
    try finishMerge(at: place)
  }

  private mutating func merge(
    _ patch: Value, into index: Int, _ options: Options, hasTarget: Bool
  ) throws(BuildError) {
    var patch = patch
    let old = yield.resources[index].identity
    if hasTarget {
      let place = patch["apiVersion"]?.place ?? patch.place
      patch.set("apiVersion", Value(text: old.type.apiVersion, at: place))
    }
    if options.allowsName || options.allowsKind { yield.resources[index].remember() }
    var merge = StrategicMerge(schema: builder.schema)
    lostSecrets += LostSecret.all(of: yield.resources[index], in: patch)
    try yield.resources[index].editLinked { (object: inout Value) throws(BuildError) in
      let oldName = object["metadata"]?["name"]
      let oldKind = object["kind"]
      let oldNamespace = object["metadata"]?["namespace"]
      guard var merged = try merge.merge(patch, into: object) else {
        object = Value(.mapping([]), at: object.place)
        return
      }
      if !options.allowsKind, let oldKind { merged.set("kind", oldKind) }
      merged.change("metadata") { metadata in
        if metadata == nil { metadata = Value(.mapping([]), at: object.place) }
        if !options.allowsName, let oldName { metadata?.set("name", oldName) }
        metadata?.change("namespace") { $0 = oldNamespace }
      }
      object = merged
    }
    for loss in merge.losses { remark(loss, patch: patch, object: old) }
  }

  private mutating func remark(_ loss: StrategicMerge.Loss, patch: Value, object: Identity) {
    let name = ["name", "containerPort", "port", "mountPath"].lazy.compactMap {
      loss.element[$0]?.text
    }.first
    let isNamed = loss.element["name"] != nil
    var element = "an entry of \(loss.list)"
    if let name { element = isNamed ? "\(name) of \(loss.list)" : "\(element) for \(name)" }
    let message =
      loss.isOfPatch
      ? "patches \(object.title), but kustomize ignores \(element)"
      : "patches \(object.title), which loses \(element)"
    yield.remarks.append(
      BuildRemark(
        kind: .lostElement, message: message,
        place: loss.isOfPatch ? loss.element.place : patch.place))
  }

  /// Drops deleted objects, and refuses what became equal.
  private mutating func finishMerge(at place: Location) throws(BuildError) {
    yield.resources.removeAll(where: \.object.isEmpty)
    var known: Set<Identity> = []
    for resource in yield.resources where !known.insert(resource.identity.key).inserted {
      throw BuildError("has \(resource.identity.title) twice after a patch", at: place)
    }
  }

  private mutating func apply(_ patch: JSONPatch, to index: Int) throws(BuildError) {
    let hasNotes = yield.resources[index].hasNotes
    try yield.resources[index].edit { (object: inout Value) throws(BuildError) in
      // kustomize's own notes are annotations, so there are some.
      if hasNotes, object["metadata"]?["annotations"]?.isMapping != true {
        let annotations = Value(.mapping([]), at: object.place)
        object.change("metadata") { $0?.set("annotations", annotations) }
      }
      object = try patch.apply(to: object)
      guard let name = object["metadata"]?["name"]?.text, !name.isEmpty else {
        throw BuildError("removes metadata.name with a patch", at: object.place)
      }
    }
  }

  /// `patchesJson6902`, which see the new names.
  mutating func patchJSON() throws(BuildError) {
    for entry in fields.list("patchesJson6902") {
      guard let target = entry.fields("target"), target.text("name") != nil else {
        throw BuildError("has a patchesJson6902 entry without a target name", at: entry.place)
      }
      let (file, place) = try text(of: entry)
      guard let patch = try PatchText.operations(in: file), !patch.isEmpty else {
        throw BuildError("has a patchesJson6902 entry that is not a JSON patch", at: place)
      }
      let selector = try Selector(target)
      var isUsed = false
      for index in yield.resources.indices where selector.matches(yield.resources[index]) {
        isUsed = true
        try apply(patch, to: index)
      }
      if !isUsed { remarkUnused(entry) }
      forgetStrays(selector, entry)
    }
  }
}
