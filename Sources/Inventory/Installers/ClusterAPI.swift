import Flags
import Kubernetes

/// Cluster API, whose bootstrap provider hands a machine's configuration to kubeadm.
enum ClusterAPI: InstallerFacts {
  static let name = "Cluster API"
  static let marks = InstallerMarks(
    groups: ["cluster.x-k8s.io", ".cluster.x-k8s.io"], nodeKeys: ["cluster.x-k8s.io/"])

  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    Kubeadm.mayChange(setting, of: component)
  }

  /// Without a version, a control plane is a template or a patch.
  static func knownSettings(of component: DescribedComponent) -> KnownSettings {
    component.version == nil && component.program != .kubelet
      ? .given : .usual(for: component.program)
  }

  static func options(of program: Program, in configurations: [Object] = []) -> OptionMapping? {
    // Arguments are a map up to v1beta1.
    let hasPairs = configurations.contains { $0.apiVersion.hasSuffix(".cluster.x-k8s.io/v1beta2") }
    let form: OptionMapping.ArgumentList.Form = hasPairs ? .pairs : .strings
    let step = "Cluster API replaces the machines one by one"
    switch program {
    case .kubelet:
      return OptionMapping(
        "the machines' configuration", arguments: .init(Kubeadm.kubeletArguments.path, form),
        step: "\(step). To replace workers, point their MachineDeployment to a new template")
    case .kubeProxy: return Kubeadm.options(of: program)
    default: return Kubeadm.options(of: program, in: "the KubeadmControlPlane", step: step, form)
    }
  }
}
