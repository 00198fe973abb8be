import Assessment
import Engine
import Flags
import Inventory
import Testing
import Text

@Suite struct EtcdVariablesTests {
  @Test func anEnvironmentFileGetsAVariable() {
    let text = "ETCD_NAME=a\nETCD_DATA_DIR=/var/lib/etcd\nETCD_INITIAL_CLUSTER=a=https://a:2380\n"
    let cluster = ClusterReader.read(
      [SourceFile(path: "hosts/a/etc/etcd/etcd.env", text: text)],
      options: ReadingOptions(now: Timestamp(seconds: 0)))
    let advice = Advice(.option("client-cert-auth", "true"), in: cluster, program: .etcd)
    #expect(advice.text == "Set --client-cert-auth=true.")
    #expect(
      advice.setting == "In etcd's environment file, write instead: ETCD_CLIENT_CERT_AUTH=true"
    )
  }
}
