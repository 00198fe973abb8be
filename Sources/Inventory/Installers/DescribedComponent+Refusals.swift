import Flags
import Text

extension DescribedComponent {
  /// Why the program will not start with these settings, whatever else the installer is given.
  func certainRefusals(of all: [Setting], as options: Options) -> [CommandLine.Problem] {
    let found = refusals(of: all, as: options)
    // Patches of Talos that nothing puts together may be for different machines or clusters.
    guard installer == .talos, !hasAllArguments else { return found }
    return found.filter { problem in
      refusals(of: all.filter { $0.location.path == problem.location.path }, as: options)
        .contains { $0.message == problem.message }
    }
  }

  /// What the program refuses of the arguments, keys, fields and patches of the installer's user.
  private func refusals(of all: [Setting], as described: Options) -> [CommandLine.Problem] {
    let own = arguments.location
    // Ansible has variables that are not read. Without a version, an object is a template or a patch.
    let needsVersion = installer == .kops || installer == .clusterAPI && program != .kubelet
    let knowsRest =
      described.argumentsAreRead && !hasVariableFlags && installer != .kubespray
      && (version != nil || !needsVersion)
    let options = Options(
      program: program, version: version, settings: all.filter { knowsRest || $0.location != own },
      hasConfigFile: described.hasConfigFile, location: own,
      configFileIsRead: described.configFileIsRead && !described.isSet("config-dir"),
      argumentsAreRead: knowsRest)
    // A host may add flags to a kubelet, Talos adds cipher suites, and most installers add the pod range.
    let isWhole =
      program == .kubeAPIServer || program == .kubeScheduler
      ? installer != .talos : program == .kubeControllerManager && installer == .kubeadm
    let translated = Set(all.filter(isTranslated).map(\.location))
    return options.refusals(isComplete: isWhole && knowsRest && isComplete).filter {
      // The installer supplies the other required flags.
      $0.kind == .missingFlag
        ? $0.message.hasPrefix("--oidc-") || $0.message.hasPrefix("--authorization-")
        : $0.location != own && !translated.contains($0.location)
    }
  }

  /// Whether the installer may change, complete or drop a setting before the program gets it.
  private func isTranslated(_ setting: Setting) -> Bool {
    if SecretReference.namesStore(setting.value) { return true }
    // Talos merges the modes. kubeadm once corrected them (`getAuthzModes`), but 1.34 only warns.
    if program == .kubeAPIServer, setting.name == "authorization-mode" {
      return installer == .talos
        || ![.kops, .k3s, .rke2].contains(installer) && version?.minor ?? 0 < 34
    }
    switch installer {
    // It always passes --encryption-provider-config (control_plane_final.go).
    case .talos: return setting.name == "encryption-provider-config-automatic-reload"
    // nodeup/pkg/model/kubelet.go.
    case .kops: return ["node-labels", "register-with-taints"].contains(setting.name)
    // The templates split the first, and write the others only under conditions.
    case .kubespray:
      return [
        "enforceNodeAllocatable", "memorySwap.swapBehavior", "node-cidr-mask-size-ipv4",
        "node-cidr-mask-size-ipv6",
      ].contains(setting.name)
    // They choose among addresses, and read values for etcd as YAML (k3s, `ToConfigFile`).
    case .k3s, .rke2:
      // The pod range follows the node's address (`GetDefaultAddresses`), and drop-ins add to it.
      return ["node-ip", "advertise-address"].contains(setting.name)
        || setting.name.hasPrefix("node-cidr-mask-size-")
        || program == .etcd && setting.value.hasPrefix("[")
    default: return patchedFlags.contains(setting.name)
    }
  }
}
