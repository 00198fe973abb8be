import Kustomize
import Text
import YAML

/// The parameters that an Argo CD `ApplicationSet` fills into its template.
///
/// https://argo-cd.readthedocs.io/en/stable/operator-manual/applicationset/Generators/
enum Generators {
  /// One set of parameters for each Application; what only the cluster knows is missing in it.
  typealias Parameters = [String: String]

  /// Finds the files of a pattern, each with its path in the repository.
  typealias Files = (Glob) -> [(path: String, file: SourceFile)]

  /// More Applications than this are not told apart.
  private static let most = 1000

  /// The paths that a path of the template stands for. `*` is in the place of what is not known.
  static func paths(of template: String, _ generators: [Node], _ files: Files) -> [String] {
    var paths: [String] = []
    for parameters in parameters(of: generators, files) {
      let path = filled(template, parameters)
      // A path of which nothing is known would be every folder.
      let isKnown = path.contains { $0 != "*" && $0 != "/" } || !template.hasPrefix("{{")
      let isFound =
        parameters["path"] != nil && template.drop { "{ .".contains($0) }.hasPrefix("path")
      let result = isKnown || isFound ? path : template
      if !paths.contains(result) { paths.append(result) }
    }
    // Beside the paths that files name, a generator that finds no file does not mean every folder.
    return paths.count > 1 && !template.holds("path") ? paths.filter { $0 != "*" } : paths
  }

  /// The cluster that each path goes to, for the paths that go to one whose name is known.
  static func destinations(
    of template: String, to cluster: String, _ generators: [Node], _ files: Files
  ) -> [String: String] {
    var names: [String: Set<String>] = [:]
    for parameters in parameters(of: generators, files) {
      names[filled(template, parameters), default: []].insert(filled(cluster, parameters))
    }
    // Only environments are told apart: a fleet is judged as one cluster.
    let ranks = Set(names.values.joined()).map(EnvironmentRank.init)
    guard Set(ranks).count == ranks.count, !ranks.contains(.unknown) else { return [:] }
    return names.compactMapValues { $0.count == 1 ? $0.first : nil }.filter { !$0.value.holds("*") }
  }

  /// How many folders of the path follow the name of the cluster to which a cluster generator deploys it:
  /// none in `{{path}}/{{name}}`, one in `{{name}}/web`. nil if no folder has that name.
  static func depthBelowCluster(_ template: String, to cluster: String, _ generators: [Node])
    -> Int?
  {
    let all = generators.flatMap { $0["matrix"] == nil ? [$0] : $0["matrix"]["generators"].items }
    // Lists and files may have a parameter of the same name.
    guard all.contains(where: { $0["clusters"] != nil }),
      all.allSatisfy({ $0["clusters"] != nil || $0["git"]["directories"] != nil })
    else { return nil }
    let own = ["name": "/", "nameNormalized": "/", "server": "/"]
    // A cluster has one value of such a label, so it gets only one of the folders.
    let signs = own.merging(["metadata.labels.env": "/", "metadata.labels.environment": "/"]) { $1 }
    let parts = template.pieces("/").filter { $0 != "." }
    guard filled(cluster, own) == "/", let last = parts.lastIndex(where: { $0.holds("{{") }),
      filled(String(parts[last]), signs) == "/"
    else { return nil }
    return parts.count - last - 1
  }

  /// The parameters of the Applications, by the path that each deploys.
  static func byPath(_ template: String, _ generators: [Node], _ files: Files) -> [String:
    [Parameters]]
  {
    Dictionary(grouping: parameters(of: generators, files)) { filled(template, $0) }
  }

  /// What a template is for all of the sets; nil if they differ. `folder` is what a git generator found.
  static func text(of template: String, _ sets: [Parameters], folder: String?) -> String? {
    let found: Parameters = folder.map { path($0) } ?? [:]
    let texts: [String] = sets.map { own in
      filled(template, own["path.path"] == nil ? own : own.merging(found) { $1 })
    }
    return Set(texts).count == 1 ? texts.first : nil
  }

  /// Where the files make too many Applications, their patterns stand for them.
  private static func parameters(of generators: [Node], _ files: Files) -> [Parameters] {
    let sets = generators.flatMap { parameters($0, files) }
    return sets.count < most ? sets : generators.flatMap { parameters($0, { _ in [] }) }
  }

