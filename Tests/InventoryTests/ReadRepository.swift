import Kubernetes
import Testing
import Text

@testable import Inventory

/// Reads the files of a made repository.
protocol ReadsRepository {}

extension ReadsRepository {
  /// The objects of each cluster by name, and what was left out.
  func read(_ files: [(String, String)]) -> (
    clusters: [String: [String]], decisive: [String], notes: DeploymentNotes
  ) {
    var found = FoundInputs()
    found.files = files.map { SourceFile(path: $0, text: $1) }
    found.named = ["."]
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let inputs = ClusterReader.clusters(in: found, options: options)
    var clusters: [String: [String]] = [:]
    for each in inputs {
      let cluster = ClusterReader.readOne(each.found, options)
      clusters[each.name ?? ""] = cluster.objects.filter { $0.kind == "ConfigMap" }.map(\.name)
        .sorted()
    }
    return (
      clusters, inputs.filter(\.isDecisive).compactMap(\.name),
      inputs.first?.found.deployment ?? DeploymentNotes()
    )
  }

  /// Each cluster by its name.
  func clusters(_ files: [(String, String)]) -> [String: Cluster] {
    var found = FoundInputs()
    found.files = files.map { SourceFile(path: $0, text: $1) }
    found.named = ["."]
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    return Dictionary(
      uniqueKeysWithValues: ClusterReader.clusters(in: found, options: options).map {
        ($0.name ?? "", ClusterReader.readOne($0.found, options))
      })
  }

  static func map(_ name: String) -> String {
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '\(name)'}\n"
  }

  static func pod(_ name: String) -> String {
    "apiVersion: v1\nkind: Pod\nmetadata: {name: \(name)}\nspec: {containers: [{name: p}]}\n"
  }

  static func deployment(_ name: String, _ replicas: Int) -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: \(name)}
    spec: {replicas: \(replicas), template: {spec: {containers: [{name: a, image: "a:1"}]}}}

    """
  }

  /// The file of a Flux object that deploys a folder.
  static func flux(to path: String, _ more: String = "") -> (String, String) {
    let spec = "spec: {path: ./\(path)\(more)}\n"
    let kind = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
    return ("flux/\(path).yaml", kind + "metadata: {name: \(path)}\n" + spec)
  }

  static func application(_ name: String, _ path: String) -> String {
    """
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: \(name)}
    spec: {source: {path: \(path)}}

    """
  }
}
