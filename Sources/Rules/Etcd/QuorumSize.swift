import Inventory
import Text

extension Etcd {
  static let quorumSize = Rule(
    "etcd/quorum-size",
    title: "etcd has at least three voting members",
    problem: "Fewer than three etcd members",
    severity: .critical,
    why: """
      With one or two members, etcd cannot tolerate any failure, and the Kubernetes API goes down \
      with etcd. If the only member loses its disk, all objects in the cluster are lost.
      """,
    fix: Fix(
      """
      Run 3 members on separate hosts. Add one at a time with etcdctl member add NAME --learner \
      --peer-urls=URL, start it with the printed settings, and run etcdctl member promote ID. \
      Without --learner, a single-member cluster loses quorum until the second member is running.
      """,
      with: Installer.growth),
    needs: [.etcd],
    traits: [.availability],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--initial-cluster=etcd-1=https://etcd-1:2380
      """,
    further: """
      # fails
      etcd-1$ etcd --name=etcd-1 \
      ↓--initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      etcd-2$ etcd --name=etcd-2 \
      --initial-cluster=etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380
      # passes
      etcd-{1..5}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380,\
      etcd-4=https://etcd-4:2380,etcd-5=https://etcd-5:2380
      # not assessed: the members are listed in DNS
      etcd-1$ etcd --name=etcd-1 --discovery-srv=example.com
      # not assessed: the file with the members is not in the input
      etcd-1$ etcd --config-file=/etc/etcd/etcd.yaml
      # not assessed
      etcd-1$ etcd --name=etcd-1 --initial-cluster=${MEMBERS}
      # not assessed: kubeadm's first host lists only itself, and the inputs have no other host
      etcd-1$ etcd --name=etcd-1 --initial-cluster=etcd-1=https://etcd-1:2380
      etcd-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      cp-2$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
      # passes
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        etcdClusters:
        - name: main
          etcdMembers: [{name: m1}, {name: m2}, {name: m3}]
      # fails: the second cluster has one member
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        etcdClusters:
        - name: main
          etcdMembers: [{name: m1}, {name: m2}, {name: m3}]
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: test.example.com}
      spec:
        etcdClusters: [↓{name: main, etcdMembers: [{name: m1}]}]
      """,
    judging: \.etcdClusters
  ) { etcd, cluster in
    let voters = etcd.voters
    if voters.count >= 3 || voters.isEmpty { return voters.isEmpty ? unseen : .passes }
    // An etcd for events usually has as many members as the main one: report too few only once.
    if etcd.keepsEvents, let main = cluster.etcd.mainEtcd(beside: etcd), main.voters.count < 3 {
      return .notApplicable
    }
    let isListed = etcd.lists.contains(where: \.isAuthoritative)
    if cluster.mayHaveUnseenMembers(of: etcd) { return unseen }
    let place = etcd.lists.first(where: \.isAuthoritative) ?? etcd.lists.first
    let learner = etcd.members.first(where: \.isLearner)
    let fix =
      learner.map {
        Fix(
          """
          Promote the learner \($0.name) with etcdctl member promote ID once it has caught up. \
          Continue until there are 3 voting members: with 2, the failure of either stops etcd.
          """)
      }
      ?? (cluster.joinsByKubeadm(etcd) ? joining : nil)
    let effect = etcd.keepsEvents ? "the cluster loses its events" : "the Kubernetes API stops"
    let scope = !isListed && cluster.knowsOnlyCollectedHosts ? " in the input" : ""
    if voters.count == 1 {
      // kops names members after their zone, such as `a`.
      let name = voters[0].name.count < 3 || hasPlaceholder(voters[0].name) ? "it" : voters[0].name
      return .fails(
        "has only 1 member\(scope): if \(name) fails, \(effect)",
        at: place?.location, fix: fix)
    }
    return .fails(
      "has only 2 members\(scope) and needs both: if one fails, \(effect)", at: place?.location,
      fix: fix)
  }

  private static let joining: Fix = """
    Join more control-plane hosts, one at a time, until there are 3 (see kready explain \
    ha/three-control-plane-hosts). kubeadm join also adds the etcd members.
    """
}

extension Cluster {
  /// Whether kubeadm runs a member on each control-plane host.
  fileprivate func joinsByKubeadm(_ etcd: EtcdCluster) -> Bool {
    installer == .kubeadm
      && etcd.voters.allSatisfy { member in
        member.host.flatMap { host(named: $0) }?.isControlPlane == true
      }
  }
}
