import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let filesMountedByKubeadm = Rule(
    "versions/files-mounted-by-kubeadm",
    title: "Files in the API server's extraArgs are mounted into its pod",
    problem: "File is not mounted into the API server",
    severity: .high, urgency: .broken,
    why: """
      kubeadm mounts only the certificate directories into the API server pod. If a flag points to \
      a file elsewhere, the API server does not start after kubeadm init, join or upgrade.
      """,
    fix: """
      Add the file (pathType: File), or a directory with only such files, to \
      apiServer.extraVolumes, with name, hostPath and mountPath. The audit log directory must be \
      writable. For a running cluster, also add it to the kubeadm-config ConfigMap in kube-system.
      """,
    examples: """
      # fails
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: audit-policy-file, value: ↓/etc/kubernetes/audit/policy.yaml}]
      # passes
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: audit-policy-file, value: /etc/kubernetes/audit/policy.yaml}]
        extraVolumes:
        - {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true}
      # fails, mitigated: only the audit log is not on a volume
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: audit-log-path, value: ↓/var/log/audit.log}]
      """,
    further: """
      # passes: the directory of the certificates is mounted anyway
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer:
        extraArgs: {encryption-provider-config: /etc/kubernetes/pki/keys.yaml}
      # fails
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: audit-log-path, value: /var/log/audit/log}]
        extraVolumes: [{name: log, hostPath: /var/log/audit, mountPath: /var/log/audit, readOnly: ↓true}]
      # fails: only the CA directories of /etc/pki are mounted
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: oidc-ca-file, value: ↓/etc/pki/oidc/ca.crt}]
      """,
    judging: \.kubeadmConfigurations
  ) { configuration, cluster in
    let node = configuration.object.node
    let paths = configuration.arguments.filter { $0.value.text?.hasPrefix("/") == true }
    let log = paths.first {
      $0.flag == "audit-log-path" && $0.value.text?.hasPrefix("/dev/") == false
    }
    let files =
      paths.filter { flag, _ in
        ["file", "-config", "-certificate", "-certificate-authority", "-key"].contains(
          where: flag.hasSuffix) && !flag.hasPrefix("etcd-")
      } + [log].compactMap(\.self)
    if files.isEmpty { return .notApplicable }
    let list = node["apiServer"]["extraVolumes"]
    let folders = list.items.map { $0["mountPath"] } + [node["certificatesDir"]]
    if list.isUnknown || folders.contains(where: \.isUnknown) {
      return .notAssessed(missing: .finalValues)
    }
    // kubeadm mounted all of /etc/pki before 1.31.
    let usual = (cluster.version?.minor ?? 31) < 31 ? alwaysMounted + ["/etc/pki"] : alwaysMounted
    let mounted =
      usual + folders.compactMap { $0?.text }
      + (node["certificatesDir"].given == nil ? ["/etc/kubernetes/pki"] : [])
    let ofLog = list.items.filter { volume in
      volume["mountPath"]?.text.map { log?.value.text?.isInside($0) == true } ?? false
    }
    if let locked = ofLog.first?["readOnly"], ofLog.allSatisfy({ $0["readOnly"]?.bool == true }) {
      return .fails(
        "mounts the audit log read-only, so the API server does not start", at: locked.location,
        fix: "Remove readOnly from this volume.")
    }
    guard
      let (flag, value) = files.first(where: {
        !mounted.contains(where: ($0.value.text ?? "").isInside)
      })
    else { return .passes }
    if cluster.hasKubeadmPatches { return .notAssessed(missing: .other("the kubeadm patches")) }
    return .fails(
      "sets --\(flag) to \(value.text ?? ""), but that path is not mounted into the API server's pod",
      at: value.location
    ).mitigated(by: flag == log?.flag ? "only the log is lost with the container" : nil)
  }

  /// kubernetes `cmd/kubeadm/app/phases/controlplane/volumes.go`; some only where the host has them.
  private static let alwaysMounted = [
    "/etc/ssl/certs", "/etc/pki/ca-trust", "/etc/pki/tls/certs", "/etc/ca-certificates",
    "/usr/share/ca-certificates", "/usr/local/share/ca-certificates",
  ]
}
