import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let matchingNodes = Rule(
    "workloads/matching-nodes",
    title: "Node selectors match existing nodes",
    problem: "No node matches the node selector",
    severity: .high, urgency: .broken,
    why: """
      A pod stays Pending if no node matches its nodeSelector, required node affinity and \
      tolerations.
      """,
    fix: "Correct the selector, add or label nodes to match it, or tolerate their taint.",
    needs: [.manifests, .nodes],
    examples: """
      -- Node --
      status.allocatable: {cpu: "4", memory: 16Gi}
      -- Node w-2 --
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes
      -- Deployment --
      spec.template.spec.nodeSelector: {disk: ssd}
      -- Node --
      metadata.labels.disk: ssd
      # fails
      -- Deployment --
      spec.template.spec.nodeSelector: {disk: ↓nvme}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        ↓nodeSelectorTerms:
        - matchExpressions: [{key: cores, operator: Gt, values: ["8"]}]
      -- Node --
      metadata.labels.cores: "8"
      status.allocatable: {cpu: "4", memory: 16Gi}
      # fails: the only matching node has a taint
      -- Deployment ↓web --
      spec.template.spec.nodeSelector: {disk: ssd}
      -- Node --
      metadata.labels.disk: ssd
      spec.taints: [{key: db, value: x, effect: NoSchedule}]
      status.allocatable: {cpu: "4", memory: 16Gi}
      # passes
      -- Deployment --
      spec.template.spec:
        nodeSelector: {disk: ssd}
        tolerations: [{key: db, value: x, effect: NoSchedule}]
      -- Node --
      metadata.labels.disk: ssd
      spec.taints: [{key: db, value: x, effect: NoSchedule}]
      # passes: a node that is unreachable now can return
      -- Deployment --
      spec.template.spec.nodeSelector: {disk: ssd}
      -- Node --
      metadata.labels.disk: ssd
      spec.taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute}]
      # not applicable: a DaemonSet may have no pods on purpose
      -- DaemonSet --
      spec.template.spec.nodeSelector: {gpu: "true"}
      # not assessed
      -- no Node w-2 --
      -- Deployment --
      spec.template.spec.nodeSelector: {disk: nvme}
      # fails, complete
      -- Deployment --
      spec.template.spec.nodeSelector: {karpenter.sh/nodepool: ↓gpu}
      -- pool.yaml --
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: general}
      """,
    judging: \.placement.podGroups, where: concerns
  ) { group, cluster in
    let placement = cluster.placement.current
    if !placement.nodes(for: group).isEmpty { return .passes }
    if let unknown = cluster.unknownNodes { return missingPool(of: group, in: cluster) ?? unknown }
    let wanted = placement.wantedNodes(for: group)
    if let first = wanted.first {
      let selection = group.selection
      let taints = wanted.compactMap { index in
        placement.nodes[index].taints.first { !selection.tolerates($0) }?.key
      }
      if mayGetToleration(group.workload, for: taints, in: cluster) {
        return .notAssessed(missing: .other("the tolerations that admission adds to the pods"))
      }
      let keys = Set(taints).sorted().joined(separator: ", ")
      return .fails(
        wanted.count == 1
          ? "does not tolerate the taint \(keys) of \(placement.nodes[first].name), its only node"
          : "does not tolerate the taints of any of its \(wanted.count) matching nodes (\(keys))")
    }
    return .fails(group.unmetDemand(placement), at: group.demandLocation(placement))
  }

  /// Whether admission may add one: for Fargate, for an extended resource such as a GPU, from a
  /// RuntimeClass, or from the defaults of the namespace.
  private static func mayGetToleration(
    _ workload: Workload, for taints: [String], in cluster: Cluster
  ) -> Bool {
    let pod = workload.template
    let runtimes = cluster.objects("RuntimeClass", named: pod.spec["runtimeClassName"]?.text ?? "")
    // The plugin is off by default, but providers turn it on.
    let mayTolerateResources =
      cluster.controlPlaneHosts.isEmpty
      || cluster.apiServers.contains {
        $0["enable-admission-plugins"].list.contains("ExtendedResourceToleration")
      }
    return taints.contains { key in
      key == "eks.amazonaws.com/compute-type"
        || mayTolerateResources
          && pod.containers.contains { $0.node["resources"]["limits"][key] != nil }
    } || runtimes.contains { $0.node["scheduling"]["tolerations"] != nil }
      || cluster.objects("Namespace", named: workload.namespace ?? "").contains {
        $0.annotations["scheduler.alpha.kubernetes.io/defaultTolerations"] != nil
      }
  }

  /// Karpenter gives each node the name of its NodePool, so it cannot add one for another name.
  private static func missingPool(of group: PodGroup, in cluster: Cluster) -> Verdict? {
    let pools = cluster.objects("NodePool", group: "karpenter.sh").map(\.name)
    guard cluster.isWhole, !pools.isEmpty, !pools.contains(where: hasPlaceholder),
      let wanted = group.workload.template.requiredNodeLabel("karpenter.sh/nodepool"),
      let name = wanted.text, !pools.contains(name)
    else { return nil }
    return .fails(
      "requires the NodePool \(name), which does not exist", at: wanted.location,
      fix: "Correct the name, or create the NodePool.", leading: ["quotas/fits-present-nodes"]
    ).missing(name)
  }

  private static func concerns(_ group: PodGroup, in _: Cluster) -> Bool {
    // A Pod of a controller names the node on which it runs already.
    !group.workload.isDaemon && !group.workload.isReplica
      && group.workload.kind != "PodTemplate" && group.most != 0
  }
}

extension PodGroup {
  /// The first required label that no node has.
  private func missingLabel(_ placement: Placement) -> Node.Entry? {
    workload.template.spec["nodeSelector"].entries.first { entry in
      !placement.nodes.contains { $0.labels[entry.key] == entry.value.text }
    }
  }

  fileprivate func unmetDemand(_ placement: Placement) -> String {
    if let label = missingLabel(placement) {
      return "requires the node label \(label.key)=\(label.value.text ?? ""), which no node has"
    }
    if let name = workload.template.spec["nodeName"]?.text, !name.isEmpty {
      return "requires node \(name), which does not exist or does not meet its other constraints"
    }
    return "has a nodeSelector or node affinity that no node matches"
  }

  fileprivate func demandLocation(_ placement: Placement) -> Location? {
    let spec = workload.template.spec
    let affinity = spec["affinity"]["nodeAffinity"][
      "requiredDuringSchedulingIgnoredDuringExecution"]
    return missingLabel(placement)?.value.location ?? spec["nodeName"]?.location
      ?? affinity?.location ?? spec["nodeSelector"]?.location
  }
}
