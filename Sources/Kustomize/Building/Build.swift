public import Text
public import YAML

/// The objects of a kustomization as `kustomize build` prints them.
public struct Build: Sendable {
  /// The objects as YAML, in the order of kustomize. Each value knows where it was written.
  public let text: [UInt8]
  public let origins: Origins
  public let objects: [BuiltObject]
  /// The folders whose kustomizations were built for it, its own among them.
  public let folders: Set<String>
  /// What it needs that is not among the files.
  public let gaps: [BuildGap]
  /// The merge patches for such objects, under the path of the kustomization; nil without any.
  public let strayPatches: SourceFile?
  /// What is accepted in silence, although it is nearly always a mistake.
  public let remarks: [BuildRemark]
  /// What kustomize refuses; none unless the builder passes over mistakes.
  public let mistakes: [BuildError]
  /// Whether no mistake has cost it a file or folder of objects.
  public let hasAllObjects: Bool
  /// The objects that may lack a patch or a replacement, because a file is missing.
  public let unfinished: Set<Source>

  /// The objects of one kind that come from one file.
  public struct Source: Sendable, Hashable {
    let kind: String
    let path: String

    public init(kind: String, path: String) { (self.kind, self.path) = (kind, path) }
  }
}

/// What is known of an object without reading it again.
public struct BuiltObject: Sendable, Hashable {
  public let apiVersion: String
  public let kind: String
  public let name: String
  /// Empty without one.
  public let namespace: String
  /// Where its name was written, which is in the file that it comes from.
  public let place: Location
}

/// What a GitOps controller does with the objects of a folder before it applies them.
public struct Finish: Sendable {
  /// `images`, `patches` and other fields as a kustomization has them.
  public var fields: Node?
  /// More of these, each of which replaces the fields of the same name before it.
  public var overrides: [Node] = []
  public var namespace: Node?
  /// Whether the fields are written into the kustomization before it is built, as Flux does it
  /// (fluxcd/pkg `kustomize/kustomize_generator.go`).
  public var isOfFlux = false
  /// Whether it changes nothing.
  public var isEmpty: Bool { allFields == nil && namespace == nil && variables == nil }

  /// Texts for `${NAME}`; without one for a name, it stays, or has its default. nil replaces none.
  public var variables: [String: String]?

  public init() {}

  var allFields: Fields? {
    let nodes: [Node] = (fields.map { [$0] } ?? []) + overrides
    return nodes.last.map { Fields($0, over: Array(nodes.dropLast())) }
  }
}

extension Builder {
  /// Whether a folder yields an object of one of these API groups; much cheaper than to build it. nil
  /// if kustomize refuses the folder.
  public func yields(anyOf groups: Set<String>, in folder: String) -> Bool? {
    guard let kustomization = try? kustomization(in: folder, at: nil),
      let yield = try? rootYield(of: folder, kustomization)
    else { return nil }
    return yield.resources.contains { resource in
      let group = resource.object["apiVersion"]?.text?.pieces("/").first
      return group.map { groups.contains(String($0)) } ?? false
    }
  }

  private func rootYield(
    of folder: String, _ kustomization: Kustomization, _ finish: Finish? = nil
  ) throws(BuildError) -> Yield {
    schema = try MergeSchema.builtIn.replaced(by: kustomization, self, folder)
    var added = Layer.Addition()
    if let finish, let fields = finish.allFields {
      added.components = fields.texts("components").filter { path in
        !fields.flag("ignoreMissingComponents")
          || TreePath.join(folder, path.text).flatMap { tree.item(at: $0) } != nil
      }
      let names = ["patches", "images", "namePrefix", "nameSuffix"]
      if finish.isOfFlux, finish.namespace != nil || names.contains(where: { fields[$0] != nil }) {
        added.fields = fields
        if let node = finish.namespace, let text = node.string, !text.isEmpty {
          added.namespace = PlacedText(text: text, place: node.location)
        }
      }
    }
    if added.components.isEmpty, added.fields == nil { return try yield(of: folder, at: nil) }
    return try target(folder, onto: Yield(), at: nil, with: added)
  }

