import Flags
import Inventory
import Kubernetes

extension Etcd {
  static let knownGoodVersion = Rule(
    "etcd/known-good-version",
    title: "etcd runs a release without known data loss bugs",
    problem: "etcd release has a known data loss bug",
    severity: .high,
    why: """
      Some etcd releases can lose or corrupt data, and the damage is often noticed too late. In \
      3.5.0 to 3.5.2, members can diverge after a crash. In later releases, this can happen after \
      defragmentation or an upgrade to 3.6.
      """,
    fix: Fix(
      """
      Upgrade to the newest patch release of the same minor version, one member at a time. Pull \
      the image first. With kubeadm, also set etcd.local.imageTag in the ClusterConfiguration. \
      Remove that field before the next Kubernetes minor upgrade, or etcd stays at this version.
      """,
      with: [
        .openShift:
          "etcd is part of the OpenShift release, so update the cluster with oc adm upgrade.",
        .k3s: "etcd is part of k3s, so upgrade k3s, one server at a time.",
        .rke2: "etcd is part of the RKE2 release, so upgrade RKE2, one server at a time.",
      ]),
    needs: [.etcd], traits: [.flagsOnly],
    examples: """
      # passes
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: ↓registry.k8s.io/etcd:3.5.1-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
      """,
    further: """
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: ↓registry.k8s.io/etcd:3.5.9-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
      # fails
      -- etcdctl/member-list.txt --
      a1, started, etcd-1, https://etcd-1:2380, https://10.0.1.11:2379, false
      -- etcdctl/endpoint-status.txt --
      ↓https://10.0.1.11:2379, a1, 3.5.1, 20 MB, true, false, 4, 900, 900,
      # not assessed: the version is not known
      etcd-1$ etcd --name=etcd-1
      """,
    judging: \.etcd.configured
  ) { member, _ in
    guard let version = member.version else {
      return .notAssessed(missing: .etcdVersion)
    }
    guard let bad = Releases.etcdKnownBad(version) else { return .passes }
    let image = member.component?.pod?.containers.first { $0.image?.baseName == "etcd" }
    return .fails(
      "runs \(version), which has known bugs fixed in \(bad.fixedIn), including: \(bad.reason)",
      at: member.seen?.status?.location ?? image?.imageLocation)
  }
}
