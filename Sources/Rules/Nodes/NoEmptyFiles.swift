import Flags
import Inventory
import Text

extension Nodes {
  static let noEmptyFiles = Rule(
    "nodes/no-empty-files",
    title: "Certificates and configuration files of components are not empty",
    problem: "Component needs a file that is empty",
    severity: .high, urgency: .broken,
    why: """
      A file that is written while the disk is full, or just before a power failure, can end up \
      empty. The running component keeps what it has loaded, and fails at its next restart.
      """,
    fix: """
      Check the size of the file on the host: only this copy may be empty. If the original is empty \
      too, do not restart the component. Free disk space, then restore the file from a backup of \
      this host, or let the installer write it again.
      """,
    examples: """
      # fails
      cp-1$ kube-apiserver ↓--tls-cert-file=/etc/kubernetes/pki/apiserver.crt
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      # passes
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/apiserver.crt
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
      <server.crt>
      """,
    further: """
      # not assessed: the empty file is on another host
      cp-1$ kube-apiserver --tls-cert-file=/etc/kubernetes/pki/apiserver.crt
      -- hosts/cp-2/etc/kubernetes/pki/apiserver.crt --
      # fails
      w-1$ kubelet ↓--config=/var/lib/kubelet/config.yaml
      -- hosts/w-1/var/lib/kubelet/config.yaml --
      # fails
      -- KubeletConfiguration --
      authentication.x509.clientCAFile: ↓/etc/kubernetes/pki/ca.crt
      -- hosts/w-1/etc/kubernetes/pki/ca.crt --
      # not applicable: people empty private keys before they share a copy
      cp-1$ kube-apiserver --tls-private-key-file=/etc/kubernetes/pki/apiserver.key
      -- hosts/cp-1/etc/kubernetes/pki/apiserver.key --
      """,
    judging: \.everyComponent
  ) { component, cluster in
    guard component.isFromFolderOfHost else { return .notApplicable }
    var faults = Faults()
    var verdict = Verdict.notApplicable
    var isMissing = false
    for name in requiredFiles {
      let option = component[name]
      guard option.isSet, let path = option.value.map(component.hostPath), !path.isEmpty else {
        continue
      }
      switch cluster.inputs.sizesOfHostFiles[component.host + path] {
      case nil: isMissing = true
      case 0:
        faults.add(Verdict.fails("needs \(path), which is empty", at: option.location), as: name)
      default: verdict = .passes
      }
    }
    if isMissing {
      verdict = .notAssessed(missing: .other("the files that the components' flags name"))
    }
    return faults.verdict ?? verdict
  }

  /// Options for files without secrets, which nobody has a reason to empty in a copy.
  private static let requiredFiles: [String] = [
    "config", "config-file", "audit-policy-file", "tls-cert-file", "client-ca-file", "etcd-cafile",
    "etcd-certfile", "kubelet-client-certificate", "kubelet-certificate-authority",
    "proxy-client-cert-file", "requestheader-client-ca-file", "root-ca-file",
    "cluster-signing-cert-file", "cert-file", "peer-cert-file", "trusted-ca-file",
    "peer-trusted-ca-file",
  ]
}
