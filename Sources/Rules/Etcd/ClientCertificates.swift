import Flags
import Inventory
import Text

extension Etcd {
  static let clientCertificates = Rule(
    "etcd/client-certificates",
    title: "etcd requires client certificates",
    problem: "etcd does not require client certificates",
    severity: .critical, urgency: .open,
    why: """
      TLS alone does not authenticate clients: without client certificates, anyone who can reach \
      port 2379 can read every Secret and become a cluster administrator.
      """,
    fix: Fix(
      """
      First give every client a certificate: the API servers (--etcd-certfile and --etcd-keyfile), \
      backup jobs and monitoring. Replace any --auto-tls with --cert-file and --key-file. Then set \
      --client-cert-auth=true on each etcd member, and --trusted-ca-file to the CA that signed \
      these certificates (/etc/kubernetes/pki/etcd/ca.crt with kubeadm). In a configuration file, \
      both belong below client-transport-security.
      """,
      .set("client-cert-auth", to: "true"),
      .set("trusted-ca-file")),
    aliases: ["CIS 2.2", "C-0154", "KCV-0043", "CKV_K8S_117", "etcd_client_cert_auth"],
    needs: [.etcd], traits: [.flagsOnly],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://10.0.1.11:2379 \
      --client-cert-auth=true --trusted-ca-file=/ca.crt
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--listen-client-urls=https://10.0.1.11:2379 \
      --cert-file=/server.crt --key-file=/server.key
      """,
    further: """
      # passes: --trusted-ca-file alone already requires a client certificate
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://10.0.1.11:2379 \
      --trusted-ca-file=/ca.crt
      # fails: with a self-signed certificate, etcd ignores both flags
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://10.0.1.11:2379 ↓--auto-tls \
      --client-cert-auth=true --trusted-ca-file=/ca.crt
      # fails: at the top of its configuration file, etcd ignores both fields
      etcd-1$ etcd --config-file=/etc/etcd/etcd.conf.yml
      -- hosts/etcd-1/etc/etcd/etcd.conf.yml --
      name: etcd-1
      data-dir: /var/lib/etcd
      listen-client-urls: ↓https://10.0.1.11:2379
      client-transport-security: {cert-file: /server.crt, key-file: /server.key}
      client-cert-auth: true
      trusted-ca-file: /ca.crt
      # passes: with a certificate, etcd ignores --auto-tls
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://10.0.1.11:2379 --auto-tls \
      --cert-file=/server.crt --client-cert-auth=true --trusted-ca-file=/ca.crt
      # not applicable: etcd/encrypted-clients reports listeners without TLS
      etcd-{1..3}$ etcd --name=etcd-# --listen-client-urls=http://10.0.1.11:2379
      """,
    judging: \.etcd.configured
  ) { member, cluster in
    judge(member, .etcdClient, in: cluster) { row in
      guard row.encrypted.value == .yes else { return .notApplicable }
      // etcd/own-client-ca reports members that accept certificates from any CA.
      if let process = member.component, process["client-cert-auth"].bool == true,
        process["auto-tls"].bool != true || process.names("cert-file")
      {
        return .passes
      }
      return row.clientAuthenticated.verdict(
        "does not authenticate clients: \(row.clientAuthenticated.words)")
    }
  }
}
