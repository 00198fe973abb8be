public import Kubernetes
import Synchronization
import Text
public import YAML

/// A volume that is made of ConfigMaps or Secrets.
public struct SettingsVolume: Sendable {
  /// One ConfigMap or Secret of the volume.
  public struct Source: Sendable {
    public let kind: String
    public let name: String
    /// The selected keys with their paths; empty if all keys are mounted.
    public let items: [Node]
    let files: [String]?
  }

  /// `ConfigMap web`, or `volume config` if it has several sources.
  public let title: String
  public let sources: [Source]
  public let defaultMode: Node?
  /// Whether a file has a mode of its own.
  public let hasOwnModes: Bool
  /// The paths in it; nil if they are not all known.
  public let files: [String]?
  fileprivate let hasOneSource: Bool

  /// Where the file at a path in the volume comes from; nil if that is not known.
  public func source(of path: String) -> Source? {
    hasOneSource ? sources.first : sources.last { $0.files?.contains(path) == true }
  }
}

extension Workload {
  /// Whether Reloader or Wave may restart its pods when a ConfigMap or Secret changes. Reloader takes its
  /// annotations from the workload, or else from the pod template, and names in them are patterns.
  public func isReloaded(after kind: String, _ name: String) -> Bool {
    let prefix = kind.lowercased() + ".reloader.stakater.com/"
    let switches = [
      "reloader.stakater.com/auto", "reloader.stakater.com/search", prefix + "auto",
      "wave.pusher.com/update-on-config-change",
    ]
    return [object.annotations, template.annotations].contains { notes in
      switches.contains { notes[$0] == "true" }
        || (notes[prefix + "reload"] ?? "").pieces(atAnyOf: ", ").contains {
          $0 == name[...] || $0.holds("*")
        }
    }
  }
}

extension Cluster {
  /// What a volumeMount mounts; nil for volumes of other kinds.
  public func settingsVolume(of mount: Node, in workload: Workload) -> SettingsVolume? {
    let wanted = mount["name"]?.text
    let volume = workload.template.volume(named: wanted)
    guard let volume else { return nil }
    let projected = volume["projected"].given
    let all = projected == nil ? [volume] : projected["sources"].items
    let sources = all.compactMap { source($0, for: workload.object) }
    guard let first = sources.first else { return nil }
    let files = sources.compactMap(\.files)
    return SettingsVolume(
      title: all.count == 1 ? "\(first.kind) \(first.name)" : "volume \(wanted ?? "")",
      sources: sources,
      defaultMode: (projected ?? volume["secret"].given ?? volume["configMap"])["defaultMode"]
        .given,
      hasOwnModes: all.flatMap(\.entries).flatMap { $0.value["items"].items }.contains {
        $0["mode"].given != nil
      },
      files: files.count == all.count ? files.flatMap(\.self) : nil, hasOneSource: all.count == 1)
  }

  private func source(_ volume: Node, for user: Object) -> SettingsVolume.Source? {
    let kind = volume["secret"].given == nil ? "ConfigMap" : "Secret"
    guard let source = volume["secret"].given ?? volume["configMap"].given,
      let name = (source["secretName"] ?? source["name"])?.text
    else { return nil }
    let items = Array(source["items"].items)
    let paths = items.compactMap { $0["path"]?.text }
    var files = paths.isEmpty ? keys(of: kind, name, for: user) : paths
    if files == nil, kind == "Secret", candidates(kind, name, from: user).isEmpty {
      // No Secret has an empty key.
      files = writtenSecret(name, lacking: "", for: user).flatMap { $0.isCertain ? $0.keys : nil }
    }
    let isKnown =
      source["optional"]?.bool != true && files?.contains(where: hasPlaceholder) == false
    return .init(kind: kind, name: name, items: items, files: isKnown ? files : nil)
  }

  /// The keys of the ConfigMap or Secret that an object uses; nil if it may have others in the cluster.
  public func keys(of kind: String, _ name: String, for user: Object) -> [String]? {
    let found = candidates(kind, name, from: user)
    guard found.count == 1, let object = found.first, object.name == name,
      object.node["type"]?.text != "kubernetes.io/service-account-token",
      maker(of: kind, name, for: user, in: nil, where: { $0 !== user && $0 !== object }) == nil,
      // Secrets in a repository are often examples, or get more keys later.
      isWhole
        || kind == "ConfigMap"
          && (object.file === user.file || object.folder == user.folder && !mayBeJoined(user))
    else { return nil }
    let keys = ["data", "binaryData", "stringData"].flatMap { object.node[$0].entries }.map(\.key)
    return keys.isEmpty || keys.contains(where: hasPlaceholder) ? nil : keys
  }

