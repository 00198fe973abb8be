import Flags
import Inventory

extension Nodes {
  static let reachableKubelet = Rule(
    "nodes/reachable-kubelet",
    title: "API servers can connect to every kubelet",
    problem: "Kubelet listens only on localhost",
    severity: .high, urgency: .broken,
    why: """
      Other hosts must reach the kubelet for kubectl logs, exec, port-forward and metrics-server \
      to work.
      """,
    fix: Fix(
      """
      First check that the kubelet refuses anonymous requests, and that readOnlyPort is 0. Then \
      set address to 0.0.0.0 or to the node's address.
      """, .set("address")),
    needs: [.kubelet],
    examples: """
      cp-1$ kube-apiserver --v=2
      # passes
      w-1$ kubelet --address=10.0.1.21
      # fails
      w-1$ kubelet ↓--address=127.0.0.1
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    // Tunnels, as k3s and RKE2 have them, end on the node.
    let isCalled = cluster.apiServers.contains {
      $0.host != kubelet.host && !$0.has("egress-selector-config-file")
    }
    guard isCalled, ![.k3s, .rke2].contains(cluster.installer) else { return .notApplicable }
    return judge("address", of: kubelet) { option in
      guard let address = option.value, Endpoint(address)?.isLoopback == true else {
        return .passes
      }
      return .fails("listens only on \(address)", at: option.location)
    }
  }
}
