import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let filesMountedByKubeadm = Rule(
    "versions/files-mounted-by-kubeadm",
    title: "kubeadm mounts the files that extra flags of the API server name",
    problem: "API server will not find a file",
    severity: .high,
    why: """
      kubeadm mounts only the directories with certificates into the pod of the API server. If a flag \
      names a file elsewhere, the API server does not start after kubeadm init, join or upgrade.
      """,
    fix: """
      Add the directory to apiServer.extraVolumes, with name, hostPath, mountPath and readOnly: true. For \
      a running cluster, also add it in the ConfigMap kubeadm-config of kube-system.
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
      # passes: the directory of the certificates is mounted anyway
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer:
        extraArgs: {encryption-provider-config: /etc/kubernetes/pki/keys.yaml}
      # not applicable: the API server creates its log itself
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      apiServer:
        extraArgs: [{name: audit-log-path, value: /var/log/audit.log}]
      """,
    judging: \.kubeadmConfigurations
  ) { configuration, cluster in
    let node = configuration.object.node
    let files = configuration.arguments.filter { flag, value in
      ["file", "-config", "-certificate", "-certificate-authority", "-key"].contains(
        where: flag.hasSuffix)
        && value.text?.hasPrefix("/") == true && !flag.hasPrefix("etcd-")
    }
    if files.isEmpty { return .notApplicable }
    let own =
      [node["certificatesDir"].given]
      + node["apiServer"]["extraVolumes"].items.map { $0["mountPath"] }
    let mounted =
      alwaysMounted + (node["certificatesDir"].given == nil ? ["/etc/kubernetes/pki"] : [])
      + own.compactMap { $0?.text }
    guard
      let (flag, value) = files.first(where: {
        !mounted.contains(where: ($0.value.text ?? "").isInside)
      })
    else { return .passes }
    if cluster.hasKubeadmPatches { return .notAssessed(missing: .other("the patches of kubeadm")) }
    return .fails(
      "sets --\(flag) to \(value.text ?? ""), which no volume of the API server contains",
      at: value.location
    ).relying(on: own + [node["apiServer"]["extraVolumes"]].filter { $0?.isSequence == false })
  }

  /// kubernetes `cmd/kubeadm/app/phases/controlplane/volumes.go`; some only where the host has them.
  private static let alwaysMounted = [
    "/etc/ssl/certs", "/etc/pki", "/etc/ca-certificates",
    "/usr/share/ca-certificates", "/usr/local/share/ca-certificates",
  ]
}
