import Flags
import Kubernetes
import Text
import YAML

/// Finds out which installers made the cluster, by the marks that they leave.
final class InstallerRecogniser {
  private var found: [Installer: RecognisedInstaller] = [:]
  private let draft: Draft

  /// The installers, each by its first mark, the most particular first.
  static func recognise(_ draft: Draft) -> [RecognisedInstaller] {
    let recogniser = InstallerRecogniser(draft: draft)
    recogniser.readConfigurations()
    recogniser.readObjects()
    recogniser.readComponents()
    recogniser.readUnits()
    recogniser.readKubeconfigs()
    for sign in draft.installerSigns { recogniser.add(sign) }
    if draft.hasOwnPlaybooks { recogniser.found[.kubespray] = nil }
    // What something more particular has made is not made by hand.
    if recogniser.found.count > 1 { recogniser.found[.systemd] = nil }
    // In the repository of a project, the configuration of kind is for its tests.
    let notes = draft.inputs.deployment
    if recogniser.found[.kind] != nil, draft.hosts.isEmpty,
      !notes.builds.isEmpty || !notes.setAside.isEmpty
        || draft.objects.contains(where: { EnvironmentRank($0.namespace ?? "") == .production })
    {
      recogniser.found[.kind] = nil
    }
    if recogniser.found.isEmpty { recogniser.readEksctl() }
    return recogniser.found.values.sorted { $0.installer < $1.installer }
  }

  private init(draft: Draft) { self.draft = draft }

  private func add(_ sign: RecognisedInstaller) {
    if found[sign.installer] == nil { found[sign.installer] = sign }
  }

  private func add(_ installer: Installer, _ evidence: String, _ location: Location) {
    add(RecognisedInstaller(installer: installer, evidence: evidence, location: location))
  }

  private func readConfigurations() {
    for object in draft.configurations {
      if let (installer, what) = InstallerSigns.installer(ofDocument: object) {
        add(installer, what, object.node.location)
      }
      let evidence = "\(object.kind) of \(object.apiVersion)"
      if let installer = InstallerSigns.installer(ofGroup: object.group) {
        add(installer, evidence, object.location)
      }
      // kubeadm's own directory is /etc/kubernetes/pki; minikube and Kubespray set another.
      if let folder = object.node["certificatesDir"], let path = folder.text,
        let installer = InstallerSigns.installer(ofCertificates: path)
      {
        add(installer, "certificatesDir \(path)", folder.location)
      }
    }
  }

  /// Beside the files of another installer, a file of eksctl is for a second cluster.
  private func readEksctl() {
    let others = [
      InstallerDocuments.rke, InstallerDocuments.omni, InstallerDocuments.hetznerK3s,
      InstallerDocuments.k3sAnsible, InstallerDocuments.talosPatch,
    ]
    guard let plan = EKS.plans(among: draft.configurations).first, draft.hosts.isEmpty,
      !draft.configurations.contains(where: { others.contains($0.kind) }),
      !draft.objects.contains(where: { $0.plannedVersion != nil || $0.kind == "Node" })
    else { return }
    add(.eks, "\(plan.kind) of \(plan.apiVersion)", plan.location)
  }

  private func readObjects() {
    for object in draft.objects {
      if let installer = InstallerSigns.installer(ofGroup: object.group) {
        add(installer, "\(object.kind) of \(object.apiVersion)", object.location)
      }
      switch object.kind {
      case "Node": readNode(object)
      case "Pod", "DaemonSet", "Deployment": readWorkload(object)
      case "Namespace", "ConfigMap":
        guard let installer = InstallerSigns.installer(ofObject: object) else { continue }
        add(installer, "the \(object.kind) \(object.name)", object.location)
      default: break
      }
    }
  }

  /// Reads labels and annotations, of which some installers have their own.
  private func readKeys(of object: Object, _ installer: (String) -> Installer?) {
    for (field, name) in [("labels", "label"), ("annotations", "annotation")] {
      for entry in object.metadata[field].entries {
        guard let installer = installer(entry.key) else { continue }
        add(installer, "the \(name) \(entry.key)", entry.keyLocation)
      }
    }
  }

  private func readNode(_ object: Object) {
    readKeys(of: object, InstallerSigns.installer(ofNodeKey:))
    let info = object.node["status"]["nodeInfo"]
    for field in ["kubeletVersion", "osImage"] {
      guard let node = info[field], let text = node.text,
        let installer = InstallerSigns.installer(ofNodeInfo: text)
      else { continue }
      add(installer, "\(field) \(text)", node.location)
    }
  }

  private func readWorkload(_ object: Object) {
    guard let template = object.template else { return }
    readKeys(of: object, InstallerSigns.installer(ofPodKey:))
    let labels = object.labels
    // cmd/kubeadm/app/util/staticpod: the two labels of every pod that it writes.
    if object.kind == "Pod", labels["tier"] == "control-plane", labels["k8s-app"] == nil,
      labels["app.kubernetes.io/managed-by"] ?? "kubeadm" == "kubeadm",
      object.metadata["annotations"]["talos.dev/config-version"] == nil,
      let component = labels["component"], component == "etcd" || component.hasPrefix("kube-"),
      // Installers of self-hosted control planes copy the labels.
      !isSelfHosted
    {
      add(.kubeadm, "the labels tier and component", object.location)
    }
    for container in template.containers {
      guard let image = container.image,
        let installer = InstallerSigns.installer(ofImage: image.repository)
      else { continue }
      let place = container.node["image"]?.location ?? container.location
      add(installer, "the image \(image.repository)", place)
    }
  }

  private var isSelfHosted: Bool {
    draft.hosted.contains { $0.program == .kubeAPIServer && $0.pod?.hostNetwork == true }
      && !draft.hosts.contains { $0.components.contains { $0.program == .kubeAPIServer } }
  }

  private func readComponents() {
    for component in draft.hosts.flatMap(\.components) + draft.hosted
    where component.source <= .workload {
      for setting in component.options.settings {
        guard let (installer, path) = InstallerSigns.installer(ofValue: setting.value)
        else { continue }
        add(installer, "\(path) in --\(setting.name)", setting.location)
      }
      if component.program == .kubeAPIServer, component.source == .unit,
        !component.location.path.contains("/snap/")
      {
        add(.systemd, "a systemd unit that runs kube-apiserver", component.location)
      }
    }
  }

  private func readUnits() {
    for (unit, _) in draft.units {
      for assignment in unit.environment {
        guard let installer = InstallerSigns.installer(ofImage: assignment.value) else { continue }
        add(installer, "the image \(assignment.value)", assignment.location)
      }
      for words in unit.execStart {
        guard let first = words.first, words.count > 1,
          ["server", "agent"].contains(words[1].text),
          let name = first.text.pieces("/").last,
          let installer = InstallerSigns.installer(ofCommand: name)
        else { continue }
        add(installer, "a systemd unit that runs \(name)", first.location)
      }
    }
  }

  /// The provider in the address that a kubeconfig uses, where no API server is seen.
  private func readKubeconfigs() {
    guard !draft.hosts.contains(where: { $0.component(.kubeAPIServer) != nil }) else { return }
    for kubeconfig in draft.kubeconfigs {
      let name = kubeconfig.current?.cluster
      let used = kubeconfig.clusters.filter { name == nil || $0.name == name }
      guard used.count == 1, let cluster = used.first,
        let installer = InstallerSigns.installer(ofServer: cluster.server, named: cluster.name)
      else { continue }
      add(installer, "the server \(cluster.server)", cluster.serverLocation)
    }
  }
}