  /// Builds the kustomization of a folder.
  ///
  /// For people, keys are sorted as kubectl prints them, and values of Secrets left out.
  public func build(
    _ folder: String, isForPeople: Bool = false, finish: Finish? = nil
  ) throws(BuildError) -> Build {
    let kustomization = try kustomization(in: folder, at: nil)
    let metadata = BuildMetadata(kustomization.fields, folder)
    if metadata.needsChanges != notesChanges || isForPeople != hidesSecrets {
      // What is known remembers too little, or too much.
      let builder = Builder(like: self)
      builder.notesChanges = metadata.needsChanges
      builder.hidesSecrets = isForPeople
      return try builder.build(folder, isForPeople: isForPeople, finish: finish)
    }
    var yield = try rootYield(of: folder, kustomization, finish)
    if let finish { yield = try finished(yield, folder, kustomization, finish) }
    var hashed: [Identity] = []
    for index in yield.resources.indices where yield.resources[index].needsHash {
      hashed += [yield.resources[index].identity] + yield.resources[index].earlier
      yield.resources[index].remember()
      try yield.resources[index].edit { (object: inout Value) throws(BuildError) in
        let hash = ContentHash.text(of: object)
        object.change("metadata") { metadata in
          metadata?.change("name") { name in
            guard let old = name else { return }
            name?.overwrite(text: "\(old.text ?? "")-\(hash)", at: old.place)
          }
        }
      }
    }
    var rules = FieldRules.builtIn
    _ = rules.merge(yield.rules)
    var resources = try References(yield.resources, rules).resolved()
    let substitution = try Substitution(
      yield.variables, resources, hasGaps: !yield.gaps.isEmpty, hidesSecrets: hidesSecrets)
    if let mistake = substitution.mistakes.first, !passesOverMistakes { throw mistake }
    yield.mistakes += substitution.mistakes
    if !substitution.isEmpty {
      for index in resources.indices {
        let type = resources[index].identity.type
        try resources[index].edit { (object: inout Value) throws(BuildError) in
          try substitution.apply(to: &object, rules[.varReference], type)
        }
      }
    }
    resources.removeAll { resource in
      resource.annotation("config.kubernetes.io/local-config").map { $0 != "false" } ?? false
    }
    resources = try ObjectOrder(kustomization.fields).sorted(resources)
    var writer = Writer(sortsKeys: isForPeople)
    let variables = (finish?.variables).map(FluxSubstitution.init)
    let common = finish?.allFields?.fields("commonMetadata")
    for resource in resources {
      var object = metadata.finished(resource)
      if let variables, !resource.keepsVariables { object.substitute(variables) }
      if let common { object.setMetadata(common) }
      writer.write(isForPeople ? object.withoutSecrets : object)
    }
    var strays = Writer(sortsKeys: false)
    for patch in yield.strayPatches { strays.write(patch) }
    let patches: SourceFile? =
      yield.strayPatches.isEmpty
      ? nil
      : SourceFile(path: kustomization.file.path, bytes: strays.bytes, origins: strays.origins)
    return Build(
      text: writer.bytes, origins: writer.origins, objects: resources.map(BuiltObject.init),
      folders: yield.folders, gaps: yield.gaps, strayPatches: patches,
      remarks: yield.remarks
        + Build.leftovers(in: resources, mayHoldDirectives: writer.bytes.holds("$patch:"))
        + Build.unfollowed(hashed, in: resources) + Build.unfollowedHosts(in: resources),
      mistakes: yield.mistakes, hasAllObjects: !yield.lacksObjects && !yield.resources.isEmpty,
      unfinished: yield.unfinished)
  }
}

/// `sortOptions`: the order in which objects are printed.
private struct ObjectOrder {
  private var ranks: [String: Int] = [:]
  private var isSorted = true

  init(_ fields: Fields) throws(BuildError) {
    var first = Self.first
    var last = Self.last
    if let options = fields.fields("sortOptions") {
      let order = options.word("order")
      guard ["legacy", "fifo"].contains(order) else {
        throw BuildError("has the unknown sort order '\(order)'", at: options.place)
      }
      isSorted = order == "legacy"
      if let legacy = options.fields("legacySortOptions") {
        if !isSorted {
          throw BuildError("has legacySortOptions for the order fifo", at: options.place)
        }
        first = legacy.texts("orderFirst").map(\.text)
        last = legacy.texts("orderLast").map(\.text)
      }
    }
    for (index, kind) in first.enumerated() { ranks[kind] = index - first.count }
    for (index, kind) in last.enumerated() { ranks[kind] = index + 1 }
  }

  func sorted(_ resources: [Resource]) -> [Resource] {
    if !isSorted { return resources }
    // The signs stand for what is missing, in kustomize's own order.
    let keyed = resources.map { resource -> (rank: Int, key: [String], resource: Resource) in
      let (type, identity) = (resource.identity.type, resource.identity)
      return (
        ranks[type.kind] ?? 0,
        [
          type.group.isEmpty ? "~G" : type.group, type.version.isEmpty ? "~V" : type.version,
          // With this separator, `shop-dev` comes before `shop`.
          type.kind, (identity.namespace.isEmpty ? "~X" : identity.namespace) + "|", identity.name,
        ], resource
      )
    }
    return keyed.sorted {
      $0.rank == $1.rank ? $0.key.lexicographicallyPrecedes($1.key) : $0.rank < $1.rank
    }.map(\.resource)
  }

  private static let first = [
    "Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount",
    "PodSecurityPolicy", "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "ConfigMap",
    "Secret", "Endpoints", "Service", "LimitRange", "PriorityClass", "PersistentVolume",
    "PersistentVolumeClaim", "Deployment", "StatefulSet", "CronJob", "PodDisruptionBudget",
  ]
  private static let last = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]
}

extension Value {
  static let hiddenSecret = "REDACTED"

  /// The object with other texts in the place of a Secret's values.
  var withoutSecrets: Value {
    guard self["kind"]?.text == "Secret" else { return self }
    var object = self
    // An exported Secret has its values here once more.
    object.change("metadata") { (metadata: inout Value?) -> Void in
      metadata?.change("annotations") { (annotations: inout Value?) -> Void in
        annotations?.remove("kubectl.kubernetes.io/last-applied-configuration")
        annotations?.remove("kapp.k14s.io/original")
      }
    }
    for part in ["data", "stringData"] {
      object.change(part) { data in
        guard case .mapping(var fields) = data?.content else { return }
        for index in fields.indices {
          fields[index].value.overwrite(text: Self.hiddenSecret, at: fields[index].keyPlace)
        }
        data?.content = .mapping(fields)
      }
    }
    return object
  }
}

extension BuiltObject {
  init(_ resource: Resource) {
    let identity = resource.identity
    apiVersion = identity.type.apiVersion
    kind = identity.type.kind
    name = identity.name
    namespace = identity.namespace
    place = resource.object["metadata"]?["name"]?.place ?? resource.object.place
  }
}
