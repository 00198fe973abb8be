public import Text

/// An object on its way through a build, with what kustomize remembers of it.
struct Resource: Sendable {
  private(set) var object: Value
  private(set) var identity: Identity
  /// What it was known by before, the oldest first. The type is the present one but for the kind.
  private(set) var earlier: [Identity] = []
  /// The prefixes and suffixes of the layers, the innermost first.
  var prefixes: [String] = []
  var suffixes: [String] = []
  /// Whether a hash of its content is added to its name.
  var needsHash = false
  /// Whether kustomize made it from a generator.
  var isGenerated = false
  /// The variables that take their value from it.
  var variables: [String] = []
  /// Where it comes from, relative to the folder that is built.
  var origin = Origin()

  init(_ object: Value) {
    self.object = object
    identity = Self.identity(of: object)
    needsHash =
      object["metadata"]?["annotations"]?[Self.hashAnnotation]?.text == "enabled"
    earlier = writtenIdentities
  }

  /// kustomize keeps them in annotations, and also believes those that a file has (`api/internal/utils`,
  /// `PrevIds`).
  private var writtenIdentities: [Identity] {
    guard let names = annotation("internal.config.kubernetes.io/previousNames"),
      let places = annotation("internal.config.kubernetes.io/previousNamespaces"),
      let kinds = annotation("internal.config.kubernetes.io/previousKinds")
    else { return [] }
    return zip(names.pieces(","), zip(places.pieces(","), kinds.pieces(","))).map { name, rest in
      var old = identity
      (old.name, old.namespace, old.type.kind) = (String(name), String(rest.0), String(rest.1))
      return old
    }
  }

  private static let hashAnnotation = "internal.config.kubernetes.io/needsHashSuffix"

  private static func identity(of object: Value) -> Identity {
    let metadata = object["metadata"]
    return Identity(
      type: TypeName(
        apiVersion: object["apiVersion"]?.text ?? "", kind: object["kind"]?.text ?? ""),
      name: metadata?["name"]?.text ?? "", namespace: metadata?["namespace"]?.text ?? "")
  }

  /// Changes the object. Its earlier identities follow a new API version.
  mutating func edit<Result>(
    _ body: (inout Value) throws(BuildError) -> Result
  ) throws(BuildError) -> Result {
    defer { identity = Self.identity(of: object) }
    return try body(&object)
  }

  /// Whether it has scalars that are one value to kustomize.
  var hasLinks = false

  /// Changes the object, and with each linked scalar the others.
  mutating func editLinked(_ body: (inout Value) throws(BuildError) -> Void) throws(BuildError) {
    guard hasLinks else { return try edit(body) }
    var links: [UInt32: Value] = [:]
    object.links(into: &links)
    try edit(body)
    if !links.isEmpty { object.followLinks(since: links) }
  }

  /// Remembers what it is known by now.
  mutating func remember() {
    var present = identity
    present.namespace = identity.place
    earlier.append(present)
  }

  var original: Identity { earlier.first ?? identity }

  /// All that it is and was known by, in the present API version.
  var identities: [Identity] {
    earlier.map { old in
      var old = old
      old.type.group = identity.type.group
      old.type.version = identity.type.version
      return old
    } + [identity]
  }

  /// Whether kustomize keeps notes in its annotations, so that there are some.
  var hasNotes: Bool {
    !earlier.isEmpty || needsHash || isGenerated || !prefixes.isEmpty || !suffixes.isEmpty
  }

  func annotation(_ name: String) -> String? { object["metadata"]?["annotations"]?[name]?.text }

  /// The labels or annotations as texts.
  func metadata(_ field: String) -> [String: String] {
    var pairs: [String: String] = [:]
    for entry in object["metadata"]?[field]?.fields ?? [] {
      pairs[entry.key] = entry.value.text ?? ""
    }
    return pairs
  }
}

/// Where an object comes from, for `buildMetadata`.
struct Origin: Sendable {
  /// A part of kustomize, and the file that configures it.
  struct Step: Sendable {
    let kind: String
    let file: String
  }

  /// The file that it was written in; empty for generated ones.
  var path = ""
  /// What generated it.
  var generator: Step?
  /// What may have changed it, in order.
  var changes: [Step] = []
}

