import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let distinctIdentities = Rule(
    "etcd/distinct-identities",
    title: "Each etcd member has its own name, peer URL and data directory",
    problem: "etcd members share a name, URL or data directory",
    severity: .critical, urgency: .broken,
    why: """
      Members with the same name or peer URL replace each other in the member list. If two members \
      share a data directory, the second either fails to start or assumes the identity of the first.
      """,
    fix: Fix(
      """
      Give each member its own --name, peer URL and --data-dir. To change a member that is already \
      running, remove it with etcdctl member remove ID, and add it again with the new values and \
      an empty data directory (see kready explain etcd/answering-members). With kubeadm, keep \
      names and URLs out of etcd.local.extraArgs, which all hosts share.
      """),
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --initial-cluster=\
      etcd-1=https://etcd-1:2380,etcd-2=https://etcd-2:2380,etcd-3=https://etcd-3:2380
      # fails
      a$ etcd --name=one --initial-cluster=one=https://etcd-1:2380,two=https://etcd-2:2380
      b$ etcd ↓--name=one --initial-cluster=one=https://etcd-1:2380,two=https://etcd-2:2380
      """,
    further: """
      # fails
      etcd-1$ etcd --name=etcd-1 \
      ↓--initial-cluster=etcd-1=https://10.0.1.11:2380,etcd-2=https://10.0.1.11:2380
      # fails
      -- hosts/a/ps.txt --
      etcd --name=one --data-dir=/var/lib/etcd \
      --initial-cluster=one=https://etcd-1:2380,two=https://10.0.1.11:2480
      etcd --name=two ↓--data-dir=/var/lib/etcd \
      --initial-cluster=one=https://etcd-1:2380,two=https://10.0.1.11:2480
      # passes: the paths in the pods are the same, but not those on the host
      -- hosts/a/etc/kubernetes/manifests/one.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: one, namespace: kube-system}
      spec:
        containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.6.14-0
          command: [etcd, --name=one, --data-dir=/data, \
      "--initial-cluster=one=https://10.0.1.11:2380,two=https://10.0.1.11:2480"]
          volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, hostPath: {path: /mnt/one}}]
      -- hosts/a/etc/kubernetes/manifests/two.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: two, namespace: kube-system}
      spec:
        containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.6.14-0
          command: [etcd, --name=two, --data-dir=/data, \
      "--initial-cluster=one=https://10.0.1.11:2380,two=https://10.0.1.11:2480"]
          volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, hostPath: {path: /mnt/two}}]
      """,
    judging: \.etcdClusters
  ) { etcd, cluster in
    for list in etcd.lists {
      if let verdict = sharedAddress(list) { return verdict }
    }
    let processes = cluster.processes(of: etcd)
    for (number, process) in processes.enumerated() {
      for other in processes.prefix(number) {
        if let verdict = sharedIdentity(process, other) { return verdict }
      }
    }
    var names: [String] = ["initial-cluster"]
    let hosts: Set<String> = Set(processes.map { $0.host })
    if hosts.count > 1 { names.append("name") }
    if hosts.count < processes.count { names.append("data-dir") }
    return .passing(reading: names, of: processes)
  }

  private static func sharedAddress(_ list: EtcdCluster.MemberList) -> Verdict? {
    var owners: [Endpoint: String] = [:]
    for (name, url) in list.members {
      guard let endpoint = Endpoint(url) else { continue }
      if let owner = owners[endpoint], owner != name {
        return .fails(
          "has two members with the peer URL \(url): \(owner) and \(name)", at: list.location)
      }
      owners[endpoint] = name
    }
    return nil
  }

  private static func sharedIdentity(_ one: Component, _ other: Component) -> Verdict? {
    if one.host == other.host {
      let (mine, theirs) = (one["data-dir"], other["data-dir"])
      guard mine.isSet, theirs.isSet, let path = mine.value, path == theirs.value,
        one.hostPath(of: path) == other.hostPath(of: path)
      else { return nil }
      return .fails(
        "has two members on \(one.host) with the data directory \(path)", at: mine.location,
        related: [Related("the other member", at: theirs.location)])
    }
    let (mine, theirs) = (one["name"], other["name"])
    guard mine.isSet, theirs.isSet, let name = mine.value, name == theirs.value,
      !name.contains("$"), !name.contains("%")
    else { return nil }
    return .fails(
      "has two members with the name \(name), on \(other.host) and \(one.host)", at: mine.location,
      related: [Related("the other member", at: theirs.location)])
  }
}

extension Cluster {
  /// The processes of one etcd cluster, including those that are in no member list.
  fileprivate func processes(of etcd: EtcdCluster) -> [Component] {
    guard etcd.name == "main" else { return etcd.members.compactMap(\.component) }
    let others = etcdClusters.filter { $0.name != "main" }.flatMap(\.members)
    let taken = Set(others.compactMap { $0.component?.location })
    return hosts.flatMap(\.components).filter { process in
      process.program == .etcd && !taken.contains(process.location) && !process.isHiddenByManager
        && !process.lacksConfigFile && process.belongs(to: etcd)
    }
  }
}

extension Component {
  /// Whether its member list contains a member of the cluster.
  fileprivate func belongs(to etcd: EtcdCluster) -> Bool {
    let listed = Set(etcd.members.map(\.name))
    return self["initial-cluster"].list.contains { pair in
      pair.utf8.split(separator: UInt8(ascii: "=")).first.map {
        listed.contains(String(Substring($0)))
      }
        ?? false
    }
  }
}
