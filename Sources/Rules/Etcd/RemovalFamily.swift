import Engine
import Inventory

extension Etcd {
  /// A fix that begins with `goal` and says how each installer removes a member. With `etcdctl` alone,
  /// the host would go on running a control plane without its etcd.
  static func removingMembers(_ goal: String) -> Fix {
    let ways: [Installer: String] = [
      .kubeadm: "drain its node, run kubeadm reset on it, and delete the Node.",
      .talos: """
      run talosctl reset --nodes ADDRESS, which also erases the machine's disks. Then delete the \
      Node, and its machine configuration.
      """,
      .kubespray: """
      run ansible-playbook remove-node.yml -e node=HOST, delete the host from the inventory, run \
      cluster.yml, and remove its address from --etcd-servers. The host must not be the first in \
      its group.
      """,
      .k3s: "drain its node, stop k3s on it, and delete the Node.",
      .rke2: "drain its node, stop rke2-server on it, and delete the Node.",
      .clusterAPI: "lower spec.replicas of the KubeadmControlPlane.",
    ]
    let start = "\(goal) To remove a member, take a snapshot and"
    return Fix(
      "\(start) run etcdctl member remove ID. Then remove its address from --etcd-servers.",
      with: ways.mapValues {
        "\(start) \($0) This applies to members on control-plane nodes; remove an external etcd member with etcdctl member remove ID."
      })
  }
}
