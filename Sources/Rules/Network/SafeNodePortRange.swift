import Flags
import Inventory
import Text

extension Network {
  static let safeNodePortRange = Rule(
    "network/safe-node-port-range",
    title: "The node port range excludes ports that the hosts use",
    problem: "Node ports can take over the hosts' ports",
    severity: .medium,
    why: """
      A Service can be assigned any port in the range, even at random. If SSH, etcd, the API \
      server or the kubelet uses that port, the Service hijacks its traffic on every node.
      """,
    fix: """
      If Services use node ports outside 30000-32767, move them into that range. Then remove \
      --service-node-port-range.
      """,
    needs: [.apiServer],
    examples: """
      # fails
      cp-1$ kube-apiserver ↓--service-node-port-range=80-32767
      # passes
      cp-1$ kube-apiserver --service-node-port-range=20000-32767
      """,
    judging: \.apiServers
  ) { server, _ in
    let option = server["service-node-port-range"]
    let ends = (option.value ?? "").pieces("-").compactMap { Int($0) }
    guard option.isSet else { return .passes }
    guard ends.count == 2 else { return .notApplicable }
    let ports = [(10250, "the kubelet"), (6443, "the API server"), (2379, "etcd"), (22, "SSH")]
    guard let (port, user) = ports.first(where: { ends[0] <= $0.0 && $0.0 <= ends[1] }) else {
      return .passes
    }
    return .fails("allows node port \(port), which \(user) uses", at: option.location)
  }
}
