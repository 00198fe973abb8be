import Kubernetes
import Kustomize
import Text
import YAML

/// The ConfigMaps of a repository, from which Flux takes variables.
struct VariableSources {
  private var maps: [String: [Object]] = [:]

  init(_ files: [SourceFile]) {
    guard files.contains(where: { $0.bytes.holds("substituteFrom") }) else { return }
    for file in files where file.names(kind: "ConfigMap") {
      for each in Stream(reading: file).documents.flatMap({ ListedObject.read($0).objects })
      where each.kind == "ConfigMap" {
        let object = Object(each.node, apiVersion: each.apiVersion, kind: each.kind, in: file)
        maps[object.name, default: []].append(object)
      }
    }
  }

  /// The object with all variables that can be known: those of Secrets stay as they are written.
  ///
  /// Each cluster of a repository may have a ConfigMap of the same name: the nearest one counts.
  func filled(_ object: GitOpsObject) -> GitOpsObject {
    guard var finish = object.finish, !object.variableSources.isEmpty else { return object }
    var variables: [String: String] = [:]
    for name in object.variableSources {
      let nearest = maps[name, default: []].max {
        Self.nearness($0, object.object) < Self.nearness($1, object.object)
      }
      for entry in nearest?.node["data"].entries ?? [] {
        variables[entry.key] = entry.value.text
      }
    }
    finish.variables = variables.merging(finish.variables ?? [:]) { $1 }
    var filled = object
    filled.finish = finish
    return filled
  }

  /// How many folders two files share.
  private static func nearness(_ one: Object, _ other: Object) -> Int {
    zip(one.file.path.pieces("/"), other.file.path.pieces("/")).prefix {
      $0 == $1
    }.count
  }
}
