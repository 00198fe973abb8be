import Flags
import Inventory
import Testing

@Suite struct EtcdAssemblerTests {
  /// OpenShift's etcd asks the other members who belongs to the cluster.
  @Test func theOutputOfACommandIsNoListOfMembers() throws {
    let read = try cluster([
      (
        "hosts/m-0/etc/kubernetes/manifests/etcd-pod.yaml",
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: etcd-m-0, namespace: openshift-etcd}
        spec:
          containers:
          - name: etcd
            image: registry.example/etcd:v3.5
            command:
            - /bin/sh
            - -c
            - |
              set -euo pipefail
              ETCD_INITIAL_CLUSTER=$(discover-members --endpoints=https://10.0.0.1:2379 \\
                --name=m-0)
              export ETCD_INITIAL_CLUSTER
              exec etcd --name=m-0 --data-dir=/var/lib/etcd
        """
      )
    ])
    let component = try #require(read.hosts.first?.component(.etcd))
    #expect(component["initial-cluster"].isUnknown)
    #expect(read.etcdClusters.flatMap(\.lists).isEmpty)
  }

  /// If b is in the list of a, b did not join last, and `old` may still be a member.
  @Test(arguments: [("a,old", ["a", "b"]), ("a,b,old", ["a", "b", "old"])])
  func theMemberThatJoinedLastHasTheLatestList(_ first: String, _ members: [String]) throws {
    let files = [("a", first), ("b", "a,b")].map { name, list in
      let urls = list.split(separator: ",").map { "\($0)=https://\($0):2380" }
      let pod = """
        apiVersion: v1
        kind: Pod
        metadata: {name: etcd}
        spec:
          containers:
          - image: registry.k8s.io/etcd:3.6.14-0
            command: [etcd, --name=\(name), --initial-cluster-state=existing,
              "--initial-cluster=\(urls.joined(separator: ","))"]
        """
      return ("hosts/\(name)/etc/kubernetes/manifests/etcd.yaml", pod)
    }
    #expect(try cluster(files).etcdClusters.first?.members.map(\.name) == members)
  }

  @Test func theListOfAFlagIsOne() throws {
    let read = try cluster([
      (
        "hosts/m-0/etcd.flags",
        "etcd --name=m-0 --initial-cluster=m-0=https://10.0.0.1:2380,m-1=https://10.0.0.2:2380"
      )
    ])
    #expect(read.etcdClusters.first?.members.map(\.name) == ["m-0", "m-1"])
  }

  @Test func statusesJoinTheMembersByTheirAddresses() throws {
    let status =
      #"[{"Endpoint":"https://10.0.0.2:2379","Status":{"header":{"cluster_id":1,"member_id":12,"revision":5,"raft_term":2},"version":"3.5.9","dbSize":100,"leader":12,"raftIndex":9,"raftTerm":2}}]"#
    let read = try cluster([
      (
        "hosts/m-0/etcd.flags",
        "etcd --name=m-0 --initial-cluster=m-0=https://10.0.0.1:2380,m-1=https://10.0.0.2:2380"
      ), ("status.json", status),
    ])
    let members = try #require(read.etcdClusters.first).members
    #expect(members.map { $0.seen != nil } == [false, true])
    #expect(members.last?.version == Version("3.5.9"))
  }
}
