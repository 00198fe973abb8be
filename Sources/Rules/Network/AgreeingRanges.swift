import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let agreeingRanges = Rule(
    "network/agreeing-ranges",
    title: "All components have the same pod and Service ranges",
    problem: "Components have different network ranges",
    severity: .high, urgency: .broken,
    why: """
      If components use different ranges, an IP address can be assigned twice, or pod traffic can \
      be masqueraded by mistake. The API server assigns Service addresses, the controller manager \
      keeps node ranges from overlapping them, and kube-proxy recognizes pod traffic by the pod \
      range.
      """,
    fix: """
      Keep the API servers' Service range. Keep the pod range that contains the podCIDR of every \
      Node, or the controller manager exits. Correct the settings that differ. For Services, these \
      are the controller managers' --service-cluster-ip-range and kubeadm's serviceSubnet. For \
      pods, they are --cluster-cidr, kube-proxy's clusterCIDR and kubeadm's podSubnet.
      """,
    examples: """
      # passes
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 \
      --service-cluster-ip-range=10.96.0.0/12
      # fails
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      cp-1$ kube-controller-manager ↓--service-cluster-ip-range=10.97.0.0/16
      """,
    further: """
      # passes: the order of the families does not matter
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12,fd00::/108
      cp-1$ kube-controller-manager --service-cluster-ip-range=fd00::/108,10.96.0.0/12
      # fails
      cp-1$ kube-controller-manager --cluster-cidr=10.244.0.0/16 --allocate-node-cidrs=true
      -- ClusterConfiguration --
      networking.podSubnet: ↓10.245.0.0/16
      # fails: the API server's default is 10.0.0.0/24
      -- hosts/cp-1/kube-apiserver.service --
      [Service]
      ExecStart=/usr/bin/kube-apiserver -v=2
      cp-1$ kube-controller-manager ↓--service-cluster-ip-range=10.32.0.0/24
      # not applicable
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      """,
    judging: \.configuredRanges
  ) { ranges, _ in
    guard let first = ranges.reference,
      first.title != ranges.title,
      // ha/agreeing-… reports instances of one program that differ.
      ranges.program == nil || ranges.program != first.program
    else { return .notApplicable }
    if first.networks == ranges.networks { return .passes }
    func shown(_ all: Set<CIDR>) -> String {
      all.map(\.description).sorted().joined(separator: ",")
    }
    return .fails(
      "is \(shown(ranges.networks)), but \(first.title) is \(shown(first.networks))",
      related: [Related(first.title, at: first.location)])
  }
}

/// The pod ranges or the Service ranges that are configured in one place.
struct ConfiguredRanges: Subject {
  let role: AddressRange.Role
  let title: String
  var networks: Set<CIDR>
  let program: Program?
  let hostName: String?
  let location: Location
  /// The first ranges of its role in its cluster.
  var reference: (title: String, networks: Set<CIDR>, program: Program?, location: Location)?

}

extension Cluster {
  /// The files of kubeadm with another `clusterName` than the file of the place. Hosts that disagree
  /// are still hosts of one cluster.
  func filesOfOtherClusters(than place: Location) -> Set<String> {
    let named = configurations("ClusterConfiguration").filter { $0.node["clusterName"] != nil }
    guard hosts.isEmpty, let own = named.first(where: { $0.file.path == place.path }) else {
      return []
    }
    let name = own.node["clusterName"]?.text
    let others = named.filter { $0.file !== own.file && $0.node["clusterName"]?.text != name }
    return Set(others.map(\.file.path))
  }

  /// The ranges of each component and installer, without pools, which may be part of a range.
  var configuredRanges: [ConfiguredRanges] {
    var order: [ConfiguredRanges] = []
    var places: [String: Int] = [:]
    let preferred = traffic.addressRanges.filter { $0.role == .services && $0.isOfAPIServer }
    for range in preferred
      + traffic.addressRanges.filter({ !($0.role == .services && $0.isOfAPIServer) })
    where range.isConfigured {
      let key = "\(range.role == .services) \(range.title) \(range.location.path)"
      if let known = places[key] {
        order[known].networks.insert(range.network)
      } else {
        places[key] = order.count
        order.append(
          ConfiguredRanges(
            role: range.role, title: range.title, networks: [range.network],
            program: range.component?.program,
            hostName: range.component?.host, location: range.location))
      }
    }
    return withReferences(order)
  }

  /// Ranges in a file without a `clusterName` belong to every cluster.
  private func withReferences(_ all: [ConfiguredRanges]) -> [ConfiguredRanges] {
    var names: [String: String] = [:]
    for document in configurations("ClusterConfiguration")
    where hosts.isEmpty && names[document.file.path] == nil {
      names[document.file.path] = document.node["clusterName"]?.text
    }
    var firsts: [String: Int] = [:]
    var found = all
    for index in all.indices {
      let role: String = all[index].role.rawValue
      let name: String = names[all[index].location.path] ?? ""
      let (own, unnamed) = ("\(role) \(name)", "\(role) ")
      for key in [role, own] where firsts[key] == nil { firsts[key] = index }
      let first: Int = firsts[name.isEmpty ? role : own] ?? index
      let other = all[min(first, firsts[unnamed] ?? index)]
      found[index].reference = (other.title, other.networks, other.program, other.location)
    }
    return found
  }
}

extension AddressRange {
  fileprivate var isOfAPIServer: Bool { component?.program == .kubeAPIServer }

  /// Whether a component or an installer sets it, and not a pool or an added range.
  fileprivate var isConfigured: Bool {
    component != nil || title.hasSuffix("of kubeadm") || title.hasSuffix("of the kops Cluster")
  }
}
