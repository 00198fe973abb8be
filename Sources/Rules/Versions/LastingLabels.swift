import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let lastingLabels = Rule(
    "versions/lasting-labels",
    title: "Nothing selects nodes by a label or taint that Kubernetes removes",
    problem: "Selects nodes by a removed label",
    severity: .high,
    why: """
      Kubernetes 1.24 removes the label node-role.kubernetes.io/master from nodes, and 1.25 \
      removes the taint of the same name. A selector that uses the label then matches no node: \
      network plugins lose their routes, and pods stay Pending.
      """,
    fix: """
      Use node-role.kubernetes.io/control-plane instead. Nodes on Kubernetes 1.20 and later \
      already have this label; add the new toleration alongside the old one.
      """,
    examples: """
      -- Node cp-1 --
      metadata.labels: {node-role.kubernetes.io/master: "", node-role.kubernetes.io/control-plane: ""}
      status.nodeInfo.kubeletVersion: v1.23.17
      # fails: the selectors of any extension count
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {nodeSelector: all(), peerSelector: ↓has(node-role.kubernetes.io/master)}
      # passes
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {peerSelector: has(node-role.kubernetes.io/control-plane)}
      # fails, mitigated: kubeadm does not set the label
      -- no Node cp-1 --
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.34.1
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {nodeSelector: all(), peerSelector: ↓has(node-role.kubernetes.io/master)}
      """,
    further: """
      # fails
      -- input.yaml --
      apiVersion: metallb.io/v1beta1
      kind: L2Advertisement
      metadata: {name: a, namespace: shop}
      spec:
        nodeSelectors:
        - matchLabels: {↓node-role.kubernetes.io/master: ""}
      # fails
      -- Deployment --
      spec.template.spec.nodeSelector: {node-role.kubernetes.io/master: ↓""}
      # fails: the network of the control plane needs the new toleration
      -- DaemonSet --
      spec.template.spec:
        tolerations:
        - {key: ↓node-role.kubernetes.io/master, effect: NoSchedule}
        containers:
        - {name: flannel, image: docker.io/flannel/flannel:v0.27.4}
      # fails: k3s 1.34 no longer sets the label
      -- Node cp-1 --
      metadata.labels: {node-role.kubernetes.io/control-plane: "true"}
      status.nodeInfo.kubeletVersion: v1.34.1+k3s1
      -- input.yaml --
      apiVersion: upgrade.cattle.io/v1
      kind: Plan
      metadata: {name: servers, namespace: shop}
      spec: {version: v1.34.2+k3s1, nodeSelector: {matchLabels: {↓node-role.kubernetes.io/master: "true"}}}
      # fails: the nodes have lost the label
      -- Node cp-1 --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      status.nodeInfo.kubeletVersion: v1.34.1
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {nodeSelector: all(), peerSelector: ↓has(node-role.kubernetes.io/master)}
      # passes: either label is enough
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec:
        peerSelector: has(node-role.kubernetes.io/master) || has(node-role.kubernetes.io/control-plane)
      # passes: the nodes still have the label, which some installers add
      -- Node cp-1 --
      metadata.labels: {node-role.kubernetes.io/master: "", node-role.kubernetes.io/control-plane: ""}
      status.nodeInfo.kubeletVersion: v1.34.1
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {peerSelector: has(node-role.kubernetes.io/master)}
      # not assessed: the nodes may have the label
      -- no Node cp-1 --
      -- input.yaml --
      apiVersion: crd.projectcalico.org/v1
      kind: BGPPeer
      metadata: {name: a}
      spec: {peerSelector: has(node-role.kubernetes.io/master)}
      """,
    judging: \.selectorsOfMasters
  ) { object, cluster in
    let found = RemovedLabel.use(in: object)
    guard let found else { return .passes }
    // These label the nodes on their own (the machine configurations of OpenShift, the kubelet flags
    // of the others).
    let keepers: [Installer?] = [.openShift, .hyperShift, .tectonic, .typhoon, .bootkube, .kubeAWS]
    if keepers.contains(cluster.installer) { return .notApplicable }
    // So did k3s and RKE2 until 1.34 (k3s-io/k3s, pull request 12395; rancher/rke2, issue 7042).
    let isOfRancher =
      [.k3s, .rke2].contains(cluster.installer)
      || cluster.objects("Plan", group: "upgrade.cattle.io").prefix(20).contains {
        $0.spec["version"]?.text.map { $0.holds("k3s") || $0.holds("rke2") } == true
      }
    if isOfRancher, cluster.version?.minor ?? 0 < 34 { return .notApplicable }
    // Before 1.20, nodes have no other label to select by.
    if let version = cluster.version, version.minor < 20 { return .notApplicable }
    let masters = cluster.controlPlaneNodes
    let isLabelled = masters.contains { $0.labels[OldNames.master] != nil }
    let words = found.isTaint ? "tolerates only the taint" : "selects nodes by the label"
    if let version = cluster.version, version.minor < 24 {
      return .fails(
        "\(words) \(OldNames.master), which Kubernetes 1.\(found.isTaint ? 25 : 24) removes",
        at: found.location)
    }
    if isLabelled { return .passes }
    if masters.isEmpty, cluster.installer == .kubeadm, cluster.version != nil,
      object.template == nil || object.template?.spec["nodeSelector"][OldNames.master] != nil,
      !found.isTaint
    {
      return .fails(
        "\(words) \(OldNames.master), which kubeadm no longer sets", at: found.location
      ).mitigated(by: "the label may have been added to nodes that are not in the input")
    }
    if masters.isEmpty { return .notAssessed(missing: .nodes) }
    // workloads/matching-nodes tells of pods that fit no node.
    if object.template != nil, !found.isTaint { return .notApplicable }
    return .fails("\(words) \(OldNames.master), which no node has", at: found.location)
  }
}

