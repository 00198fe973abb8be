import Flags
import Kubernetes
import Text
import YAML

// Where the input shows the version of Kubernetes.
extension ClusterReader {
  /// Sets the cluster's version as far as it is known before the hosts are, and records its sources.
  static func readVersion(
    given: Version?, _ described: [DescribedComponent], _ found: FoundInputs,
    into draft: inout Draft
  ) {
    let ofTalhelper: StatedVersion? = versionOfTalhelper(draft, found)
    let ofNodes: Version? = oldestKubelet(draft)
    draft.version = given ?? configuredVersion(draft) ?? ofTalhelper?.version
    draft.isVersionOfNodes = draft.version == nil
    if draft.version == nil { draft.version = ofNodes ?? described.compactMap(\.version).min() }
    if draft.version == nil,
      !draft.found.contains(where: { $0.invocation.program == .kubeAPIServer })
    {
      draft.version = draft.requestedVersion
    }
    if described.isEmpty { return }
    if ofNodes?.minor == draft.version?.minor { draft.runningVersion = draft.version }
    let sources: [Object] = draft.versionRequests + draft.objects
    draft.statedVersions = sources.compactMap { $0.statedVersion }
    if let ofTalhelper { draft.statedVersions.append(ofTalhelper) }
  }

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
    // Each file of k0sctl is for one cluster, whereas several Plans upgrade the same one.
    var plans = draft.objects.filter { $0.plannedVersion != nil }
    if plans.allSatisfy({ $0.kind != "Plan" }) { plans = Draft.nearestToProduction(plans) }
    return configured.min() ?? plans.compactMap { $0.plannedVersion?.version }.min()
      ?? draft.objects.compactMap { OpenShift.kubernetes(in: $0)?.version }.min()
  }

  /// `talenv.yaml` beside `talconfig.yaml` has the values of its variables.
  private static func versionOfTalhelper(_ draft: Draft, _ found: FoundInputs) -> StatedVersion? {
    let plans = draft.configurations.filter { $0.kind == InstallerDocuments.talhelper }
    guard plans.count == 1, let plan = plans.first,
      let written = plan.node["kubernetesVersion"]?.text, written.hasPrefix("${"),
      let file = found.files.first(where: {
        $0.path.lastPiece("/") == "talenv.yaml" && $0.path.folder == plan.file.path.folder
      })
    else { return nil }
    let name = String(written.dropFirst(2).dropLast())
    guard let text = Stream(reading: file).documents.first[name]?.text, let version = Version(text)
    else { return nil }
    return StatedVersion(version: version, installer: .talos, path: plan.file.path)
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
