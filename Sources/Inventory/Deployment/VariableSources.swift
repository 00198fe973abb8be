import Kubernetes
import Kustomize
import Text
import YAML

/// The ConfigMaps and Secrets from which Flux takes variables.
struct VariableSources {
  /// By `Kind/name`.
  private var sources: [String: [Object]] = [:]
  /// The paths that Flux Kustomizations name, without leading dots.
  private var folders: Set<String> = []

  init(_ files: [SourceFile]) {
    guard files.contains(where: { $0.bytes.holds("substituteFrom") }) else { return }
    for file in files
    where file.bytes.holds("kustomize.toolkit.fluxcd.io/")
      && !file.names(kind: "CustomResourceDefinition")
    {
      for document in Stream(reading: file).documents {
        let parts = (document["spec"]["path"]?.text ?? "").pieces("/").drop { $0.hasSuffix(".") }
        if !parts.isEmpty { folders.insert(parts.joined(separator: "/")) }
      }
    }
    for file in files where file.names(kind: "ConfigMap") || file.names(kind: "Secret") {
      for each in Stream(reading: file).documents.flatMap({ ListedObject.read($0).objects })
      where each.kind == "ConfigMap" || each.kind == "Secret" {
        let object = Object(each.node, apiVersion: each.apiVersion, kind: each.kind, in: file)
        sources["\(object.kind)/\(object.name)", default: []].append(object)
      }
    }
  }

  /// The object with all variables that can be known. Those of Secrets stay placeholders, so that
  /// their defaults do not apply and no report shows their values.
  ///
  /// Each cluster of a repository may have a source of the same name. The one that is built together
  /// with the object counts, or else the nearest: to the object, then to the files of its `owners`.
  /// A built source that the object above this one has `used` comes before the nearest.
  func filled(
    _ object: GitOpsObject, beside built: VariableSources, after owners: [String],
    using used: [String: Object]
  ) -> GitOpsObject {
    guard var finish = object.finish, !object.variableSources.isEmpty else { return object }
    var variables: [String: String] = [:]
    var filled = object
    let paths = [object.object.file.path] + owners
    for name in object.variableSources {
      let certain = built.nearest(name, to: object.object, paths)
      var inherited = used[name]
      if ![nil, object.object.namespace].contains(inherited?.namespace) { inherited = nil }
      guard
        let source = certain ?? inherited ?? nearest(name, to: object.object, paths)
          ?? guess(name, paths)
      else { continue }
      if source.kind == "ConfigMap", source.file.origins != nil {
        filled.builtSources[name] = source
      }
      // Nothing tells which of these is meant.
      let rivals: [Object] =
        certain != nil || inherited != nil
        ? []
        : sources[name, default: []].prefix(100).filter {
          $0.namespace == source.namespace && !isFarther($0, than: source, from: paths)
        }
      for entry in source.node["data"].entries + source.node["stringData"].entries {
        if certain != nil { filled.namesInSources.append(entry.key) }
        let isKnown =
          source.kind == "ConfigMap" && entry.value.text?.hasPrefix("ENC[") != true
          && rivals.allSatisfy {
            [nil, entry.value.text].contains($0.node["data"][entry.key]?.text)
          }
        variables[entry.key] = isKnown ? entry.value.text : "${\(entry.key)}"
      }
    }
    finish.variables = variables.merging(finish.variables ?? [:]) { $1 }
    filled.finish = finish
    return filled
  }

  private func nearest(_ name: String, to reader: Object, _ paths: [String]) -> Object? {
    let cluster = Root(title: reader.file.path).clusterFolder
    return sources[name, default: []].filter { source in
      (source.namespace == reader.namespace || source.namespace == nil)
        // Secrets are often made by hand, so that the only one here may be that of another cluster.
        && (source.kind != "Secret"
          || [nil, cluster].contains(Root(title: source.file.path).clusterFolder))
    }.max { isFarther($0, than: $1, from: paths) }
  }

  /// A file may name another namespace than the one that it is deployed to.
  private func guess(_ name: String, _ paths: [String]) -> Object? {
    guard name.hasPrefix("ConfigMap/") else { return nil }
    return sources[name]?.max { isFarther($0, than: $1, from: paths) }
  }

  /// Whether one source shares fewer folders than the other with the first path that tells them apart.
  /// Leading folders count first, then any, such as `prod` in `clusters/prod` and `overlays/prod`,
  /// then the environment, and whether Flux deploys the source at all.
  private func isFarther(_ one: Object, than other: Object, from paths: [String]) -> Bool {
    func shared(_ source: Object) -> [Int] {
      let own = source.file.path.pieces("/")
      let others: [[Substring]] = paths.map { $0.pieces("/") }
      let leading: [Int] = others.map { zip(own, $0).prefix { $0 == $1 }.count }
      let sameRank: [Int] = zip(others, leading).map { other, count in
        let ranks = [own, other].map { EnvironmentRank($0.dropFirst(count).joined(separator: "/")) }
        return ranks[0] == ranks[1] ? 1 : 0
      }
      return leading
        + others.map { Set($0.dropLast()).intersection(own.dropLast()).count }
        + sameRank
        + [isDeployed(own.suffix(16)) ? 1 : 0]
    }
    return shared(one).lexicographicallyPrecedes(shared(other))
  }

  private func isDeployed(_ path: ArraySlice<Substring>) -> Bool {
    path.indices.contains { end in
      path[..<end].indices.contains { folders.contains(path[$0..<end].joined(separator: "/")) }
    }
  }
}

extension GitOpsObject {
  /// Flux applies nothing while one name is not allowed (fluxcd/pkg `kustomize/kustomize_varsub.go`).
  var refusedVariables: [DeploymentNotes.Note] {
    let after = object.spec["postBuild"]
    let refused = (after["substitute"].entries.map(\.key) + namesInSources).filter { name in
      name.first?.isNumber == true || name.contains { $0 == "-" || $0 == "." }
    }
    guard let name = refused.filter({ !hasPlaceholder($0) }).min() else { return [] }
    let place = after["substitute"]?.keyLocation(name) ?? after["substituteFrom"]?.location
    return [
      .init(
        object.title, "has the variable \(name), whose name Flux refuses",
        at: place ?? object.location,
        fix: "Use only letters, digits and _ in variable names, and do not start with a digit.")
    ]
  }
}
