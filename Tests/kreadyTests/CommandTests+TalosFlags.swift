import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [("v1.27.3", "{}", true), ("v1.35.2", "{insecure-port: '0'}", false)])
  func onlyTheUsersOwnFlagIsToBeRemoved(version: String, flags: String, isOfTalos: Bool) throws {
    let machine = """
      version: v1alpha1
      machine: {type: controlplane}
      cluster: {etcd: {}}
      ---
      apiVersion: v1alpha1
      kind: KubeAPIServerConfig
      image: kube-apiserver:\(version)
      extraArgs: \(flags)
      """
    try write(machine, "in/cp.yaml")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains("which does not exist in"))
    #expect(report.contains("Talos sets this flag itself") == isOfTalos)
  }
}
