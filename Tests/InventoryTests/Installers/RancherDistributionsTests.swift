import Testing
import Text

@testable import Inventory

@Suite struct RancherDistributionsTests: ReadsRepository {
  private static let rke = """
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    kubernetes_version: v1.20.15-rancher1-1
    """
  private static let rest = [
    ("rke2/config.yaml", "tls-san: [api.shop.internal]"), ("a.yaml", map("a")),
  ]

  @Test(arguments: ["cluster.yml", "rke/cluster.yml"])
  func rkeAndRKE2AreTwoClusters(_ path: String) throws {
    let files = Self.rest + [(path, Self.rke)]
    #expect(read(files).clusters == ["rke": ["a"], "rke2": ["a"]])
    let found = clusters(files)
    let old = try #require(found["rke"])
    let new = try #require(found["rke2"])
    #expect(old.version != nil && old.apiServers.isEmpty)
    #expect(new.version == nil && new.listedControlPlanes.isEmpty)
  }

  @Test func aSampleIsNoCluster() {
    #expect(clusters(Self.rest + [("cluster.sample.yml", Self.rke)]).count == 1)
  }
}
