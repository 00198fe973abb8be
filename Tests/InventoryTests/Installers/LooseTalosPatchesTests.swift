import Kubernetes
import Testing

@testable import Inventory

@Suite struct LooseTalosPatchesTests {
  @Test func policiesOfPatchesAreNotRepeatedForEachMachine() throws {
    var files: [(String, String)] = []
    for index in 0..<20 {
      let machine = """
        version: v1alpha1
        machine: {type: controlplane, network: {hostname: cp-\(index)}}
        cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
        """
      let patch =
        "cluster: {apiServer: {auditPolicy: {rules: [{level: None, users: [u\(index)]}]}}}"
      files += [("talos/cp-\(index).yaml", machine), ("talos/patches/\(index).yaml", patch)]
    }
    let found = try cluster(files)
    let counts: [Int] = found.apiServers.map(\.files.count)
    #expect(found.auditPolicies.count == 20)
    #expect(counts.filter { $0 != 1 } == [20])
  }
}