  /// Each file of a git generator holds one set of parameters, or a list of them.
  private static func parameters(ofFiles patterns: [Node], _ files: Files) -> [Parameters] {
    func paths(excluded: Bool) -> [String] {
      patterns.filter { ($0["exclude"]?.bool == true) == excluded }.compactMap {
        $0["path"]?.string
      }
    }
    // By default, `*` also matches the slashes between folders (Git File Globbing in the manual).
    let found = paths(excluded: false).flatMap {
      files(Glob($0.replacing("/*", with: "/**/*").utf8))
    }
    // They may be in another repository.
    if found.isEmpty { return paths(excluded: false).map { path(TreePath.parent($0)) } }
    let excluded = paths(excluded: true).map { Glob($0.utf8) }
    var sets: [Parameters] = []
    for (name, file) in found where !excluded.contains(where: { $0.matches(Array(name.utf8)[...]) })
    {
      let document = Stream(reading: file).documents.first
      let elements: [Node?] = document?.isSequence == true ? document.items.map { $0 } : [document]
      let own = path(TreePath.parent(name))
      sets += elements.map { parameters(ofElement: $0).merging(own) { $1 } }
    }
    return sets
  }

  private static func parameters(_ generator: Node, _ files: Files) -> [Parameters] {
    var sets: [Parameters] = []
    for element in generator["list"]["elements"].items {
      sets.append(parameters(ofElement: element))
    }
    for directory in generator["git"]["directories"].items
    where directory["exclude"]?.bool != true {
      if let path = directory["path"]?.string { sets.append(Self.path(path)) }
    }
    let patterns = generator["git"]["files"].items
    sets += parameters(ofFiles: patterns, files)
    // Empty lists in files or patches make no Application. A pipeline may fill that of the generator.
    let elements = generator["list"]["elements"]
    let isPatched =
      elements?.isSequence == true && elements?.location.path != generator.location.path
      && generator["list"]["elementsYaml"] == nil
    if isPatched || !patterns.isEmpty, sets.isEmpty { return [] }
    // Two git generators of a matrix tell their paths apart by a prefix.
    if let prefix = generator["git"]["pathParamPrefix"]?.string, !prefix.isEmpty {
      sets = sets.map { set in
        let pairs = set.map { ($0.hasPrefix("path") ? "\(prefix).\($0)" : $0, $1) }
        return Dictionary(pairs, uniquingKeysWith: max)
      }
    }
    let inner = generator["matrix"]["generators"].items
    if !inner.isEmpty {
      sets += inner.reduce([[:]]) { all, next in
        let own = parameters(next, files)
        return Array(
          all.lazy.flatMap { one in own.lazy.map { joined(one, $0) } }.prefix(most))
      }
      if sets.isEmpty { return [] }
    }
    let merged = generator["merge"]["generators"].items.map { parameters($0, files) }
    if let first = merged.first {
      // Later generators change values for some clusters; which ones these are is not looked up.
      sets += first
      for changes in merged.dropFirst().joined() where sets.count < most {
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

  /// In a matrix, a generator may use the parameters of the one before it.
  private static func joined(_ first: Parameters, _ second: Parameters) -> Parameters {
    first.merging(second.mapValues { filled($0, first) }) { $1 }
  }

  private static func parameters(ofElement element: Node?, depth: Int = 2) -> Parameters {
    var found: Parameters = [:]
    for entry in element.entries {
      found[entry.key] = entry.value.text
      guard depth > 0 else { continue }
      for (key, text) in parameters(ofElement: entry.value, depth: depth - 1) {
        found["\(entry.key).\(key)"] = text
      }
    }
    return found
  }

  /// The template for one element of a list generator.
  static func filled(_ template: String, from element: Node?) -> String {
    filled(template, parameters(ofElement: element))
  }

  private static func path(_ path: String) -> Parameters {
    let name = path.pieces("/").last.map(String.init) ?? "*"
    var found: Parameters = ["path": path, "path.path": path, "path.basename": name]
    found["path.basenameNormalized"] = name.lowercased().replacing("_", with: "-")
    for (index, part) in path.pieces("/").prefix(while: { $0 != "**" }).enumerated() {
      found["path[\(index)]"] = String(part)
      // `index .path.segments 1`, without its blanks.
      found["index.path.segments\(index)"] = String(part)
    }
    return found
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
