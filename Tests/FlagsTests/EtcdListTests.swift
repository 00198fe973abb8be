import Flags
import Testing

@Suite struct EtcdListTests {
  @Test func theLastListCounts() throws {
    let etcd = try options("etcd --listen-peer-urls=http://a:1 --listen-peer-urls=https://b:1")
    #expect(etcd["listen-peer-urls"].list == ["https://b:1"])
  }

  @Test func spacesAroundURLsDoNotCount() throws {
    let etcd = try options("etcd", config: [("listen-client-urls", "https://a:1, http://b:1")])
    #expect(etcd["listen-client-urls"].list == ["https://a:1", "http://b:1"])
  }
}
