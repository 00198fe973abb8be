import Flags
import Kubernetes
import Text
import YAML

extension KubesprayReader {
  /// Flags for the group `kube_node`, which come after `kubelet_custom_flags`.
  static let workerFlags = "kubelet_node_custom_flags"

  static func kubelet(
    _ variables: Variables, _ machine: AnsibleInventory.Machine?, isWorker: Bool, at place: Location
  ) -> DescribedComponent {
    var arguments = InstallerArguments(at: machine?.location ?? place)
    if let address = machine?.address { arguments.set("node-ip", address) }
    let version = version(variables)
    // The variables for workers exist up to v2.26, for Kubernetes 1.30 (pull request 10643), and v2.27
    // starts at 1.29. What they may override is unknown, unless it is applied here.
    let mayApply: Bool = isWorker && version?.minor ?? 0 <= 30
    let applies: Bool = isWorker && version?.minor ?? 29 < 29
    var flags: [Node] = variables["kubelet_custom_flags"].items
    if applies { flags += variables[workerFlags].items }
    // kubelet.env.v1beta1.j2 joins these into a command line. Only plain flags with a value are read.
    for item in flags {
      guard let text = item.text, text.hasPrefix("--"), text.holds("="),
        !text.contains(where: { " {$'\"".contains($0) })
      else { continue }
      arguments.give(OptionMapping.ArgumentList("", .words)) { _ in item }
    }
    let later = mayApply ? variables["kubelet_node_config_extra_args"] : nil
    var unknown: [String] = later.entries.map(\.key)
    for item in variables[workerFlags].items where mayApply && !applies {
      let flag = String((item.text ?? "").dropFirst(2).prefix { $0 != "=" })
      guard let field = Program.kubelet.field(of: flag) else { continue }
      arguments.removeGiven(flag)
      unknown.append(field)
    }
    var fields = Kubespray.options(of: .kubelet)?.fields(
      in: variables.effective, over: Kubespray.kubelet(version), at: arguments.location)
    for name in unknown {
      fields = fields?.filter { $0.name != name && !$0.name.hasPrefix(name + ".") }
    }
    return DescribedComponent(
      program: .kubelet, place: Self.place(machine, "nodes"), installer: .kubespray,
      version: version, arguments: arguments, fields: fields ?? [], hasConfigFile: true,
      configFileIsRead: unknown.isEmpty)
  }
}
