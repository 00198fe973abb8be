import Flags
import Kubernetes
public import Text
import YAML

extension Cluster {
  /// How the installer makes changes to the kubelet of a host, for a fault at a place.
  ///
  /// A flag overrides the configuration file, so an option that is a flag is changed as one
  /// (kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file).
  public func kubeletSetting(
    _ changes: [OptionChange], on name: String, at place: Location
  ) -> String? {
    let documents = installerDocuments
    let usual = cache.kubeletMapping.value { installer?.facts.options(of: .kubelet, in: documents) }
    guard let installer, let usual else { return nil }
    let options: Options? =
      host(named: name)?.component(.kubelet)?.options
      ?? hostedComponents.first { $0.program == .kubelet && $0.host == name }?.options
    var flags: [InstallerSetting] = []
    var others: [OptionChange] = []
    var step: String?
    for change in changes {
      let uses = options?[change.option].values ?? []
      // The installer's own values are at the place of the component.
      if let use = uses.last(where: { $0.location == place }) ?? uses.last,
        use.location != options?.location
      {
        if use.origin == .configFile {
          // A field cannot be removed from a list of flags.
          if change.isRemoval, let list = usual.arguments, list.form != .fields { continue }
        } else if let mapping = installer.kubeletFlags(
          beside: usual, for: use, in: documents),
          let flag = mapping.setting(for: change, of: .kubelet, in: [])
        {
          flags.append(flag)
          step = mapping.step
          continue
        }
      }
      others.append(change)
    }
    let first = installer.sentence(flags, for: changes, then: step)
    let second = installerSetting(others, of: .kubelet)
    guard let first, let second else { return first ?? second }
    return "\(first) \(second)"
  }
}

extension Installer {
  /// Where the kubelet gets its flags, if the usual mapping is for its configuration file.
  fileprivate func kubeletFlags(
    beside usual: OptionMapping, for use: Setting, in documents: [Object]
  ) -> OptionMapping? {
    var (document, step) = (usual.document, usual.step)
    var list = OptionMapping.ArgumentList(self == .kubespray ? "kubelet_custom_flags" : "", .words)
    list.prefix = "--"
    switch self {
    case .kubespray:
      let flags: [Node] = documents.flatMap { $0.node[KubesprayReader.workerFlags].items }
      if flags.contains(where: { $0.location == use.location }) {
        list.path = KubesprayReader.workerFlags
      }
    case .talos: list = Talos.kubeletArguments(isSplit: Talos.isSplit(documents))
    case .kubeadm where use.origin == .flag:
      document = "the kubelet's flags (kubeadm-flags.env, KUBELET_EXTRA_ARGS or a drop-in)"
      step =
        "run systemctl daemon-reload and restart the kubelet on each node. For new nodes, check kubeletExtraArgs too"
    case .kubeadm:
      list = Kubeadm.kubeletArguments
      list.hasPairs = Kubeadm.hasPairs(documents)
      document = "the InitConfiguration or JoinConfiguration"
      // Only kubeadm init and kubeadm join apply these.
      step =
        "make the same change in /var/lib/kubelet/kubeadm-flags.env and restart the kubelet on each existing node"
    default: return nil
    }
    return OptionMapping(document, arguments: list, step: step)
  }
}
