import Text
import YAML

extension Workload {
  /// Whether it is part of the control plane: a static Pod or one of the cluster's own workloads.
  public var isControlPlanePart: Bool {
    // Only the manifest of a static Pod can have no name: the kubelet sets it.
    if kind == "Pod" && name.isEmpty { return true }
    guard namespace == "kube-system" else { return false }
    let parts = [
      "kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd", "kube-vip",
      "kube-proxy", "kube-addon-manager",
    ]
    return kind == "Pod"
      ? isStaticBalancer || parts.contains { name.hasPrefix($0) } : parts.contains(name)
  }

  /// Whether it runs HAProxy or keepalived as in docs/ha-considerations.md of kubernetes/kubeadm:
  /// on the node's network, and without privileged mode.
  private var isStaticBalancer: Bool {
    let image = program?.baseName
    guard image == "haproxy" || image == "keepalived", !isOwned || isStaticPod else { return false }
    return template.hostNetwork && template.spec["hostPID"]?.bool != true
      && template.containers.count == 1 && !template.containers.contains(where: \.isPrivileged)
  }
}
