import Foundation
import Testing

extension CommandTests {
  /// Without two of three members, the API could not have given the dump.
  @Test(arguments: [1, 2]) func thePictureMarksAMemberThatIsDown(_ stopped: Int) throws {
    let peers = (1...3).map { "cp-\($0)=https://10.0.0.\($0):2380" }.joined(separator: ",")
    for number in 1...3 {
      try write(
        """
        apiVersion: v1
        kind: Node
        metadata: {name: cp-\(number), labels: {node-role.kubernetes.io/control-plane: ""}}
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: etcd-cp-\(number)
          namespace: kube-system
          ownerReferences: [{apiVersion: v1, kind: Node, name: cp-\(number), controller: true}]
        spec:
          nodeName: cp-\(number)
          containers:
          - name: etcd
            image: registry.k8s.io/etcd:3.6.4-0
            command: [etcd, --name=cp-\(number), "--initial-cluster=\(peers)"]
        status: {conditions: [{type: Ready, status: "\(number > stopped ? "True" : "False")"}]}
        """, "dump/cp-\(number).yaml")
    }
    try write(run("audit", "dump", "-o", "json").out, "saved.json")
    let page: String = try run("render", "saved.json", "-o", "html").out
    #expect(page.contains("cp-1 with etcd down.") == (stopped == 1))
    #expect(page.contains("cp-3 with etcd."))
  }
}
