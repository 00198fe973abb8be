import Flags
import Kubernetes
import Text
import YAML

/// Reads the kubelet fields that eksctl and k0s set for a group of nodes. All other options are unknown.
enum NodeGroupReader {
  /// Several configurations are for several clusters, and must not add up.
  static func read(_ draft: Draft) -> [DescribedComponent] {
    var own: [Object] = draft.configurations.filter { $0.group == "eksctl.io" }
    own += draft.objects.filter { K0s.marks.groups.contains($0.group) }
    for object in Draft.nearestToProduction(own) {
      let found = object.group == "eksctl.io" ? ofEksctl(object) : ofK0s(object)
      if !found.isEmpty { return found }
    }
    return []
  }

  private static func ofEksctl(_ object: Object) -> [DescribedComponent] {
    object.node["nodeGroups"].items.compactMap { group -> DescribedComponent? in
      guard let name = group["name"]?.text, group["overrideBootstrapCommand"] == nil else {
        return nil
      }
      // eksctl refuses these (validateNodeGroupKubeletExtraConfig).
      var skipped: Set<String> = [
        "address", "authentication", "authorization", "clusterDomain", "serverTLSBootstrap",
      ]
      // Its bootstrap scripts merge these with the maps of the machine image.
      skipped.formUnion(["evictionHard", "kubeReserved"])
      if group["maxPodsPerNode"] != nil { skipped.insert("maxPods") }
      return kubelet(group["kubeletExtraConfig"], without: skipped, of: "node group \(name)", .eks)
    }
  }

  /// A worker gets the profile `default`, unless `--profile` names another (k0s,
  /// pkg/component/controller/workerconfig). Only the file of k0sctl shows the flags of the hosts.
  private static func ofK0s(_ object: Object) -> [DescribedComponent] {
    let hosts = object.spec["hosts"].items
    var words = Set(["default"] + hosts.compactMap { $0["profile"]?.text })
    var overridden: Set<String> = []
    for flag in hosts.flatMap({ $0["installFlags"].items }) {
      for word in (flag.text ?? "").pieces(where: { " ='\"".contains($0) }) {
        words.insert(String(word))
        // A flag in --kubelet-extra-args overrides the profile.
        if word.hasPrefix("--"), let field = Program.kubelet.field(of: String(word.dropFirst(2))) {
          overridden.insert(String(field.prefix { $0 != "." }))
        }
      }
    }
    let document: Node = object.spec["k0s"]["config"] ?? object.node
    return document.at("spec.workerProfiles").items.compactMap { profile -> DescribedComponent? in
      guard let name = profile["name"]?.text, hosts.isEmpty || words.contains(name) else {
        return nil
      }
      return kubelet(profile["values"], without: overridden, of: "worker profile \(name)", .k0s)
    }
  }

  private static func kubelet(
    _ values: Node?, without skipped: Set<String>, of group: String, _ installer: Installer
  ) -> DescribedComponent? {
    guard let values else { return nil }
    let fields: [Setting] = Flattener.settings(of: values, program: .kubelet).filter { field in
      !skipped.contains(String(field.name.prefix { $0 != "." }))
    }
    return DescribedComponent(
      program: .kubelet, place: .shared("the nodes of \(group)"), installer: installer,
      arguments: InstallerArguments(at: values.location), fields: fields, hasConfigFile: true
    ).withoutDefaults
  }
}
