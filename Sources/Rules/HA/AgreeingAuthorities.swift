import Flags
import Inventory
import Text

extension HA {
  static let agreeingAuthorities = Rule(
    "ha/agreeing-authorities",
    title: "All hosts trust the same certificate authorities",
    problem: "Hosts trust different certificate authorities",
    severity: .critical, urgency: .broken,
    why: """
      After an incomplete CA rotation, hosts with the old CA and hosts with the new CA reject each \
      other's certificates. Requests then fail depending on which host receives them.
      """,
    fix: """
      --cluster-signing-cert-file does not accept a bundle: first point it at a separate file with \
      the CA that matches its key. Put a bundle with the old and the new CA certificate on every \
      host and into every kubeconfig. Restart the components, one host at a time, and the pods \
      that use the API. Only then renew all certificates. Remove the old CA last.
      """,
    examples: """
      cp-{1..2}$ kube-apiserver --client-ca-file=/etc/kubernetes/pki/ca.crt
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # passes
      -- hosts/cp-2/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      # fails
      -- hosts/cp-2/etc/kubernetes/pki/ca.crt --
      ↓<replaced-authority.crt>
      """,
    further: """
      # passes: the order of the certificates does not matter
      -- hosts/cp-1/etc/kubernetes/pki/ca.crt --
      <authority.crt>
      <replaced-authority.crt>
      -- hosts/cp-2/etc/kubernetes/pki/ca.crt --
      <replaced-authority.crt>
      <authority.crt>
      # not assessed: the files are missing
      -- no hosts/cp-1/etc/kubernetes/pki/ca.crt --
      # not applicable: a single API server
      -- no cp-{1..2}$ kube-apiserver --
      cp-1$ kube-apiserver --client-ca-file=/etc/kubernetes/pki/ca.crt
      """,
    judging: \.sharedAuthorities
  ) { shared, _ in
    guard let (odd, usual) = shared.disagreement, let own = odd.component[shared.name].value,
      let path = usual.component[shared.name].value, own != path, !own.contains(odd.component.host)
    else { return shared.verdict }
    return .fails(
      """
      points to \(own) on \(odd.component.host), a file whose CA differs from the one in \
      \(path) on \(usual.component.host)
      """,
      at: odd.component[shared.name].location,
      related: [Related("the value on \(usual.component.host)", at: usual.location)],
      fix: Fix(
        "Unless a CA rotation is under way, set the flag to a file with the same CA as \(path)."
      ))
  }
}

extension Cluster {
  /// The CA files of every program, if at least two hosts set them.
  fileprivate var sharedAuthorities: [SharedOption] {
    let flags: [(Program, String, [String])] = [
      (
        .kubeAPIServer, "the API servers",
        [
          "client-ca-file", "requestheader-client-ca-file", "etcd-cafile",
          "kubelet-certificate-authority",
        ]
      ),
      (
        .kubeControllerManager, "the controller managers",
        ["root-ca-file", "cluster-signing-cert-file"]
      ),
      (.kubelet, "the kubelets", ["client-ca-file"]),
      (.etcd, "the etcd members", ["trusted-ca-file", "peer-trusted-ca-file"]),
    ]
    return flags.flatMap { program, owners, names in
      shared(program, owners, names.map { ($0, .authorities) }).compactMap { option in
        // Other rules check whether the flag is set on all hosts.
        let set = option.values.filter(\.isSet)
        guard let first = set.first, set.count > 1 else { return nil }
        return SharedOption(
          name: option.name, values: set, location: first.location, owners: owners)
      }
    }
  }
}
