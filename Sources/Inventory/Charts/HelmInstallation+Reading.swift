import Kubernetes
import Text
import YAML

extension HelmInstallation {
  /// A line without its quotes and its comment, joined with those that backslashes continue it in.
  struct Line {
    let words: [Substring]
    let place: Location
  }

  static func lines(of file: SourceFile) -> [Line] {
    var lines: [Line] = []
    var words: [Substring] = []
    var start: Int?
    for bytes in file.bytes.split(separator: UInt8(ascii: "\n")) {
      // `${{ vars.NAME }}` of GitHub is one word.
      let text = String(decoding: bytes, as: UTF8.self).replacing("{{ ", with: "{{")
        .replacing(" }}", with: "}}")
      words += text.pieces(atAnyOf: " \t\r;`").prefix { $0.first != "#" }
        .map { $0.filter { $0 != "\"" && $0 != "'" }[...] }
      start = start ?? bytes.firstIndex { $0 > 0x20 }
      if words.last == "\\" {
        words.removeLast()
      } else {
        lines.append(Line(words: words, place: file.location(at: start ?? bytes.startIndex)))
        (words, start) = ([], nil)
      }
    }
    return lines
  }

  /// `helm -n shop upgrade --install cache bitnami/redis -f conf/values.yaml`; `repositories` has
  /// the URL for each name. https://helm.sh/docs/helm/helm_upgrade/
  init?(command line: Line, repositories: [Substring: Substring], values read: (Substring) -> Node?)
  {
    let words: [Substring] = line.words.drop { $0 != "helm" }
      .prefix { !["&&", "||", "|", ">"].contains($0) }
      .flatMap { word -> [Substring] in
        guard word.hasPrefix("--"), let sign = word.firstIndex(of: "=") else { return [word] }
        return [word[..<sign], word[sign...].dropFirst()]
      }
    if ["echo", "plugin", "diff", "--dry-run"].contains(where: line.words.contains) { return nil }
    let pairs = Array(zip([""] + words, words))
    func given(_ flags: Substring...) -> [Substring] {
      pairs.filter { flags.contains($0.0) }.map(\.1)
    }
    let arguments: [Substring] = pairs.drop { $0.1 != "install" && $0.1 != "upgrade" }.dropFirst()
      .filter { !$1.hasPrefix("-") && !Self.flagsWithValues.contains($0) && !$0.hasPrefix("--set") }
      .map(\.1)
    let url = given("--repo").last
    let index: Int? =
      arguments.firstIndex { word in
        let parts = word.pieces("/")
        return word.hasPrefix("oci://")
          || parts.count == 2 && !word.holds(".") && !word.holds("$")
      } ?? (url != nil && arguments.count == 2 ? 1 : nil)
    guard let index else { return nil }
    self.init(reference: arguments[index], place: line.place)
    name = given("--name").last ?? (index == 1 ? arguments.first : nil)
    namespace = given("-n", "--namespace").last
    repository = url ?? repositories[reference.prefix { $0 != "/" }]
    version = given("--version").last
    if words.contains(where: { $0.hasSuffix("-values") && $0.holds("reuse") }) { values = [nil] }
    values += given("-f", "--values").flatMap { $0.pieces(",") }.prefix(32).map(read)
    settings = pairs.filter { $0.0.hasPrefix("--set") }.flatMap { $1.pieces(",") }
    // A variable may hold further flags.
    if arguments[index...].contains(where: { $0.hasPrefix("$") }) || index > 1 {
      values.append(nil)
    }
  }

  private static let flagsWithValues: Set<Substring> = [
    "-f", "--values", "-n", "--namespace", "--name", "--version", "--repo", "--timeout",
    "--kube-context", "--kubeconfig", "--history-max", "--description", "--post-renderer",
  ]

  /// The resources `helm_release` of a file in the layout of `terraform fmt`.
  /// https://registry.terraform.io/providers/hashicorp/helm/latest/docs/resources/release
  static func ofTerraform(_ file: SourceFile, values read: (Substring) -> Node?) -> [Self] {
    let all = lines(of: file)
    let heads = all.indices.filter {
      ["resource", "module", "data", "locals"].contains(all[$0].words.first)
    }
    let blocks = TerraformBlock.all(in: file).filter {
      $0.labels.dropFirst().first == "helm_release"
    }
    return blocks.prefix(256).compactMap { block in
      guard let chart = block.values["chart"],
        let head = heads.last(where: { all[$0].place.offset <= chart.location.offset })
      else { return nil }
      func literal(_ name: Substring) -> Substring? {
        guard let value = block.values[name],
          file.bytes.prefix(value.location.offset).last == UInt8(ascii: "\""),
          file.bytes.dropFirst(value.location.offset).first != UInt8(ascii: "$")
        else { return nil }
        return value.text
      }
      var found = Self(
        reference: chart.text, place: block.values["version"]?.location ?? chart.location,
        name: literal("name"), namespace: literal("namespace"), repository: literal("repository"),
        version: literal("version"))
      // It may be switched off.
      if block.values["count"] != nil || block.values["for_each"] != nil { return found }
      var isInValues = false
      for line in all[head..<(heads.first { $0 > head } ?? all.endIndex)] {
        let words = line.words.flatMap { $0.pieces(atAnyOf: "()[],=") }
        isInValues = isInValues || words.first == "values"
        if words.count == 2, words[0] == "name", words[1] != found.name, !words[1].hasPrefix("var.")
        {
          found.settings.append(words[1])
        }
        for (function, path) in zip(words, words.dropFirst())
        where isInValues && (function == "file" || function == "templatefile") {
          found.values.append(read(path))
        }
        if isInValues, words.contains(where: { $0 == "yamlencode" || $0.hasPrefix("<<") }) {
          found.values.append(nil)
        }
      }
      return found
    }
  }

  /// The releases of a helmfile that are always installed.
  /// https://helmfile.readthedocs.io/en/latest/#configuration
  static func ofHelmfile(_ file: SourceFile, values read: (Substring) -> Node?) -> [Self] {
    let stream = Redaction.cleanedValues(file)
    guard stream.errors.isEmpty else { return [] }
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
      let isChanged = ["secrets", "inherit", "valuesTemplate", "strategicMergePatches"].contains {
        item[$0].given != nil
      }
      return Self(
        reference: text[...], place: (item["version"] ?? chart).location, name: word(item["name"]),
        namespace: word(item["namespace"]), repository: word(source["url"]),
        version: word(item["version"]), values: values + (isChanged ? [nil] : []),
        settings: item["set"].items.compactMap { word($0["name"]) })
    }
  }
}
