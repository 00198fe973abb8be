public import Engine
public import Inventory
import Text
import YAML

extension RBAC {
  static let privateAdminKubeconfig = Rule(
    "rbac/private-admin-kubeconfig",
    title: "Not every local user can read the administrator kubeconfig of k3s or RKE2",
    problem: "Administrator kubeconfig is world-readable",
    severity: .medium,
    why: """
      Every account and service on the host can copy the file and take over the cluster. Its client \
      certificate cannot be revoked before it expires.
      """,
    fix: """
      First give each user or script that reads the file without sudo its own kubeconfig. Then set \
      write-kubeconfig-mode to "0600", and restart the servers one at a time.
      """,
    examples: """
      # passes
      -- hosts/cp-1/etc/rancher/k3s/config.yaml --
      write-kubeconfig-mode: "0600"
      # fails
      -- hosts/cp-1/etc/rancher/k3s/config.yaml --
      write-kubeconfig-mode: ↓"0644"
      """,
    further: """
      # fails
      -- hosts/cp-1/etc/rancher/rke2/config.yaml --
      write-kubeconfig-mode: ↓644
      # passes: YAML makes 420 of this number, and the mode is 0420
      -- hosts/cp-1/etc/rancher/k3s/config.yaml --
      write-kubeconfig-mode: 0644
      # not applicable
      -- hosts/cp-1/etc/rancher/k3s/config.yaml --
      cluster-init: true
      """,
    judging: kubeconfigModes
  ) { setting, _ in
    // A flag or K3S_KUBECONFIG_MODE may still set it.
    guard let value = setting.value else { return .notApplicable }
    // k3s, `pkg/server/server.go`, `writeKubeConfig`.
    let text: String = value.int.map { String($0) } ?? value.text ?? ""
    guard let mode = Int(text, radix: 8) else { return .notAssessed(missing: .finalValues) }
    return mode & 0o004 == 0
      ? .passes
      : .fails(
        "lets every local user read the administrator kubeconfig (write-kubeconfig-mode is \(text))",
        at: value.location)
  }

  private static func kubeconfigModes(_ cluster: Cluster) -> [RancherSetting] {
    cluster.rancherServers(setting: "write-kubeconfig-mode")
  }
}

extension RancherSetting: Subject {
  public var title: String { installer.displayName + (host.map { " on \($0)" } ?? "") }
  public var hostName: String? { host }
}