  /// The Secret, SealedSecret or ExternalSecret beside an object, if it lacks the key and nothing in
  /// the input adds to it. One in clear may be a placeholder, so it must have nearly that key, or several
  /// with real values.
  public func writtenSecret(_ name: String, lacking key: String, for user: Object)
    -> (object: Object, keys: [String], isCertain: Bool)?
  {
    let found = candidates("Secret", name, from: user)
    if found.isEmpty,
      let (object, keys) = fetchedKeys(of: name, for: user) ?? issuedKeys(of: name, for: user)
    {
      return keys.contains(key) ? nil : (object, keys, true)
    }
    if found.isEmpty, let database = database(makingSecret: name, for: user) {
      return Self.keysOfDatabases.contains(key) ? nil : (database, Self.keysOfDatabases, true)
    }
    let sealed = maker(of: "Secret", name, for: user, in: nil) { $0.kind == "SealedSecret" }
    guard found.count < 2, let object = found.first ?? sealed,
      object.file === user.file || object.folder == user.folder, !hasPlaceholder(object.name),
      // Argo CD adds keys to its own Secret.
      object.namespace == user.namespace || object.namespace == nil, name != "argocd-secret",
      object.node["type"]?.text != "kubernetes.io/service-account-token"
    else { return nil }
    let template = object.spec["template"]
    let parts: [Node?] = [
      object.node["data"], object.node["stringData"], object.spec["encryptedData"],
      template["data"],
    ]
    if parts.contains(where: { $0[key] != nil }) { return nil }
    let keys: [String] = parts.flatMap { $0.entries }.map(\.key)
    if keys.isEmpty || keys.contains(where: hasPlaceholder) { return nil }
    // Annotations ask controllers to generate, copy or merge keys.
    let notes = object.annotations.pairs + Labels(template["metadata"]["annotations"]).pairs
    guard notes.allSatisfy({ $0.key.hasSuffix("-wide") || $0.key.hasSuffix("/sync-wave") }),
      objects("Secret", named: name).allSatisfy({
        $0.annotations["kustomize.toolkit.fluxcd.io/ssa"] == nil
      }),
      maker(of: "Secret", name, for: user, in: nil, where: { $0 !== object }) == nil,
      !inputs.deployment.replacedSecrets.contains(where: { name.hasPrefix($0.name) })
    else { return nil }
    let isEncrypted = Encryption.tool(of: object.node) != nil
    let isFilledIn =
      keys.count > 1
      && !parts.flatMap(\.entries).contains {
        ($0.value.text ?? "").isEmpty || LiteralCredential.wasReference($0.value.text ?? "")
          || inputs.secrets.asksForChange($0.value)
      }
    guard isEncrypted || isFilledIn || keys.contains(where: { Likeness.isSlip($0, key) }) else {
      return nil
    }
    return (object, keys, isEncrypted)
  }

  /// cloudnative-pg, `CreateSecret` in `pkg/specs/secrets.go`
  private static let keysOfDatabases = [
    "uri", "dbname", "username", "user", "password", "host", "port", "pgpass", "jdbc-uri",
    "fqdn-uri", "fqdn-jdbc-uri",
  ]

  /// The Cluster of CloudNativePG that alone writes the Secret `NAME-app`.
  private func database(makingSecret name: String, for user: Object) -> Object? {
    guard name.hasSuffix("-app"),
      case let all = candidates("Cluster", String(name.dropLast(4)), from: user),
      all.count == 1, let database = all.first, database.group == "postgresql.cnpg.io",
      database.name + "-app" == name,
      // A generator may make it from a file that is kept out of Git.
      !inputs.deployment.missing.contains(where: { $0.kind == .uncommitted }),
      database.spec["bootstrap"].entries.allSatisfy({ $0.value["secret"] == nil }),
      maker(of: "Secret", name, for: user, in: nil, where: { $0.group != database.group }) == nil
    else { return nil }
    return database
  }

