import Certificates
import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let separateEtcdCA = Rule(
    "tls/separate-etcd-ca",
    title: "etcd has its own CA",
    problem: "etcd and API clients share a CA",
    severity: .medium,
    why: """
      etcd gives every client with a certificate from its CA full access to all data. If etcd and \
      the cluster share a CA, any kubelet certificate grants this access.
      """,
    fix: Fix(
      """
      Create a separate CA for etcd. Set --etcd-cafile, --trusted-ca-file and \
      --peer-trusted-ca-file to a new file with both CAs, and restart one host at a time. Only \
      then replace the certificates of etcd and its clients (--etcd-certfile). Finally, remove the \
      old CA from the file.
      """,
      .set("etcd-cafile")),
    aliases: ["CIS 2.7", "C-0159", "etcd_unique_ca"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --client-ca-file=/etc/kubernetes/pki/ca.crt \
      --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
      # fails
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt ↓--etcd-cafile=/pki/ca.crt
      """,
    further: """
      # fails: the API server has a CA for etcd, but etcd trusts the one of the cluster
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt --etcd-cafile=/pki/etcd/ca.crt
      cp-1$ etcd --name=cp-1 --listen-client-urls=https://10.0.1.11:2379 --client-cert-auth \
      ↓--trusted-ca-file=/pki/ca.crt
      # passes
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt --etcd-cafile=/pki/etcd/ca.crt
      cp-1$ etcd --name=cp-1 --listen-client-urls=https://10.0.1.11:2379 --client-cert-auth \
      --trusted-ca-file=/pki/etcd/ca.crt
      # passes: the CA of etcd is not in the input, only a file of the same name
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt --etcd-cafile=/pki/etcd/ca.crt
      -- hosts/cp-1/pki/ca.crt --
      <authority.crt>
      # not applicable
      cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt
      """,
    judging: \.apiServers
  ) { server, cluster in
    let own = verdict(
      ["etcd-cafile", "client-ca-file"], of: server, in: cluster,
      "uses the same CA for etcd and API clients")
    if case .fails = own { return own }
    guard let member = cluster.membersTrustingClients(of: server).first else {
      guard case .passes = own else { return own }
      return .passing(
        reading: ["trusted-ca-file"], of: cluster.etcd.members.compactMap(\.component))
    }
    return .fails(
      "shares its client CA with \(member.title), giving API client certificates full access",
      at: member["trusted-ca-file"].location,
      related: [Related("CA of API clients", at: server["client-ca-file"].location)])
  }
}

extension Cluster {
  /// The etcd members that trust the CA with which the API server verifies its clients.
  fileprivate func membersTrustingClients(of server: Component) -> [Component] {
    guard let path = server["client-ca-file"].value, !path.isEmpty else { return [] }
    let authority = trust.certificateFile(at: path, on: server.host)
    return etcd.members.compactMap(\.component).filter { process in
      guard authority != nil || process.host == server.host, !process.lacksConfigFile,
        process["client-cert-auth"].bool == true,
        let trusted = process["trusted-ca-file"].value
      else { return false }
      if process.host == server.host, trusted == path, process.seesHostFile(at: path),
        server.seesHostFile(at: path)
      {
        return true
      }
      guard let authority, let other = trust.certificateFile(at: trusted, on: process.host) else {
        return false
      }
      return authority.certificate.fingerprint == other.certificate.fingerprint
    }
  }
}

extension Component {
  /// Whether a path means the same file for the component as for its host.
  fileprivate func seesHostFile(at path: String) -> Bool {
    guard let pod else { return true }
    let mounts = pod.containers.flatMap(\.volumeMounts).filter {
      $0["mountPath"]?.text.map(path.isInside) ?? false
    }
    return mounts.contains { mount in
      pod.volumes.contains {
        $0["name"]?.text == mount["name"]?.text
          && $0["hostPath"]["path"]?.text?.plainPath == mount["mountPath"]?.text?.plainPath
      }
    }
  }
}
