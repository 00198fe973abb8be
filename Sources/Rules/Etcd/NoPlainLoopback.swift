import Inventory
import Text

extension Etcd {
  static let noPlainLoopback = Rule(
    "etcd/no-plain-loopback",
    title: "etcd requires client certificates on the loopback address too",
    problem: "etcd is open to every process on its host",
    severity: .medium, urgency: .open,
    why: """
      If etcd listens on 127.0.0.1 without TLS, every process on the host can read all Secrets and \
      change all objects. So can every pod that uses the host network.
      """,
    fix: Fix(
      """
      If etcd has no certificate for 127.0.0.1, set one with --cert-file and --key-file. Set \
      --trusted-ca-file and --client-cert-auth=true, and use https:// on 127.0.0.1 too. At the \
      same time, change --etcd-servers for the API server on this host to https://, and set its \
      --etcd-cafile, --etcd-certfile and --etcd-keyfile.
      """,
      .set("trusted-ca-file"),
      .set("client-cert-auth", to: "true")),
    needs: [.etcd],
    traits: [.flagsOnly, .reads(["listen-client-urls"])],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 \
      --listen-client-urls=https://127.0.0.1:2379,https://10.0.1.11:2379
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--listen-client-urls=http://127.0.0.1:2379
      """,
    further: """
      # fails
      etcd-1$ etcd --name=etcd-1 \
      ↓--listen-client-urls=https://10.0.1.11:2379,http://127.0.0.1:4001
      # passes: metrics and health checks have a separate listener
      etcd-1$ etcd --name=etcd-1 --listen-client-urls=https://10.0.1.11:2379 \
      --listen-metrics-urls=http://127.0.0.1:2381
      # not applicable: etcd/encrypted-clients reports http:// on a network address
      etcd-1$ etcd --name=etcd-1 \
      --listen-client-urls=http://0.0.0.0:2379,http://127.0.0.1:2379
      """,
    judging: \.etcd.configured
  ) { member, _ in
    judge(member) { process in
      let isOpen = process.plainURL("listen-client-urls", besidesLoopback: true) != nil
      guard process.names("listen-client-urls"), !isOpen else { return .notApplicable }
      guard let url = process.plainURL("listen-client-urls", besidesLoopback: false) else {
        return .passes
      }
      return .fails(
        "accepts clients without TLS or authentication at \(url.text)", at: url.location)
    }
  }
}
