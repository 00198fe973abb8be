import Kubernetes
import Kustomize
import Text
import YAML

/// The ConfigMaps and Secrets from which Flux takes variables.
struct VariableSources {
  /// By `Kind/name`.
  private var sources: [String: [Object]] = [:]

  init(_ files: [SourceFile]) {
    guard files.contains(where: { $0.bytes.holds("substituteFrom") }) else { return }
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
  /// with the object counts, or else the nearest.
  func filled(_ object: GitOpsObject, beside built: VariableSources) -> GitOpsObject {
    guard var finish = object.finish, !object.variableSources.isEmpty else { return object }
    var variables: [String: String] = [:]
    for name in object.variableSources {
      guard let source = built.nearest(name, to: object.object) ?? nearest(name, to: object.object)
      else { continue }
      for entry in source.node["data"].entries + source.node["stringData"].entries {
        let isKnown = source.kind == "ConfigMap" && entry.value.text?.hasPrefix("ENC[") != true
        variables[entry.key] = isKnown ? entry.value.text : "${\(entry.key)}"
      }
    }
    finish.variables = variables.merging(finish.variables ?? [:]) { $1 }
    var filled = object
    filled.finish = finish
    return filled
  }

  /// A file may name another namespace than the one that it is deployed to.
  private func nearest(_ name: String, to reader: Object) -> Object? {
    let all = sources[name, default: []]
    let own = all.filter { $0.namespace == reader.namespace || $0.namespace == nil }
    return (own.isEmpty ? all : own).max { Self.nearness($0, reader) < Self.nearness($1, reader) }
  }

  /// How many folders two files share.
  private static func nearness(_ one: Object, _ other: Object) -> Int {
    zip(one.file.path.pieces("/"), other.file.path.pieces("/")).prefix {
      $0 == $1
    }.count
  }
}

extension GitOpsObject {
  /// Flux applies nothing while one name is not allowed (fluxcd/pkg `kustomize/kustomize_varsub.go`).
  var refusedVariables: [DeploymentNotes.Note] {
    let refused = (finish?.variables ?? [:]).keys.filter { name in
      name.first?.isNumber == true || name.contains { $0 == "-" || $0 == "." }
    }
    guard let name = refused.filter({ !hasPlaceholder($0) }).min() else { return [] }
    let after = object.spec["postBuild"]
    let place = after["substitute"]?.keyLocation(name) ?? after["substituteFrom"]?.location
    return [
      .init(
        object.title, "has the variable \(name), whose name Flux refuses",
        at: place ?? object.location,
        fix: "Use only letters, digits and _ in the names of variables, and no digit at the start.")
    ]
  }
}
