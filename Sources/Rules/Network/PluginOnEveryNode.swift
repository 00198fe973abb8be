import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let pluginOnEveryNode = Rule(
    "network/plugin-on-every-node",
    title: "The network plugin and kube-proxy run on every Linux node",
    problem: "Network plugin or kube-proxy missing on a node",
    severity: .high, urgency: .broken,
    why: """
      A node without the network plugin never becomes Ready, and without kube-proxy its pods \
      cannot reach Services. This often shows up only when the first node with a new taint joins.
      """,
    fix: """
      Add the toleration {operator: Exists} to the DaemonSet, and remove every nodeSelector except \
      kubernetes.io/os: linux. Skip this if another plugin replaces the DaemonSet on those nodes.
      """,
    aliases: ["POP-700", "NODE004"],
    needs: [.nodes],
    examples: """
      -- Node --
      spec.taints: [{key: gpu, effect: NoSchedule}]
      # passes
      -- DaemonSet kube-system/kube-proxy --
      spec.template.spec:
        tolerations: [{operator: Exists}]
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      # fails
      -- DaemonSet kube-system/↓kube-proxy --
      spec.template.spec:
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      """,
    further: """
      # fails
      -- Node --
      -- DaemonSet kube-system/↓kube-proxy --
      spec.template.spec:
        nodeSelector: {pool: small}
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      # passes: Calico replaces kube-proxy
      -- DaemonSet kube-system/kube-proxy --
      spec.template.spec:
        nodeSelector: {non-calico: "true"}
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      -- DaemonSet kube-system/calico-node --
      spec.template.spec:
        tolerations: [{operator: Exists}]
        containers: [{name: node, image: "calico/node:v3.30.0"}]
      # passes
      -- DaemonSet kube-system/kube-proxy --
      spec.template.spec:
        tolerations: [{key: gpu, operator: Exists}]
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      # passes
      -- Node --
      -- DaemonSet kube-system/kube-proxy --
      spec.template.spec:
        nodeSelector: {kubernetes.io/os: linux}
        containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      # not applicable
      """,
    judging: \.networkDaemons
  ) { daemon, cluster in
    let selector = Labels(daemon.template.spec["nodeSelector"])
    // Two plugins may divide the nodes between them by node affinity.
    guard daemon.template.affinityAllowsAllLinuxNodes else { return .notApplicable }
    if isReplaced(daemon, in: cluster) { return .notApplicable }
    for node in cluster.nodes where node.labels["kubernetes.io/os"] != "windows" {
      let untolerated = node.taints.first { taint in
        let key = taint["key"]?.text ?? ""
        let effect = taint["effect"]?.text ?? ""
        // The node controller's taints are temporary, and DaemonSets tolerate them.
        return effect != "PreferNoSchedule" && !key.hasPrefix("node.kubernetes.io/")
          && !key.hasPrefix("node.cloudprovider.kubernetes.io/")
          && !daemon.template.tolerates(key: key, effect: effect)
      }
      if let untolerated {
        let key = untolerated["key"]?.text ?? ""
        return .fails(
          "does not run on \(node.name): it does not tolerate the taint \(key)",
          related: [Related("the taint", at: untolerated.location)])
      }
      let missing = selector.pairs.first { pair in
        pair.key != "kubernetes.io/os" && node.labels[pair.key] != pair.value
      }
      if let missing {
        return .fails(
          "does not run on \(node.name), which has no label \(missing.key)=\(missing.value)",
          related: [Related("the node", at: node.location)])
      }
    }
    return .passes
  }

  /// Calico and Cilium advise to turn off what they replace with a label that no node has.
  private static func isReplaced(_ daemon: Workload, in cluster: Cluster) -> Bool {
    let wanted = Labels(daemon.template.spec["nodeSelector"]).pairs
    let isOff = wanted.contains { pair in
      pair.key != "kubernetes.io/os" && cluster.nodes.allSatisfy { $0.labels[pair.key] == nil }
    }
    if isOff, !daemon.runs(["cilium"]), cluster.mayInstall(["cilium"]) { return true }
    if isOff, wanted.contains(where: { $0.key == "non-calico" }),
      cluster.mayInstall(["calico", "tigera-operator"])
    {
      return true
    }
    let others = cluster.networkDaemons.filter { $0 !== daemon }.flatMap(\.template.running)
    return isOff
      && others.compactMap { $0.image?.upstream }.contains {
        $0.hasSuffix("calico/node") && wanted.contains { $0.key == "non-calico" }
          || $0.hasSuffix("cilium/cilium")
      }
  }
}

extension Cluster {
  private func hasNoCapabilities(_ container: Container) -> Bool {
    let capabilities = container.node["securityContext"]["capabilities"]
    return !container.isPrivileged && capabilities["add"].items.isEmpty
      && capabilities["drop"].items.contains { $0.text?.uppercased() == "ALL" }
  }

  /// The DaemonSets that a node needs for its network.
  var networkDaemons: [Workload] {
    let images = [
      "kube-proxy", "calico/node", "cilium/cilium", "flannel", "weave-kube", "antrea-agent",
      "antrea-ubuntu", "kube-router", "amazon-k8s-cni",
    ]
    let daemons = workloads.compactMap { workload -> (workload: Workload, plugin: String)? in
      guard workload.isDaemon else { return nil }
      // Tools such as hubble come in the image of the plugin, but cannot change the network.
      let repositories = workload.template.running.filter { !hasNoCapabilities($0) }
        .compactMap { $0.image?.upstream }
      let plugin = images.first { name in repositories.contains { $0.hasSuffix(name) } }
      return plugin.map { (workload, $0) }
    }
    // Several DaemonSets of one plugin divide the nodes between them.
    return daemons.filter { daemon in
      daemons.count { $0.plugin == daemon.plugin } == 1
    }.map(\.workload)
  }
}
