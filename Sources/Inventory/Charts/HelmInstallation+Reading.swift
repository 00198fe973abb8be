import Kubernetes
import Text
import YAML

extension HelmInstallation {
  /// `helm -n shop upgrade --install cache bitnami/redis -f conf/values.yaml`; `repositories` has the URL
  /// for each name.
  init?(
    _ command: HelmCommand, repositories: [Substring: Substring], values read: (Substring) -> Node?
  ) {
    let (all, flags) = command.parsed
    func given(_ names: Substring...) -> [Substring] {
      flags.filter { names.contains($0.name) }.map(\.value)
    }
    // The plugin `secrets` adds encrypted values.
    let words = all.drop { $0 == "secrets" }
    guard words.first == "install" || words.first == "upgrade", given("--dry-run").isEmpty else {
      return nil
    }
    let arguments = Array(words.dropFirst())
    let url = given("--repo").last
    let index: Int? =
      arguments.lastIndex { word in
        word.hasPrefix("oci://")
          || word.pieces("/").count == 2 && !word.holds(".") && !word.holds("$")
      } ?? (url != nil && arguments.count == 2 ? 1 : nil)
    guard let index else { return nil }
    self.init(reference: arguments[index], place: command.place)
    name = given("--name").last ?? (index == 1 ? arguments.first : nil)
    namespace = given("-n", "--namespace").last
    repository = url ?? repositories[reference.prefix { $0 != "/" }]
    version = given("--version").last
    if !given("--reuse-values", "--reset-then-reuse-values", "--post-renderer").isEmpty {
      values = [nil]
    }
    values += given("-f", "--values").flatMap { $0.pieces(",") }.prefix(32).map(read)
    settings = flags.filter { $0.name.hasPrefix("--set") }.flatMap { $0.value.pieces(",") }
    // A variable may hold further flags.
    let isOpen =
      index > 1 || words.count < all.count
      || arguments.dropFirst(index + 1).contains { $0.holds("$") }
      || flags.contains { $0.value.hasPrefix("$") && !HelmCommand.takesValue($0.name) }
    let places = given("--kube-context").map(String.init) + command.sections
    if isOpen || places.contains(where: { EnvironmentRank($0) > .unknown }) {
      values.append(nil)
    } else if values.count == 1, let file = given("-f", "--values").last {
      hasValuesByVariable =
        file.lastPiece("/").holds("$") && EnvironmentRank(String(file)) <= .unknown
    }
  }

  /// The releases of a helmfile that are always installed.
  /// https://helmfile.readthedocs.io/en/latest/#configuration
  static func ofHelmfile(_ file: SourceFile, values read: (Substring) -> Node?) -> [Self] {
    let stream = Redaction.cleanedValues(file)
    guard stream.errors.isEmpty else { return [] }
    let changes = [
      "secrets", "inherit", "valuesTemplate", "setTemplate", "strategicMergePatches", "jsonPatches",
    ]
    let repositories = stream.documents.flatMap { $0["repositories"].items }
    return stream.documents.flatMap { $0["releases"].items }.compactMap { item in
      guard let chart = item["chart"], let text = chart.text, item["condition"] == nil,
        item["installedTemplate"] == nil, item["installed"].map({ $0.bool == true }) ?? true,
        case let source = repositories.first(where: { text.hasPrefix("\($0["name"]?.text ?? "")/") }
        ),
        source != nil || text.hasPrefix("oci://")
      else { return nil }
      func word(_ node: Node?) -> Substring? { node?.text.map { $0[...] } }
      let values: [Node?] = item["values"].items.prefix(32).map {
        $0.isMapping ? $0 : word($0).flatMap(read)
      }
      let isChanged = changes.contains { item[$0].given != nil }
      return Self(
        reference: text[...], place: (item["version"] ?? chart).location, name: word(item["name"]),
        namespace: word(item["namespace"]), repository: word(source["url"]),
        version: word(item["version"]), values: values + (isChanged ? [nil] : []),
        settings: (item["set"].items + item["setString"].items).compactMap { word($0["name"]) })
    }
  }
}
