import Kubernetes
import Text
import YAML

extension Cluster {
  /// The configurations of Talos, each with its unknown fields.
  public var talosFields: [ObjectFields] {
    configurations.compactMap { object in
      guard [InstallerDocuments.talos, InstallerDocuments.talosPatch].contains(object.kind) else {
        return nil
      }
      let isCertain =
        object.node["version"]?.text == "v1alpha1" || InstallerDocuments.isTalosPatch(object.node)
      // The variables of a script or of Terraform can have a section of the same name.
      guard isCertain || InstallerDocuments.hasKeysOfTalos(object.node),
        let fields = ObjectFields(ofInstallerFile: object),
        isCertain || fields.problems?.allSatisfy(\.isMisspelt) == true
      else { return nil }
      return fields
    }
  }

  /// The configurations of kops, k3s and RKE2, each with its unknown fields.
  public var kopsAndRancherFields: [ObjectFields] {
    configurations.filter { $0.group == "kops.k8s.io" || $0.kind == InstallerDocuments.rancher }
      .compactMap { ObjectFields(ofInstallerFile: $0) }
  }
}

extension ObjectFields {
  fileprivate init?(ofInstallerFile object: Object) {
    guard let all = FieldWalk.problems(inInstallerFile: object) else { return nil }
    let problems = all.filter { problem in
      // For k3s and RKE2, `key+` appends to a list.
      let appends =
        object.kind == InstallerDocuments.rancher && problem.name.hasSuffix("+")
        && FieldWalk.isTopField(String(problem.name.dropLast()), ofInstallerFile: object)
      return !appends && !hasPlaceholder(problem.name) && !hasCapitalPlaceholder(problem.name)
    }
    self.init(object: object, problems: problems, definition: nil)
  }
}

extension FieldProblem {
  fileprivate var isMisspelt: Bool {
    guard case .unknown(.named(let meant)) = kind else { return false }
    return !name.holds("_") && editDistance(Array(name.utf8), Array(meant.utf8)) < 3
  }
}
