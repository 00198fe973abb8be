import Flags
import Inventory

extension HA {
  static let distinctAdvertiseAddresses = Rule(
    "ha/distinct-advertise-addresses",
    title: "Each API server advertises its own address",
    problem: "Two API servers advertise the same address",
    severity: .critical, urgency: .broken,
    why: """
      The kubernetes Service routes pod traffic to the addresses that the API servers advertise. \
      API servers with the same address overwrite each other's endpoint, and a loopback address \
      points pods at themselves.
      """,
    fix: Fix(
      "Set --advertise-address to an address on this host that all nodes and pods can reach.",
      .set("advertise-address"),
      with: [
        .kubeadm: """
        Remove advertise-address from apiServer.extraArgs, which all hosts share. Then run kubeadm \
        init phase control-plane apiserver --config FILE on one host at a time, where FILE \
        contains the ClusterConfiguration and an InitConfiguration with that host's address in \
        localAPIEndpoint.advertiseAddress. All nodes and pods must be able to reach this address.
        """
      ]),
    needs: [.apiServer],
    examples: """
      # passes
      cp-{1..3}$ kube-apiserver --advertise-address=10.0.#.11
      # fails
      cp-{1..2}$ kube-apiserver --advertise-address=10.0.#.11
      cp-3$ kube-apiserver ↓--advertise-address=10.0.1.11
      # fails, mitigated: clients use the address too
      cp-1$ kube-apiserver --advertise-address=10.0.0.10
      cp-2$ kube-apiserver ↓--advertise-address=10.0.0.10
      -- ClusterConfiguration --
      controlPlaneEndpoint: 10.0.0.10:6443
      """,
    further: """
      # fails
      cp-1$ kube-apiserver ↓--advertise-address=127.0.0.1
      cp-{2..3}$ kube-apiserver --v=2
      # not applicable: 0.0.0.0 means the address of the host
      cp-1$ kube-apiserver --advertise-address=0.0.0.0
      # not applicable: k3s runs its API server behind a local proxy
      server-0$ kube-apiserver --advertise-port=6443 --bind-address=127.0.0.1 --secure-port=6444
      # not applicable: another program writes the endpoints
      cp-{1..3}$ kube-apiserver --advertise-address=10.0.0.10 --endpoint-reconciler-type=none
      """,
    judging: \.apiServers
  ) { server, cluster in
    let option = server["advertise-address"]
    // options/server_run_options.go: an unspecified address stands for that of the host.
    guard option.isSet, let address = option.value, let endpoint = Endpoint(address),
      !address.contains("$"), !endpoint.isWildcard
    else { return .notApplicable }
    // reconcilers/none.go: the address is not written to the Service.
    if server["endpoint-reconciler-type"].value == "none" { return .notApplicable }
    if endpoint.isLoopback {
      return .fails("advertises \(address), which pods cannot reach", at: option.location)
    }
    let first = cluster.apiServers.first { $0["advertise-address"].value == address }
    guard let first, first.host != server.host else { return .passes }
    return .fails(
      "advertises \(address), the same address as \(first.host)", at: option.location,
      related: [
        Related("the same address on \(first.host)", at: first["advertise-address"].location)
      ]
    ).mitigated(by: cluster.mayBeBalancer(address) ? "it may belong to a load balancer" : nil)
  }
}
