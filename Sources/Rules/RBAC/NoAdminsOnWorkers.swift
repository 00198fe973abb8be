import Flags
import Inventory
import Kubernetes
import Text

extension RBAC {
  static let noAdminsOnWorkers = Rule(
    "rbac/no-admins-on-workers",
    title: "Worker nodes have no administrator kubeconfig",
    problem: "Administrator kubeconfig on a worker node",
    severity: .high,
    why: """
      Anyone who breaks out of a container on the node can read the file and take over the \
      cluster. A client certificate cannot be revoked before it expires.
      """,
    fix: """
      Check that the kubelet does not use this file, and give other programs that use it their own \
      account. Then delete the file from the node. If it may have been read, replace the cluster CA.
      """,
    examples: """
      cp-1$ kube-apiserver --secure-port=6443
      w-1$ kubelet --max-pods=110
      # fails
      -- hosts/w-1/etc/kubernetes/admin.conf --
      apiVersion: v1
      kind: Config
      users: [{name: admin, user: {client-certificate-data: ↓<administrator.crt>}}]
      # passes
      -- hosts/w-1/etc/kubernetes/kubelet.conf --
      apiVersion: v1
      kind: Config
      users: [{name: node, user: {client-certificate-data: <client-only.crt>}}]
      """,
    further: """
      # not applicable: the scheduler's file shows that it is a control-plane host
      -- hosts/w-1/etc/kubernetes/admin.conf --
      apiVersion: v1
      kind: Config
      users: [{name: admin, user: {client-certificate-data: <administrator.crt>}}]
      -- hosts/w-1/etc/kubernetes/scheduler.conf --
      apiVersion: v1
      kind: Config
      users: [{name: scheduler, user: {}}]
      # not applicable: kubeadm writes it on each control-plane host
      -- hosts/cp-1/etc/kubernetes/admin.conf --
      apiVersion: v1
      kind: Config
      users: [{name: admin, user: {client-certificate-data: <administrator.crt>}}]
      """,
    judging: \.kubeconfigs
  ) { kubeconfig, cluster in
    // Where no control-plane host is known, any host could be one.
    guard let host = kubeconfig.host.flatMap(cluster.host(named:)), !host.isControlPlane,
      host.component(.kubelet) != nil, host.component(.etcd) == nil,
      !cluster.controlPlaneHosts.isEmpty,
      host.node != nil
        || !cluster.kubeconfigs.contains(where: { $0.host == host.name && $0.isOfControlPlane })
    else { return .notApplicable }
    var faults = Faults()
    for user in kubeconfig.users {
      guard let group = user.administratorGroup else { continue }
      faults.add(
        Verdict.fails(
          "on worker \(host.name) has a client certificate for the group \(group)",
          at: user.certificateLocation,
          fix: kubeconfig.fileName.hasSuffix("kubelet.conf")
            ? "Drain the node and rejoin it, so that the kubelet is issued its own certificate. If the file may have been read, replace the cluster CA."
            : nil), as: "certificate of \(user.name)")
    }
    return faults.verdict ?? .passes
  }
}
