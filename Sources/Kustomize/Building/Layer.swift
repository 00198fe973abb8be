import Text
import YAML

/// One kustomization at work on what its resources yield.
struct Layer {
  /// What a GitOps object writes into the kustomization.
  struct Addition {
    var components: [PlacedText] = []
    /// Its patches follow those of the file, its images are merged by name, and its prefix and suffix
    /// replace the file's.
    var fields: Fields?
    var namespace: PlacedText?
  }

  let builder: Builder
  let folder: String
  let kustomization: Kustomization
  var added = Addition()
  var yield: Yield
  /// Whether the patches at work are those of a GitOps object, which hands down defaults for what may be there.
  var isFinish = false
  /// What its patches have taken from containers so far.
  var lostSecrets: [LostSecret] = []

  var fields: Fields { kustomization.fields }
  var file: SourceFile { kustomization.file }

  /// The built-in rules with those of configurations.
  var rules: FieldRules {
    var rules = FieldRules.builtIn
    _ = rules.merge(yield.rules)
    return rules
  }

  /// Everything in kustomize's own order, whatever the order in the file.
  mutating func build() throws(BuildError) {
    yield.remarks += kustomization.lostLists.map {
      BuildRemark(
        kind: .lostList, message: "has \($0.key) twice, and kustomize ignores the first list",
        place: $0.first)
    }
    // kustomize reads the schemas of bases and components too.
    if let path = fields.fields("openapi")?.text("path"), !isElsewhere(path.text) {
      try attempt { (layer) throws(BuildError) in _ = try layer.builder.file(path, in: layer.folder)
      }
    }
    for path in fields.texts("resources") + fields.texts("bases") {
      try attempt(isGathering: true) { (layer) throws(BuildError) in try layer.gather(path) }
    }
    try attempt { (layer) throws(BuildError) in try layer.readConfigurations() }
    try attempt { (layer) throws(BuildError) in try layer.generate() }
    for path in fields.texts("components") + added.components {
      try attempt(isGathering: true) { (layer) throws(BuildError) in try layer.component(path) }
    }
    let secrets = yield.resources.filter { $0.identity.type.kind == "Secret" }
    try attemptPatch { (layer) throws(BuildError) in try layer.patch() }
    for lost in lostSecrets.prefix(100) {
      if let remark = lost.remark(from: secrets, to: yield.resources) {
        yield.remarks.append(remark)
      }
    }
    for entry in added.fields?.list("patches") ?? [] {
      isFinish = true
      defer { isFinish = false }
      try attempt { (layer) throws(BuildError) in try layer.patch(entry) }
    }
    try attempt { (layer) throws(BuildError) in try layer.rename() }
    try attempt { (layer) throws(BuildError) in try layer.label() }
    try attemptPatch { (layer) throws(BuildError) in try layer.patchJSON() }
    try attempt { (layer) throws(BuildError) in try layer.count() }
    try attempt { (layer) throws(BuildError) in try layer.retag() }
    let before = yield.mistakes.count
    try attempt { (layer) throws(BuildError) in try layer.replace() }
    // The source of a replacement may be generated from a missing file.
    if yield.mistakes.count > before, yield.mistakes.contains(where: { $0.missingFile != nil }) {
      markUnfinished(nil)
    }
    if builder.notesChanges { noteChanges() }
    try attempt { (layer) throws(BuildError) in try layer.plugins() }
    for variable in fields.list("vars") {
      try attempt { (layer) throws(BuildError) in try layer.declare(variable) }
    }
  }

  /// Takes a step; where the builder passes over mistakes, the next ones follow all the same.
  mutating func attempt(
    isGathering: Bool = false, _ step: (inout Layer) throws(BuildError) -> Void
  ) throws(BuildError) {
    do {
      try step(&self)
    } catch {
      guard builder.passesOverMistakes else { throw error }
      yield.mistakes.append(error)
      if isGathering { yield.lacksObjects = true }
    }
  }

  /// The same for patches, whose objects are unfinished if their file is missing.
  mutating func attemptPatch(
    of target: Selector? = nil, _ step: (inout Layer) throws(BuildError) -> Void
  ) throws(BuildError) {
    try attempt { (layer) throws(BuildError) in
      do throws(BuildError) {
        try step(&layer)
      } catch {
        if error.missingFile != nil { layer.markUnfinished(target) }
        throw error
      }
    }
  }

  private mutating func markUnfinished(_ target: Selector?) {
    for resource in yield.resources where target?.matches(resource) ?? true {
      let object = BuiltObject(resource)
      yield.unfinished.insert(Build.Source(kind: object.kind, path: object.place.path))
    }
  }

