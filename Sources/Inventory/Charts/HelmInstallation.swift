import Flags
import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// Whether it stands for a `HelmInstallation`.
  public var isOfScript: Bool { object.group == "cli.helm.sh" }

  /// Whether `--set` gives it a value that may be a credential. Such values are not kept.
  public var hasUnreadCredential: Bool {
    isOfScript
      && activeParts.flatMap(\.entries).contains { key, value in
        value.text == HelmInstallation.unread
          && !["tag", "type", "enabled"].contains(key)
      }
  }
}

/// A chart of another repository that a command, Terraform or a helmfile installs.
struct HelmInstallation {
  /// As it is written: `bitnami/redis`, `redis` or `oci://registry.example/redis`.
  let reference: Substring
  let place: Location
  var name: Substring?
  var namespace: Substring?
  var repository: Substring?
  var version: Substring?
  /// The documents of values, of which later ones win; nil for each that is not in the input.
  var values: [Node?] = []
  /// What `--set` gives, which wins over these: `a.b=c`.
  var settings: [Substring] = []
  /// Whether a variable chooses the file of values, as in `-f $ENV.yaml`.
  var hasValuesByVariable = false
  var terraform: OfTerraform?

  /// Stands for a value that is written, but not kept.
  static let unread = "${value}"

  /// What only a `helm_release` has.
  struct OfTerraform {
    /// `helm_release.db`
    let address: String
    /// Where the version is written, which may be in another file.
    let placeOfVersion: Location?
    let takesNewestVersion: Bool
    /// The path of the `Chart.yaml` of a chart in the input.
    var definition: String?
    /// A document for each `set`; they win over the values.
    var assignments: [Node] = []
    /// The paths of those whose values are not known.
    var unknownKeys: [Substring] = []
  }

  /// The name of the chart; nil for a folder, a variable, or a chart of definitions, which runs nothing.
  var chart: String? {
    let chart = reference.lastPiece("/").prefix { $0 != ":" }
    let isName = !chart.isEmpty && chart.allSatisfy { $0.isLowercase || $0.isNumber || $0 == "-" }
    return isName && !chart.holds("crd") && !["$", ".", "/"].contains(where: reference.hasPrefix)
      ? String(chart) : nil
  }

  /// The URL of the repository or registry, if the input tells it.
  var source: Substring? { reference.hasPrefix("oci://") ? reference : repository }

  /// What the commands for one release have in common.
  var identity: String { "\(chart ?? "") \(name ?? "")" }

  /// What is certain beside the other commands for the release; nil if one of them adds a file to the
  /// same values. Those that begin with another file are for another cluster.
  func reconciled(with others: ArraySlice<HelmInstallation>) -> HelmInstallation? {
    func first(_ one: HelmInstallation) -> Location? {
      one.values.compactMap { $0?.location }.first
    }
    var own = self
    for other in others where first(other) == nil || first(other) == first(self) {
      if let namespace, namespace != other.namespace ?? namespace { continue }
      if first(other) != nil, other.values.count > values.count { return nil }
      if other.version != version { own.version = nil }
      // What only one of them sets is not known.
      own.settings += other.settings.filter { !settings.contains($0) }.map {
        $0.prefix { $0 != "=" }
      }
      own.settings += settings.filter { !other.settings.contains($0) }.map {
        $0.prefix { $0 != "=" }
      }
      if first(other) == nil, !other.values.isEmpty { own.values.insert(nil, at: 0) }
    }
    return own
  }

  /// nil unless it may be for production, and the input has the values that win over the others.
  /// Of a command without known files of values, only an exact version is judged.
  var release: ChartRelease? {
    let known: [Node] = values.reversed().prefix { $0 != nil }.reversed().compactMap(\.self)
    let last: Node? = known.last.flatMap { $0.isMapping ? $0 : nil }
    let isPinned = Self.literal(version).flatMap(KnownChart.exact) != nil
    guard let chart,
      last != nil || isPinned && (values.isEmpty || hasValuesByVariable) && terraform == nil,
      EnvironmentRank(String(namespace ?? "")) <= .unknown,
      let object = ChartRelease.standIn(
        "Release", of: "cli.helm.sh/v3", named: Self.literal(name) ?? chart,
        in: Self.literal(namespace), at: last.entries.first?.keyLocation ?? last?.location ?? place)
    else { return nil }
    let changes: [Node?] = settings.prefix(64).map(document)
    let isPartial = known.count < values.count
    let open: [Substring] = settings + (terraform?.unknownKeys ?? [])
    var release = ChartRelease(
      object: object, chart: chart,
      repository: Self.literal(source),
      version: Self.literal(version).flatMap { node("\"\($0)\"", at: terraform?.placeOfVersion) },
      choosesVersion: terraform?.takesNewestVersion == true,
      documents: known + changes.compactMap(\.self) + (terraform?.assignments ?? []),
      hasOtherValues: isPartial || last == nil || changes.count < settings.count
        || changes.contains { $0 == nil }
        || open.contains(where: Self.isUnknownSwitch),
      hasUnknownValues: isPartial
        || ChartRelease.mayDecide(
          open.filter { Self.partOfImage(in: $0) == nil }.map {
            String($0.prefix { $0 != "=" })
          }),
      location: object.location)
    if terraform != nil { release.placeInTerraform = place }
    return release
  }

  /// Whether a variable turns a part of the chart on or off.
  private static func isUnknownSwitch(_ setting: Substring) -> Bool {
    let halves = setting.lowercased().pieces("=")
    return ["enabled", "disable"].contains(where: (halves.first ?? "").hasSuffix)
      && !["true", "false"].contains(halves.last)
  }

  /// `v1.2.3` of `web.image.tag=v1.2.3`, and the same for the image's name; nil for other settings.
  private static func partOfImage(in setting: Substring) -> String? {
    let halves = setting.pieces("=")
    let keys = (halves.first ?? "").pieces(".")
    guard halves.count == 2, !setting.holds("@"), !setting.holds("["),
      keys.dropLast().last == "image",
      ["registry", "repository", "image", "tag"].contains(keys.last)
    else { return nil }
    return literal(halves.last)
  }

  private static func literal(_ word: Substring?) -> String? {
    word.map(String.init).flatMap { $0.isPlainWord ? $0 : nil }
  }

  /// `{a: {b: true}}` for `a.b=true`. Other values than switches, counts and images may be secrets, and
  /// become placeholders.
  private func document(for setting: Substring) -> Node? {
    let path = setting.prefix { $0 != "=" && $0 != "[" }
    guard let keys = Self.keys(of: path) else { return nil }
    let value = setting.dropFirst(path.count + 1).lowercased()
    let isShown = value == "true" || value == "false" || value.count < 3 && Int(value) != nil
    let text = Self.partOfImage(in: setting) ?? Self.unread
    return node(
      keys.reversed().reduce(isShown ? value : "\"\(text)\"") { "{\"\($1)\": \($0)}" })
  }

  /// The keys of `a.b\.c[0]`, up to the first index. A backslash, which a shell may double, makes a dot a
  /// part of its key.
  static func keys(of path: Substring) -> [String]? {
    let keys: [String] = path.prefix { $0 != "[" }.replacing("\\\\", with: "\\")
      .replacing("\\.", with: "\n").pieces(".").map { String($0).replacing("\n", with: ".") }
    return keys.joined().isPlainWord && keys.count <= 16 ? keys : nil
  }

  func node(_ text: String, at own: Location? = nil) -> Node? {
    let place = own ?? place
    return Stream(
      reading: SourceFile(path: place.file.path, bytes: Array(text.utf8), enclosing: place)
    )
    .documents.first
  }
}
