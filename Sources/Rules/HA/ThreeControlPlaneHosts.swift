import Inventory
import Text

extension HA {
  static let threeControlPlaneHosts = Rule(
    "ha/three-control-plane-hosts",
    title: "The control plane runs on at least three hosts",
    problem: "Fewer than three control-plane hosts",
    severity: .critical,
    why: """
      If the only control-plane host fails, you cannot change the cluster: scheduling stops, \
      failed pods are not replaced, and kubectl does not work. Two hosts are no better, because \
      etcd needs both.
      """,
    fix: Fix(
      """
      Join control-plane hosts in separate failure domains, one at a time, until there are three. With \
      kubeadm, first set controlPlaneEndpoint and add it to the API server's certificate (see \
      kready explain ha/balanced-endpoint). Run kubeadm init phase upload-certs --upload-certs. \
      Then print the join command with kubeadm token create --print-join-command --certificate-key \
      KEY.
      """,
      with: Installer.growth),
    aliases: ["POP-712", "three_control_plane_nodes", "control plane redundancy"],
    needs: [.controlPlane],
    traits: [.availability],
    examples: """
      # passes
      -- Node cp-{1..3} --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      # fails
      -- Node ↓cp-1 --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      -- Node w-{1..2} --
      """,
    further: """
      # passes
      cp-{1..3}$ kube-apiserver --secure-port=6443
      # fails, complete
      cp-1$ ↓kube-apiserver --etcd-servers=https://127.0.0.1:2379
      # fails: the inventory names all hosts
      -- inventory.ini --
      [kube_control_plane]
      ↓cp-1
      [etcd]
      cp-1
      w-1
      w-2
      # passes: one entry of talhelper stands for three machines
      -- talconfig.yaml --
      clusterName: shop
      endpoint: https://10.0.1.10:6443
      nodes: [{hostname: cp, ipAddress: "10.0.1.11, 10.0.1.12,10.0.1.13", controlPlane: true, ignoreHostname: true}]
      # fails
      -- Node ↓cp-1 --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      -- Node cp-2 --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      cp-2$ kube-apiserver --secure-port=6443
      # not assessed: other hosts may be missing from the inputs
      cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      """,
    judging: \.controlPlane
  ) { _, cluster in
    let hosts = cluster.controlPlaneHosts
    if hosts.count >= 3 { return .passes }
    guard hosts.count == 2 && !cluster.hasSignsOfMoreHosts || cluster.tellsOfEveryControlPlaneHost
    else {
      return .notAssessed(missing: .controlPlane)
    }
    let scope = cluster.knowsOnlyCollectedHosts ? " in the input" : ""
    if hosts.count == 1 {
      let isNamed = hosts[0].name != Host.nameless && !hasPlaceholder(hosts[0].name)
      let name = isNamed ? hosts[0].name : "it"
      return .fails(
        "runs on only 1 host\(scope): if \(name) fails, nothing in the cluster can be changed"
      )
    }
    let loss = lossOfEtcd(withOneOf: hosts.map(\.name), in: cluster.etcd.main)
    return .fails(
      "runs on only 2 hosts\(scope): \(loss ?? "if one is down, only one is left")",
      related: hosts.dropFirst().map { Related("the other host", at: $0.subjectLocation) }
    ).mitigated(by: loss == nil ? "etcd keeps quorum if either host fails" : nil)
  }

  /// How the failure of one of two hosts stops etcd; nil if it keeps its quorum.
  private static func lossOfEtcd(withOneOf hosts: [String], in etcd: EtcdCluster?) -> String? {
    if let only = etcd?.voters.first, etcd?.voters.count == 1 {
      return "the API stops if \(only.host ?? only.name) fails, because it has the only etcd member"
    }
    guard let etcd, etcd.voters.count > 2 else { return needsBoth }
    let heavy = hosts.filter { host in
      etcd.voters.count { $0.host == host } > etcd.tolerance
    }
    if heavy.count == 1 {
      return "\(heavy[0]) runs most etcd members, so the API stops if it fails"
    }
    return heavy.isEmpty ? nil : needsBoth
  }

  private static let needsBoth = "etcd needs both, so the API stops if one fails"
}