  /// The keys that a Certificate of cert-manager or a SecretProviderClass writes, if nothing else writes
  /// the Secret. Key stores and further formats add keys (cert-manager.io, "Certificate resource").
  private func issuedKeys(of name: String, for user: Object) -> (Object, [String])? {
    let kinds = ["Certificate", "SecretProviderClass"]
    guard
      let object = maker(
        of: "Secret", name, for: user, in: nil, where: { kinds.contains($0.kind) }),
      isAppliedTogether(object, user),
      maker(
        of: "Secret", name, for: user, in: nil,
        where: { $0 !== object && MadeSettings.secrets(of: $0).contains(name) }) == nil
    else { return nil }
    let spec = object.spec
    if object.group == "cert-manager.io" {
      let isPlain =
        spec["keystores"] == nil && spec["additionalOutputFormats"] == nil
        // These may ask another controller to add keys.
        && spec["secretTemplate"]["annotations"].entries.isEmpty
      return isPlain && spec["secretName"]?.text == name
        ? (object, ["tls.crt", "tls.key", "ca.crt"]) : nil
    }
    let keys = spec["secretObjects"].items.filter { $0["secretName"]?.text == name }
      .flatMap { $0["data"].items }.compactMap { $0["key"]?.text }
    return keys.isEmpty || keys.contains(where: hasPlaceholder) ? nil : (object, keys)
  }

  /// The keys that the one ExternalSecret for the name writes; nil if it may write others. A template
  /// replaces the fetched keys unless it merges them (external-secrets, `ApplyTemplate`).
  func fetchedKeys(of name: String, for user: Object) -> (Object, [String])? {
    guard
      let secret = maker(
        of: "Secret", name, for: user, in: nil, where: { $0.kind == "ExternalSecret" }),
      secret.group == "external-secrets.io", MadeSettings.secrets(of: secret) == [name],
      isAppliedTogether(secret, user),
      maker(
        of: "Secret", name, for: user, in: nil,
        where: {
          $0 !== secret && MadeSettings.secrets(of: $0).contains(name)
        }) == nil
    else { return nil }
    let (target, template) = (secret.spec["target"], secret.spec["target"]["template"])
    guard target["creationPolicy"].given?.text ?? "Owner" == "Owner",
      template["templateFrom"].given == nil
    else { return nil }
    var keys: [String] = template["data"].entries.map(\.key)
    if keys.isEmpty || template["mergePolicy"]?.text == "Merge" {
      guard secret.spec["dataFrom"].items.isEmpty else { return nil }
      keys += secret.spec["data"].items.compactMap { $0["secretKey"]?.text }
    }
    return keys.isEmpty || keys.contains(where: hasPlaceholder) ? nil : (secret, keys)
  }
}

extension Cluster {
  /// The ConfigMaps in the input that are volumes of a workload.
  public func mountedConfigMaps(of workload: Workload) -> [Object] {
    workload.template.mountedConfigMaps.compactMap {
      referenced("ConfigMap", $0, from: workload.object)
    }
  }

  /// The values of `mountedConfigMaps`, without comments.
  public func mountedTexts(of workload: Workload) -> [String] {
    mountedConfigMaps(of: workload).flatMap { map in
      if let known = cache.texts.withLock({ $0[ObjectIdentifier(map)] }) { return known }
      let texts = map.node["data"].entries.compactMap {
        $0.key.hasSuffix(".json") ? $0.value.text : $0.value.text?.withoutComments
      }
      cache.texts.withLock { $0[ObjectIdentifier(map)] = texts }
      return texts
    }
  }

  /// The files from ConfigMaps that a container mounts and names in its command, without comments.
  public func scripts(of container: Container, in workload: Workload) -> [String] {
    var named: Set<String> = []
    for argument in container.arguments {
      for word in (argument.text ?? "").pieces(atAnyOf: " \t\n;&|<'\"/") {
        named.insert(String(word))
      }
    }
    return mountedEntries(of: container, in: workload).compactMap {
      named.contains(String($0.path.lastPiece("/"))) ? $0.value.text?.withoutComments : nil
    }
  }

  /// The values of ConfigMaps that a container mounts, with their paths in the container.
  public func mountedEntries(of container: Container, in workload: Workload)
    -> [(path: String, value: Node)]
  {
    var found: [(path: String, value: Node)] = []
    for mount in container.volumeMounts {
      let only: String? = mount["subPath"].given?.text
      for source in settingsVolume(of: mount, in: workload)?.sources ?? []
      where source.kind == "ConfigMap" {
        guard let map = referenced("ConfigMap", source.name, from: workload.object) else {
          continue
        }
        var paths: [String: String] = [:]
        for item in source.items { paths[item["key"]?.text ?? ""] = item["path"]?.text }
        for entry in map.node["data"].entries {
          guard let file = paths.isEmpty ? entry.key : paths[entry.key], only ?? file == file
          else { continue }
          let target = mount["mountPath"]?.text ?? ""
          found.append((only == nil ? "\(target)/\(file)".plainPath : target, entry.value))
        }
      }
    }
    return found
  }
}
