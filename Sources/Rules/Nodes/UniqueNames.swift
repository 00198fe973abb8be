import Flags
import Inventory

extension Nodes {
  static let uniqueNames = Rule(
    "nodes/unique-names",
    title: "Every kubelet registers its own node",
    problem: "Two kubelets use one node name",
    severity: .high, urgency: .broken,
    why: """
      If two kubelets share a name, either both update the same Node's status and run its pods, or \
      the one with the wrong certificate is rejected. This happens when a machine is cloned.
      """,
    fix: """
      Set --hostname-override to this host's name. If the kubelet's certificate also uses the \
      other name, reset the host and rejoin it.
      """,
    needs: [.kubelet],
    examples: """
      w-1$ kubelet --hostname-override=w-1
      # passes
      w-2$ kubelet --hostname-override=w-2
      # fails
      w-2$ kubelet ↓--hostname-override=w-1
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    let option = kubelet["hostname-override"]
    guard option.isSet, let name = option.value else { return .notApplicable }
    guard name != kubelet.host, let other = cluster.host(named: name)?.component(.kubelet),
      other.source == kubelet.source, [nil, "", name].contains(other[option.name].value)
    else { return .passing(unlessUnknown: name) }
    return .fails(
      "registers as \(name), which is the name of another host", at: option.location,
      related: [Related(other.title, at: other.location)], leading: ["nodes/node-name"])
  }
}
