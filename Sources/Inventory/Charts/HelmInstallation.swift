import Kubernetes
import Text
import YAML

extension ChartRelease {
  /// Whether it stands for a `HelmInstallation`.
  var isOfScript: Bool { object.group == "cli.helm.sh" }

  /// Whether `--set` gives it a value that may be a credential. Such values are not kept.
  public var hasUnreadCredential: Bool {
    isOfScript
      && activeParts.flatMap(\.entries).contains { key, value in
        value.text == "${value}"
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

  /// nil unless the input has the values that win over the others, and it may be for production.
  var release: ChartRelease? {
    let known: [Node] = values.reversed().prefix { $0 != nil }.reversed().compactMap(\.self)
    guard let chart, let last = known.last, last.isMapping,
      EnvironmentRank(String(namespace ?? "")) <= .unknown,
      let object = ChartRelease.standIn(
        "Release", of: "cli.helm.sh/v3", named: Self.literal(name) ?? chart,
        in: Self.literal(namespace), at: last.entries.first?.keyLocation ?? last.location)
    else { return nil }
    let changes: [Node?] = settings.prefix(64).map(document)
    let isPartial = known.count < values.count
    return ChartRelease(
      object: object, chart: chart,
      repository: Self.literal(source),
      version: Self.literal(version).flatMap { node("\"\($0)\"") }, choosesVersion: false,
      documents: known + changes.compactMap(\.self),
      hasOtherValues: isPartial || changes.count < settings.count || changes.contains { $0 == nil }
        || settings.contains(where: Self.isUnknownSwitch),
      hasUnknownValues: isPartial
        || ChartRelease.mayDecide(
          settings.filter { Self.partOfImage(in: $0) == nil }.map {
            String($0.prefix { $0 != "=" })
          }),
      location: object.location)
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
    // A backslash, which HCL doubles, makes a dot a part of its key.
    let keys: [String] = path.replacing("\\\\", with: "\\").replacing("\\.", with: "\n").pieces(".")
      .map { String($0).replacing("\n", with: ".") }
    guard keys.joined().isPlainWord, keys.count <= 16 else { return nil }
    let value = setting.dropFirst(path.count + 1).lowercased()
    let isShown = value == "true" || value == "false" || value.count < 3 && Int(value) != nil
    let text = Self.partOfImage(in: setting) ?? "${value}"
    return node(
      keys.reversed().reduce(isShown ? value : "\"\(text)\"") { "{\"\($1)\": \($0)}" })
  }

  func node(_ text: String) -> Node? {
    Stream(reading: SourceFile(path: place.file.path, bytes: Array(text.utf8), enclosing: place))
      .documents.first
  }
}
