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
    if isOpen || places.contains(where: { EnvironmentRank($0) > .unknown }) { values.append(nil) }
  }

  /// https://registry.terraform.io/providers/hashicorp/helm/latest/docs/resources/release
  ///
  /// In a module that `isDoubtful`, only a file of values makes it worth judging.
  init?(_ block: TerraformBlock, isDoubtful: Bool, values read: (Substring) -> Node?) {
    guard block.isRelease, let chart = block.values["chart"] else { return nil }
    func literal(_ name: Substring) -> Substring? {
      guard let value = block.values[name] else { return nil }
      let start = block.file.bytes.dropFirst(max(0, value.location.offset - 1))
      return start.first == UInt8(ascii: "\"") && start.dropFirst().first != UInt8(ascii: "$")
        ? value.text : nil
    }
    self.init(
      reference: chart.text, place: (block.values["version"] ?? chart).location,
      name: literal("name"), namespace: literal("namespace"), repository: literal("repository"),
      version: literal("version"))
    if block.isConditional { return }
    let code = String(decoding: block.code, as: UTF8.self).replacing(" ", with: "")
    let list = code.pieces(around: "\nvalues=").dropFirst().first ?? "[]"
    values = Self.items(ofList: list).prefix(32).map { item in
      let call = item.drop { "\"${".contains($0) }
      guard call.hasPrefix("file(\"") || call.hasPrefix("templatefile(\"") else { return nil }
      return call.pieces("\"").dropFirst().first.flatMap(read)
    }
    if values.isEmpty, source != nil, !isDoubtful, Self.runsAsWritten(block, code) {
      values = [node("{}")]
    }
    for rest in code.pieces(around: "\nset").dropFirst() {
      let names = rest.pieces(atAnyOf: "\n,{}").filter { $0.hasPrefix("name=") }.map {
        $0.dropFirst(5)
      }
      // Braces in a value hide where its block ends.
      let pairs = rest.pieces("{").compactMap(Self.setting)
      settings += pairs.count == names.count ? pairs : names.map { $0.dropFirst().dropLast() }
      let start = rest.drop { $0.isLetter || $0 == "_" }
      let isLiteral =
        (start.hasPrefix("{") || start.hasPrefix("=[")) && names.allSatisfy { $0.hasPrefix("\"") }
        && !["\"name\"", "name:"].contains(where: rest.holds)
        && (start.hasPrefix("{")
          || Self.items(ofList: start.dropFirst()).allSatisfy { $0.hasPrefix("{") })
      if names.isEmpty || !isLiteral { values.append(nil) }
    }
    if code.holds("\ndynamic\"set") { values.append(nil) }
  }

  /// Whether nothing but the chart's defaults and `set` decide, in a namespace that may be for production.
  private static func runsAsWritten(_ block: TerraformBlock, _ code: String) -> Bool {
    let namespace = code.pieces("\n").first { $0.hasPrefix("namespace=kubernetes_") } ?? ""
    return EnvironmentRank(String(namespace)) <= .unknown
      && block.ignored.isDisjoint(with: ["all", "version", "values", "set"])
      && !code.holds("postrender") && block.values["reuse_values"] == nil
  }

  /// `a.b=2` for the attributes `name="a.b"` and `value="2"`.
  private static func setting(in block: Substring) -> Substring? {
    let attributes = block.prefix { $0 != "}" }.pieces(atAnyOf: "\n,")
    guard let name = attributes.first(where: { $0.hasPrefix("name=") }) else { return nil }
    let key = name.dropFirst("name=".count).filter { $0 != "\"" }
    let value = attributes.first { $0.hasPrefix("value=") }?.dropFirst("value=".count) ?? ""
    // Without quotes, `var.tag` is a reference.
    let isLiteral = value.hasPrefix("\"") || !value.holds(".")
    return isLiteral ? "\(key)=\(value.filter { $0 != "\"" })" : "\(key)"
  }

  /// The items of a list in HCL without spaces; one empty item for another expression.
  private static func items(ofList list: Substring) -> [Substring] {
    guard list.hasPrefix("[") else { return [""] }
    var items = [""]
    var depth = 0
    for sign in list.dropFirst() where !sign.isWhitespace {
      depth += "([{".contains(sign) ? 1 : ")]}".contains(sign) ? -1 : 0
      if depth < 0 { break }
      if depth == 0, sign == "," { items.append("") } else { items[items.count - 1].append(sign) }
    }
    return items.filter { !$0.isEmpty }.map { $0[...] }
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