/// Where an object names the old label or taint of the control plane, and not the new one.
private struct RemovedLabel {
  let location: Location
  let isTaint: Bool

  /// Texts longer than this are no selectors.
  private static let longestSelector = 4096

  static func use(in object: Object) -> RemovedLabel? {
    if let template = object.template {
      let old = OldNames.find(in: object).first { $0.old == OldNames.master }
      return old.map { RemovedLabel(location: $0.location, isTaint: false) }
        ?? toleration(of: template, in: object)
    }
    var pending = object.node.entries.filter {
      !["apiVersion", "kind", "metadata", "status"].contains($0.key)
    }.map(\.value)
    var first: Location?
    while let node = pending.popLast() {
      for entry in node.entries {
        if entry.key == OldNames.controlPlane { return nil }
        if entry.key == OldNames.master { first = first ?? entry.keyLocation }
        // A toleration alone does not say where something runs.
        if entry.key != "tolerations" && !entry.key.hasSuffix("Tolerations") {
          pending.append(entry.value)
        }
      }
      pending += node.items
      guard let text = node.string, text.utf8.count < longestSelector else { continue }
      if text.holds("node-role.kubernetes.io/control-plane") { return nil }
      if text.holds("node-role.kubernetes.io/master") { first = first ?? node.location }
    }
    return first.map { RemovedLabel(location: $0, isTaint: false) }
  }

  /// Without the network of its node, the control plane is cut off from the pods.
  private static func toleration(of template: PodTemplate, in object: Object) -> RemovedLabel? {
    guard let workload = Workload(object), NodeAgent.of(workload) == .network,
      !template.tolerates(key: OldNames.controlPlane, effect: "NoSchedule"),
      let old = template.tolerations.compactMap({ $0["key"] }).first(where: {
        $0.text == OldNames.master
      })
    else { return nil }
    return RemovedLabel(location: old.location, isTaint: true)
  }
}

extension Cluster {
  /// The workloads and custom resources in files that name the old label.
  fileprivate var selectorsOfMasters: [Object] {
    var files: [ObjectIdentifier: Bool] = [:]
    return objects.filter { object in
      let file = ObjectIdentifier(object.file)
      let holds =
        files[file] ?? object.file.bytes.holds("node-role.kubernetes.io/master")
      files[file] = holds
      if !holds || object.kind == "Node" || object.isOwned { return false }
      // Policies name labels to say who may use them.
      let isPolicy = ["kyverno.io", "gatekeeper.sh"].contains { object.group.hasSuffix($0) }
      return object.template != nil || !Object.isOfKubernetes(object, in: self) && !isPolicy
    }
  }
}

extension Object {
  fileprivate var isOwned: Bool { controller != nil }
}
