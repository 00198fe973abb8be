import Certificates
import Flags
import Inventory
import Kubernetes
import Text

extension Nodes {
  static let ownIdentity = Rule(
    "nodes/own-identity",
    title: "Kubelets use their own address and certificate",
    problem: "Kubelet uses another node's identity",
    severity: .high, urgency: .broken,
    why: """
      A kubelet with another node's address cannot register its own. If it uses another node's \
      certificate, the API server rejects its updates and the node becomes NotReady. Both happen \
      when files or machines are copied.
      """,
    fix: """
      Set --node-ip to the address of this host, and restart the kubelet. A host with another \
      node's certificate needs a new kubelet.conf with its own certificate.
      """,
    needs: [.kubelet],
    examples: """
      -- Node w-1 --
      status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}
      -- Node w-2 --
      status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}
      # fails
      w-2$ kubelet ↓--node-ip=10.0.0.1
      # passes
      w-2$ kubelet --node-ip=10.0.0.2
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    guard let own = cluster.host(named: kubelet.host)?.node else { return .notApplicable }
    let option = kubelet["node-ip"]
    if let address = option.list.first, !own.internalAddresses.contains(address),
      let other = cluster.nodes.first(where: { $0.internalAddresses.contains(address) })
    {
      return .fails(
        "has --node-ip=\(address), the address of \(other.name)", at: option.location,
        fix: "Set --node-ip to the address of this host, and restart the kubelet.")
    }
    let users = cluster.kubeconfigs.lazy.filter {
      $0.host == kubelet.host && $0.fileName == "kubelet.conf"
    }.flatMap(\.users)
    for user in users {
      guard let name = user.certificates.first?.subject.commonName, name.hasPrefix("system:node:")
      else { continue }
      let node = String(name.dropFirst("system:node:".count))
      guard node != own.name, !cluster.objects("Node", named: node).isEmpty else { continue }
      return .fails(
        "uses the client certificate of \(node)", at: user.certificateLocation,
        fix: """
          Create a new kubelet.conf for this node with kubeadm kubeconfig user. Follow the steps \
          under "Kubelet client certificate rotation fails" in "Troubleshooting kubeadm" on \
          kubernetes.io.
          """)
    }
    return .passing(unlessUnknown: option.value)
  }
}
