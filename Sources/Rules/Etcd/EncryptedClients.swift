import Inventory
import Text

extension Etcd {
  static let encryptedClients = Rule(
    "etcd/encrypted-clients",
    title: "etcd serves clients over TLS only",
    problem: "etcd serves clients without TLS",
    severity: .critical, urgency: .open,
    why: """
      Anyone who can reach an etcd port without TLS can bypass the API server, read every Secret \
      and change every object. etcd cannot require client certificates on an http:// URL.
      """,
    fix: Fix(
      """
      Set --cert-file, --key-file and --trusted-ca-file, and add https:// URLs to \
      --listen-client-urls and --advertise-client-urls. Give the API servers the https:// URLs and \
      a client certificate, then remove the http:// URLs (127.0.0.1 may keep one). If kubeadm \
      runs etcd, remove both URL options from etcd.local.extraArgs: its defaults use TLS.
      """,
      .set("cert-file"),
      .set("key-file"),
      .set("trusted-ca-file")),
    aliases: ["CIS 2.1", "C-0153", "KCV-0042", "CKV_K8S_116", "etcd_cert_file", "etcd_key_file"],
    needs: [.etcd],
    traits: [.flagsOnly, .reads(["listen-client-urls", "advertise-client-urls"])],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 \
      --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.11:2379
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--listen-client-urls=http://0.0.0.0:2379
      """,
    further: """
      # not assessed: etcd/no-plain-loopback reports http:// on 127.0.0.1
      etcd-1$ etcd --name=etcd-1 \
      --listen-client-urls=https://10.0.1.11:2379,http://127.0.0.1:4001
      # fails
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://0.0.0.0:2379 \
      ↓--advertise-client-urls=http://10.0.1.11:2379
      # passes: the default is localhost
      etcd-1$ etcd --name=etcd-1
      """,
    judging: \.etcd.configured
  ) { member, cluster in
    judge(member, .etcdClient, in: cluster) { row in
      let verdict: Verdict = row.encrypted.verdict("serves clients \(row.encrypted.words)")
      guard case .passes = verdict else { return verdict }
      let loopback = member.component?.plainURL("listen-client-urls", besidesLoopback: false)
      return loopback == nil ? .passes : .reportedElsewhere
    }
  }
}
