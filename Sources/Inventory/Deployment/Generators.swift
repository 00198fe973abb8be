import Text
import YAML

/// The parameters that an Argo CD `ApplicationSet` fills into its template.
///
/// https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/
enum Generators {
  /// One set of parameters for each Application; what only the cluster knows is missing in it.
  private typealias Parameters = [String: String]

  /// More Applications than this are not told apart.
  private static let most = 1000

  /// The paths that a path of the template stands for. `*` is in the place of what is not known.
  static func paths(of template: String, _ generators: [Node]) -> [String] {
    var paths: [String] = []
    for parameters in generators.flatMap(parameters(_:)) {
      let path = filled(template, parameters)
      // A path of which nothing is known would be every folder.
      let isKnown = path.contains { $0 != "*" && $0 != "/" } || !template.hasPrefix("{{")
      let result = isKnown || parameters["path"] != nil ? path : template
      if !paths.contains(result) { paths.append(result) }
    }
    return paths
  }

  /// The cluster that each path goes to, for the paths that go to one whose name is known.
  static func destinations(of template: String, to cluster: String, _ generators: [Node])
    -> [String: String]
  {
    var names: [String: Set<String>] = [:]
    for parameters in generators.flatMap(parameters(_:)) {
      names[filled(template, parameters), default: []].insert(filled(cluster, parameters))
    }
    // Only environments are told apart: a fleet is judged as one cluster.
    let ranks = Set(names.values.joined()).map(EnvironmentRank.init)
    guard Set(ranks).count == ranks.count, !ranks.contains(.unknown) else { return [:] }
    return names.compactMapValues { $0.count == 1 ? $0.first : nil }.filter { !$0.value.holds("*") }
  }

  private static func parameters(_ generator: Node) -> [Parameters] {
    var sets: [Parameters] = []
    for element in generator["list"]["elements"].items {
      sets.append(parameters(ofElement: element))
    }
    for directory in generator["git"]["directories"].items
    where directory["exclude"]?.bool != true {
      if let path = directory["path"]?.string { sets.append(Self.path(path)) }
    }
    for file in generator["git"]["files"].items {
      guard let path = file["path"]?.string else { continue }
      sets.append(Self.path(path.pieces("/").dropLast().joined(separator: "/")))
    }
    let inner = generator["matrix"]["generators"].items
    if !inner.isEmpty {
      sets += inner.reduce([[:]]) { all, next in
        let own = parameters(next)
        return Array(
          all.lazy.flatMap { one in own.lazy.map { one.merging($0) { $1 } } }.prefix(most))
      }
    }
    let merged = generator["merge"]["generators"].items.map(parameters(_:))
    if let first = merged.first {
      // Later generators change values for some clusters; which ones these are is not looked up.
      sets += first
      for changes in merged.dropFirst().joined().prefix(most) {
        sets += first.map { $0.merging(changes) { $1 } }
      }
    }
    if sets.isEmpty { sets = [[:]] }
    // `values` stands in the generator, whatever its kind.
    let values = generator.entries.flatMap { $0.value["values"].entries }.compactMap { entry in
      entry.value.text.map { ("values.\(entry.key)", $0) }
    }
    return sets.prefix(most).map { $0.merging(values) { $1 } }
  }

  private static func parameters(ofElement element: Node?) -> Parameters {
    Dictionary(
      element.entries.compactMap { entry in entry.value.text.map { (entry.key, $0) } },
      uniquingKeysWith: { $1 })
  }

  /// The template for one element of a list generator.
  static func filled(_ template: String, from element: Node?) -> String {
    filled(template, parameters(ofElement: element))
  }

  private static func path(_ path: String) -> Parameters {
    let name = path.pieces("/").last.map(String.init) ?? "*"
    return ["path": path, "path.path": path, "path.basename": name]
  }

  /// The template with the parameters in the place of `{{name}}` and `{{ .name }}`.
  private static func filled(_ template: String, _ parameters: Parameters) -> String {
    var out = ""
    var rest = template[...]
    while let start = rest.firstRange(of: "{{") {
      out += rest[..<start.lowerBound]
      rest = rest[start.upperBound...]
      guard let end = rest.firstRange(of: "}}") else { return out + "*" }
      let name = rest[..<end.lowerBound].filter { $0 != " " }
      out += parameters[name.hasPrefix(".") ? String(name.dropFirst()) : name] ?? "*"
      rest = rest[end.upperBound...]
    }
    return out + rest
  }
}
