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
      let certain = built.nearest(name, to: object.object, paths).first
      var inherited = used[name]
      if ![nil, object.object.namespace].contains(inherited?.namespace) { inherited = nil }
      // Nothing tells which of these is meant.
      var rivals = (certain ?? inherited).map { [$0] } ?? nearest(name, to: object.object, paths)
      // A file may name another namespace than the one that it is deployed to.
      if rivals.isEmpty, name.hasPrefix("ConfigMap/") {
        rivals = nearest(among: sources[name, default: []], to: paths)
      }
      guard let source = rivals.first else { continue }
      if source.kind == "ConfigMap", source.file.origins != nil {
        filled.builtSources[name] = source
      }
      for entry in source.node["data"].entries + source.node["stringData"].entries {
        if certain != nil { filled.namesInSources.append(entry.key) }
        let isKnown =
          source.kind == "ConfigMap" && entry.value.text?.hasPrefix("ENC[") != true
          && rivals.prefix(100).allSatisfy {
            [nil, entry.value.text].contains($0.node["data"][entry.key]?.text)
          }
        variables[entry.key] = isKnown ? entry.value.text : "${\(entry.key)}"
      }
    }
    finish.variables = variables.merging(finish.variables ?? [:]) { $1 }
    filled.finish = finish
    return filled
  }

  private func nearest(_ name: String, to reader: Object, _ paths: [String]) -> [Object] {
    let cluster = Root(title: reader.file.path).clusterFolder
    let visible = sources[name, default: []].filter { source in
      (source.namespace == reader.namespace || source.namespace == nil)
        // Secrets are often made by hand, so that the only one here may be that of another cluster.
        && (source.kind != "Secret"
          || [nil, cluster].contains(Root(title: source.file.path).clusterFolder))
    }
    return nearest(among: visible, to: paths)
  }

  /// Those that share the most leading folders with the first path that tells them apart. Ties go to
  /// other shared folders, such as `prod` in `clusters/prod` and `overlays/prod`, then to the same
  /// environment, and then to what Flux deploys.
  private func nearest(among all: [Object], to paths: [String]) -> [Object] {
    var best = all.map { (source: $0, path: $0.file.path.pieces("/")) }
    func keepHighest(_ score: ([Substring]) -> Int) {
      if best.count < 2 { return }
      let scores = best.map { score($0.path) }
      let highest = scores.max()
      best = zip(best, scores).filter { $1 == highest }.map(\.0)
    }
    func leading(_ one: [Substring], _ other: [Substring]) -> Int {
      zip(one, other).prefix { $0 == $1 }.count
    }
    let others: [[Substring]] = paths.map { $0.pieces("/") }
    for other in others { keepHighest { leading($0, other) } }
    for other in others { keepHighest { $0.dropLast().count(where: other.dropLast().contains) } }
    for other in others {
      keepHighest { own in
        let rests = [own, other].map { $0.dropFirst(leading(own, other)).joined(separator: "/") }
        return EnvironmentRank(rests[0]) == EnvironmentRank(rests[1]) ? 1 : 0
      }
    }
    keepHighest { isDeployed($0.suffix(16)) ? 1 : 0 }
    return best.map(\.source)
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
