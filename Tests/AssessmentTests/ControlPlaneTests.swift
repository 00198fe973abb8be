import Assessment
import Inventory
import Rules
import Testing
import Text

@Suite struct ControlPlaneTests {
  private func plane(
    _ zones: [String?], knowsAPIServers: Bool = true, knowsMembers: Bool = true
  ) -> ControlPlane {
    ControlPlane(
      machines: zones.enumerated().map { index, zone in
        .init(name: "cp-\(index + 1)", zone: zone, hasAPIServer: true, members: ["e\(index + 1)"])
      }, knowsAPIServers: knowsAPIServers, knowsMembers: knowsMembers,
      domains: [("rack", "r1", ["cp-1", "e2", "w-1"]), ("rack", "r2", ["w-2"])])
  }

  private func outages(_ plane: ControlPlane) -> [String] {
    plane.losses.filter(\.isOutage).map { "\($0.kind) \($0.name)" }
  }

  @Test func aZoneWithMostMembersMustNotFail() {
    #expect(outages(plane(["a", "b", "c"])) == ["rack r1"])
    #expect(outages(plane(["a", "b", "b"])) == ["zone b", "rack r1"])
    #expect(outages(plane([nil, nil])) == ["host cp-1", "host cp-2", "rack r1"])
  }

  @Test func whatIsNotKnownIsNoOutage() {
    let unknown = plane(["a", "b", "b"], knowsAPIServers: false, knowsMembers: false)
    #expect(outages(unknown) == [])
    #expect(unknown.losses.allSatisfy { $0.apiServers == nil && $0.members == nil })
    #expect(outages(plane(["a"], knowsMembers: false)) == ["host cp-1", "zone a", "rack r1"])
  }

  /// The flags of etcd name all of its members, those of one API server do not tell of others.
  @Test func theInputsTellWhoIsKnown() throws {
    let peers = (1...3).map { "e\($0)=https://cp-\($0):2380" }.joined(separator: ",")
    let files = [
      SourceFile(path: "hosts/cp-1/etcd.flags", text: "etcd --name=e1 --initial-cluster=\(peers)"),
      SourceFile(
        path: "hosts/cp-1/kube-apiserver.flags",
        text: "kube-apiserver --etcd-servers=https://127.0.0.1:2379"),
    ]
    func plane(_ files: [SourceFile]) throws -> ControlPlane? {
      let now = try #require(Timestamp(year: 2026, month: 11, day: 20))
      let cluster = ClusterReader.read(files, options: ReadingOptions(now: now))
      return Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).context.controlPlane
    }
    let known = try #require(try plane(files))
    #expect(known.machines.map(\.name) == ["cp-1", "cp-2", "cp-3"])
    #expect(known.machines.map(\.hasAPIServer) == [true, false, false])
    #expect(known.members == 3 && known.apiServers == nil)
    #expect(outages(known) == [])
    #expect(try plane([SourceFile(path: "web.yaml", text: "a: b")]) == nil)
  }

  /// The first member that kubeadm starts never lists those that join later.
  @Test func aMemberBesideOtherHostsIsNotTheWholeOfEtcd() throws {
    let lines =
      [("cp-1", "etcd --name=cp-1 --initial-cluster=cp-1=https://cp-1:2380")]
      + ["cp-1", "cp-2", "cp-3"].map {
        ($0, "kube-apiserver --etcd-servers=https://127.0.0.1:2379")
      }
    let files = lines.map {
      SourceFile(path: "hosts/\($0)/\($1.prefix { $0 != " " }).flags", text: $1)
    }
    let cluster = ClusterReader.read(files, options: ReadingOptions(now: Timestamp(seconds: 0)))
    #expect(cluster.etcd.main?.voters.count == 1)
    #expect(Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).context.controlPlane == nil)
  }
}