  /// Notes which transformers ran, one for each entry, as kustomize does.
  private mutating func noteChanges() {
    let hasLabels = fields["labels"] != nil || fields["commonLabels"] != nil
    let counts = [
      ("PatchStrategicMergeTransformer", fields["patchesStrategicMerge"] == nil ? 0 : 1),
      ("PatchTransformer", fields["patches"].items.count),
      ("NamespaceTransformer", fields.text("namespace") == nil ? 0 : 1),
      ("PrefixTransformer", fields.text("namePrefix") == nil ? 0 : 1),
      ("SuffixTransformer", fields.text("nameSuffix") == nil ? 0 : 1),
      ("LabelTransformer", hasLabels ? fields["labels"].items.count + 1 : 0),
      ("AnnotationsTransformer", fields["commonAnnotations"] == nil ? 0 : 1),
      ("PatchJson6902Transformer", fields["patchesJson6902"].items.count),
      ("ReplicaCountTransformer", fields["replicas"].items.count),
      ("ImageTagTransformer", fields["images"].items.count),
      ("ReplacementTransformer", fields["replacements"] == nil ? 0 : 1),
    ]
    let steps = counts.flatMap { kind, count in
      repeatElement(Origin.Step(kind: kind, file: kustomization.path), count: count)
    }
    for index in yield.resources.indices { yield.resources[index].origin.changes += steps }
  }

  private mutating func gather(_ path: PlacedText) throws(BuildError) {
    guard !path.text.isEmpty else { throw BuildError("has an empty path", at: path.place) }
    let place = TreePath.join(folder, path.text)
    let item = place.flatMap { builder.tree.item(at: $0) }
    if item == nil, isElsewhere(path.text) {
      yield.gaps.append(BuildGap(kind: .remote, name: path.text, place: path.place))
      return
    }
    if case .folder = item, let place {
      let other = try builder.yield(of: place, at: path.place)
      if try builder.kustomization(in: place, at: path.place).isComponent {
        throw BuildError(
          "lists the component \(path.text) under resources instead of components", at: path.place)
      }
      return try yield.append(other, at: path.place)
    }
    let file = try builder.file(path, in: folder)
    if noteIfEncrypted(file, at: path.place) { return }
    let resources = try builder.objects(in: file).map { object in
      var resource = Resource(object)
      resource.origin.path = place ?? path.text
      return resource
    }
    if resources.isEmpty { yield.hasEmptyFiles = true }
    try yield.append(resources, at: path.place)
  }

  /// Whether Git or a pipeline decrypts the file before the build; the build then has a gap.
  mutating func noteIfEncrypted(_ file: SourceFile, at place: Location) -> Bool {
    guard EncryptedFile.tool(of: file.bytes) != nil else { return false }
    yield.gaps.append(BuildGap(kind: .encrypted, name: file.path, place: place))
    return true
  }

  mutating func component(_ path: PlacedText) throws(BuildError) {
    guard let place = TreePath.join(folder, path.text), case .folder = builder.tree.item(at: place)
    else {
      if isElsewhere(path.text) {
        yield.gaps.append(BuildGap(kind: .remote, name: path.text, place: path.place))
        return
      }
      throw BuildError("lists the component \(path.text), which is not a folder", at: path.place)
    }
    guard try builder.kustomization(in: place, at: path.place).isComponent else {
      throw BuildError(
        "lists \(path.text) under components, but it is not a Component", at: path.place)
    }
    yield = try builder.target(place, onto: yield, at: path.place)
  }

  /// Whether a path leads to another repository, or out of the files that can be seen.
  private func isElsewhere(_ path: String) -> Bool {
    RemoteAddress.isOne(path)
      || TreePath.join(folder, path).map { !builder.tree.knows($0) } ?? false
  }

  /// Whether all objects are known: none comes from elsewhere or from a file that is refused.
  var isComplete: Bool { yield.gaps.isEmpty && !yield.lacksObjects }

  /// Whether what fits no object is a mistake: a component is written for many overlays, and a file
  /// without objects is one that a tool fills later.
  var expectsMatches: Bool {
    isComplete && !yield.hasEmptyFiles && !kustomization.isComponent
  }

  /// What to do where an object is not there: nothing, if it may be in what is missing.
  func missing(
    _ message: String, at place: Location, kind: BuildError.Kind = .other, fix: String? = nil
  )
    throws(BuildError)
  {
    if isComplete { throw BuildError(message, at: place, kind: kind, fix: fix) }
  }
}

/// Which entries of `resources` kustomize fetches (`api/internal/git/repospec.go`).
enum RemoteAddress {
  static func isOne(_ path: String) -> Bool {
    let address = path.hasPrefix("git::") ? path.dropFirst(5) : path[...]
    let lower = address.lowercased()
    if lower.hasPrefix("github.com:") { return true }
    if lower.hasPrefix("github.com/") {
      return lower.pieces("/", keepingEmpty: true).count > 2
    }
    for scheme in ["https://", "http://", "ssh://", "file://"] where lower.hasPrefix(scheme) {
      let rest = lower.dropFirst(scheme.utf8.count)
      return rest.pieces("/").count > 2 || rest.contains(".git") || rest.contains("//")
        || rest.contains("_git/") || scheme.hasPrefix("http")
    }
    // `user@host:path`
    guard let at = address.firstIndex(of: "@"), let colon = address.firstIndex(of: ":") else {
      return false
    }
    return at < colon && !address[..<at].contains("/")
  }
}
