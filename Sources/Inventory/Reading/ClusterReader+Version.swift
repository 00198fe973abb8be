import Flags
import Kubernetes
import Text
import YAML

// Where the input shows the version of Kubernetes.
extension ClusterReader {
  /// The version from the images of API servers or from kubeadm's configuration.
  static func configuredVersion(_ draft: Draft) -> Version? {
    var images: [Version] = []
    for object in draft.objects {
      for container in object.template?.containers ?? [] {
        guard let image = container.image, image.baseName == "kube-apiserver",
          let version = image.tag.flatMap({ Version($0) })
        else { continue }
        if version.major == 1 { images.append(version) }
      }
    }
    if let oldest = images.min() { return oldest }
    let configured = draft.configurations.compactMap { object in
      object.node["kubernetesVersion"]?.text.flatMap { Version($0) }
    }
    return configured.min() ?? draft.objects.compactMap { $0.plannedVersion?.version }.min()
      ?? draft.objects.compactMap { OpenShift.kubernetes(in: $0)?.version }.min()
  }

  /// `talenv.yaml` beside `talconfig.yaml` has the values of its variables.
  static func versionOfTalhelper(_ draft: Draft, _ found: FoundInputs) -> Version? {
    let plans = draft.configurations.filter { $0.kind == InstallerDocuments.talhelper }
    guard plans.count == 1, let plan = plans.first,
      let written = plan.node["kubernetesVersion"]?.text, written.hasPrefix("${"),
      let file = found.files.first(where: {
        $0.path.lastPiece("/") == "talenv.yaml" && $0.path.folder == plan.file.path.folder
      })
    else { return nil }
    let name = String(written.dropFirst(2).dropLast())
    return Stream(reading: file).documents.first[name]?.text.flatMap { Version($0) }
  }

  static func oldestKubelet(_ draft: Draft) -> Version? {
    draft.objects.compactMap(ClusterNode.init).compactMap { node in
      node.nodeInfo["kubeletVersion"]?.text.flatMap { Version($0) }
    }.filter { $0.major == 1 }.min()
  }

  static func oldestAPIServer(_ draft: Draft) -> Version? {
    draft.hosts.flatMap(\.components).filter { $0.program == .kubeAPIServer }
      .compactMap(\.version).min()
  }
}