/// What a folder yields before its names are final.
struct Yield: Sendable {
  var resources: [Resource] = []
  /// What configurations add to the built-in rules.
  var rules = FieldRules()
  var variables: [Variable] = []
  /// The folders that were built for it.
  var folders: Set<String> = []
  /// What is not among the files.
  var gaps: [BuildGap] = []
  /// The merge patches for objects that are not among the files, one for each object.
  var strayPatches: [Value] = []
  var remarks: [BuildRemark] = []
  /// Whether a file among the resources holds no object.
  var hasEmptyFiles = false
  /// What kustomize refuses, where the build goes on without it.
  var mistakes: [BuildError] = []
  /// Whether objects are missing for that reason.
  var lacksObjects = false
  /// The names of the ConfigMaps and Secrets that could not be generated.
  var failedGenerators: Set<String> = []
  /// The objects that may lack a change, because a file for it is missing.
  var unfinished: Set<Build.Source> = []

  /// Adds what a base or file yields; objects may not repeat.
  mutating func append(_ other: Yield, at place: Location) throws(BuildError) {
    // They remain, even if its objects cannot be added.
    mistakes += other.mistakes
    try append(other.resources, at: place)
    guard rules.merge(other.rules) else {
      throw BuildError("has configurations that contradict each other", at: place)
    }
    for variable in other.variables { try add(variable) }
    folders.formUnion(other.folders)
    gaps += other.gaps
    strayPatches += other.strayPatches
    remarks += other.remarks
    lacksObjects = lacksObjects || other.lacksObjects
    failedGenerators.formUnion(other.failedGenerators)
    unfinished.formUnion(other.unfinished)
    hasEmptyFiles = hasEmptyFiles || other.hasEmptyFiles
  }

  mutating func append(_ added: [Resource], at place: Location) throws(BuildError) {
    var known = Set(resources.map(\.identity.key))
    for resource in added {
      guard known.insert(resource.identity.key).inserted else {
        let twins = (resources + added).filter { $0.identity.key == resource.identity.key }
        let old = twins.map(\.original).first { $0.name != resource.identity.name }
        guard let old, old.type.kind == "Namespace" else {
          throw BuildError("has \(resource.identity.title) twice", at: place, kind: .repeatedObject)
        }
        throw BuildError(
          "has \(resource.identity.title) twice, because a base renames \(old.title)", at: place,
          kind: .joinedNamespaces,
          fix:
            "The field namespace renames every Namespace. Move \(old.title) and its objects to a separate kustomization without that field, and apply it on its own."
        )
      }
    }
    resources += added
  }

  mutating func add(_ variable: Variable) throws(BuildError) {
    if variables.contains(where: { $0.name == variable.name }) {
      throw BuildError("defines the variable \(variable.name) twice", at: variable.place)
    }
    variables.append(variable)
  }

  /// The one object that is or was known so; nil for none, an error for several.
  func index(of identity: Identity, at place: Location) throws(BuildError) -> Int? {
    let found = resources.indices.filter { index in
      resources[index].identities.contains { $0.isSame(identity) }
    }
    if found.count > 1 {
      throw BuildError("has several objects that are or were \(identity.title)", at: place)
    }
    return found.first
  }
}

extension Identity {
  /// Equal for what kustomize takes for one object.
  var key: Identity { Identity(type: type, name: name, namespace: place) }
}

/// Something that a build needs and that is not among the files.
public struct BuildGap: Sendable {
  public enum Kind: Sendable { case remote, chart, plugin, encrypted }
  public let kind: Kind
  /// The address, the name of the chart, the kind of the plugin, or the path of the encrypted file.
  public let name: String
  public let place: Location
  /// The namespace that a chart is rendered for, if its entry names one.
  public var namespace: String?
}

/// What kustomize accepts in silence, although it is nearly always a mistake.
public struct BuildRemark: Sendable {
  public enum Kind: Sendable {
    case lostElement, lostPatch, unusedPatch, patchWithoutObjects, unusedImage, leftoverDirective,
      doubleSource,
      unfollowedName, lostList, lostSecret
  }
  public let kind: Kind
  /// A predicate after the name of the kustomization.
  public let message: String
  public let place: Location
}
