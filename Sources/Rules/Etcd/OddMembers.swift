import Flags
import Inventory

extension Etcd {
  static let oddMembers = Rule(
    "etcd/odd-members",
    title: "etcd has an odd number of voting members",
    problem: "Even number of etcd members",
    severity: .high,
    why: """
      Four members need three votes and tolerate one failure, just like three members. The fourth \
      member only makes failures more likely and writes slower, and a two-two network partition \
      stops both sides.
      """,
    fix: removingMembers("Run 3 or 5 voting members: add one, or remove one."),
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380,\
      etcd-4=https://etcd-4:2380
      """,
    further: """
      # not assessed: d may have replaced a
      -- hosts/d/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - image: registry.k8s.io/etcd:3.6.14-0
          command: [etcd, --name=d, --initial-cluster-state=existing,
            "--initial-cluster=a=https://a:2380,b=https://b:2380,c=https://c:2380,d=https://d:2380"]
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380,\
      etcd-4=https://etcd-4:2380,etcd-5=https://etcd-5:2380,etcd-6=https://etcd-6:2380
      # not applicable: etcd/quorum-size reports fewer than three members
      etcd-{1..2}$ etcd --name=etcd-# \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      """,
    judging: \.etcdClusters
  ) { etcd, cluster in
    let count = etcd.voters.count
    if count < 3 { return .notApplicable }
    if count % 2 == 1 { return .passes }
    // kubeadm join writes down the members of that moment, which include those that it replaces.
    let hasJoined = etcd.voters.contains {
      $0.component?.source == .staticPod
        && $0.component?["initial-cluster-state"].value == "existing"
    }
    if hasJoined, !etcd.lists.contains(where: \.isAuthoritative),
      etcd.voters.contains(where: {
        $0.component == nil && cluster.host(named: $0.name)?.node == nil
      })
    {
      return .notAssessed(missing: .etcdctl("member list"))
    }
    return .fails(
      "has \(count) voting members, which tolerate no more failures than \(count - 1)",
      at: etcd.fullestList?.location)
  }
}

extension EtcdCluster {
  /// The most complete member list: the output of etcdctl, or else the longest list.
  var fullestList: MemberList? {
    if let current = lists.first(where: \.isAuthoritative) { return current }
    let most = lists.map(\.members.count).max()
    return lists.first { $0.members.count == most }
  }
}
