import Flags
import Kubernetes
import Kustomize
import Text
import YAML

extension Cluster {
  /// What kustomize refuses in the folders that GitOps objects deploy, with a doubt where the Argo CD or
  /// Flux of the input has a kustomize that accepts it.
  public var undeployablePaths: [DeploymentNotes.Note] {
    var notes = inputs.deployment.undeployable
    if notes.isEmpty { return [] }
    // The first releases of Argo CD and kustomize-controller with kustomize 5.0 and 5.7.
    let before50 = builder(beforeArgo: "2.7", flux: "1.0")
    let before57 = builder(beforeArgo: "3.1", flux: "1.7")
    for index in notes.indices {
      var older: String?
      switch notes[index].kind {
      case .policyWithImages: older = before57
      case .plainPatchPath: older = before50
      case .emptyKustomization:
        older = before50
        notes[index].fix = """
          If it is meant to deploy nothing, as when its entries are commented out, write \
          resources: [], but first check that pruning deletes no object that you need. Otherwise, \
          list the manifests to deploy.
          """
      case .noObject:
        notes[index].fix = """
          Put the missing manifests into this file, or remove it \
          from the kustomization. The whole path is \
          applied as soon as it builds, so preview the changes first (flux diff kustomization, \
          argocd app diff).
          """
      case .repeatedObject:
        notes[index].fix = """
          If a file or base is listed twice, remove one entry. Otherwise, keep one of the two \
          definitions, or rename one if they are different objects. The whole \
          path is applied as soon as it builds, so preview the changes first (flux diff \
          kustomization, argocd app diff).
          """
      case .unmatchedPatch:
        notes[index].fix = notes[index].fix.map {
          $0
            + " The whole path is applied as soon as it builds, so preview the changes first (flux diff kustomization, argocd app diff)."
        }
      case .outsideFolder:
        if inputs.deployment.flux.isPartial, notes[index].doubt == nil,
          notes[index].message.holds("is outside")
        {
          notes[index].doubt = "Argo CD's settings outside the input may allow it"
        }
      case .emptyPatch, .joinedNamespaces, .unknownField, .cycle, .other: break
      }
      if let older { notes[index].doubt = "\(older) has an older kustomize, which accepts it" }
    }
    return notes
  }

  /// The name and release of what builds the paths, if each Argo CD and Flux here is older than these.
  private func builder(beforeArgo argo: String, flux: String) -> String? {
    var found: String?
    for workload in longRunningWorkloads {
      for container in workload.template.containers {
        guard let image = container.image else { continue }
        let isArgo = image.baseName == "argocd"
        guard isArgo || image.baseName == "kustomize-controller" else { continue }
        // Those who rebuild an image add numbers to its tag.
        let release: String = (image.tag ?? "").pieces(".").prefix(2).joined(separator: ".")
        guard let version = Version(release), let first = Version(isArgo ? argo : flux),
          version < first
        else { return nil }
        found = (isArgo ? "Argo CD " : "kustomize-controller ") + version.description
      }
    }
    return found ?? remoteBuilder(before: argo)
  }

  /// The same for remote bases. Those of all clusters count, because one Argo CD may serve them all.
  private func remoteBuilder(before limit: String) -> String? {
    var found: String?
    for base in inputs.deployment.missing where base.kind == .remote {
      if base.name.holds("fluxcd/flux2") {
        guard base.name.holds("/v0.") || base.name.holds("=v0.") else { return nil }
        found = "Flux before 2.0"
      }
      guard base.name.holds("argoproj/argo-cd"), !base.name.holds("crd"), !base.name.holds("rbac")
      else { continue }
      let kustomization: Node? = Stream(reading: base.place.file).documents.first
      let image: Node? = kustomization["images"].items.first {
        $0["name"]?.text?.hasSuffix("/argocd") == true
      }
      let source: String = image["newTag"]?.text ?? base.name
      let versions: [Version] = source.pieces(atAnyOf: "/=&?").compactMap { Version($0) }
      guard let version = versions.first, let first = Version(limit), version < first else {
        return nil
      }
      found = "Argo CD " + version.release.description
    }
    return found
  }
}
