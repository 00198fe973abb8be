import Inventory
import Kubernetes
import Text
import YAML

/// Who can reach the API server of a provider, for apiserver/limited-access.
extension APIServer {
  static func access(to endpoint: TerraformSetting, in cluster: Cluster) -> Verdict {
    if let verdict = endpoint.verdictUnlessUnsafe(in: cluster) { return verdict }
    let step = """
      \(endpoint.attribute) to the networks of your users and pipelines, including the one that runs \
      Terraform. If those have no fixed addresses, waive the finding.
      """
    let first =
      switch endpoint.provider {
      case .eks:
        "First check that the private endpoint is enabled and that the nodes use it, or they lose their connection. Then set "
      // learn.microsoft.com/azure/aks/api-server-authorized-ip-ranges
      case .aks:
        "If node egress uses a firewall or NAT gateway, allow its addresses too, or the nodes cannot reach the API server. Set "
      default: "Set "
      }
    return .fails("exposes the API server to the internet", fix: Fix(first + step))
  }

  /// docs.aws.amazon.com/eks/latest/eksctl/vpc-cluster-access.html: it is public by default.
  static func access(ofEksctl file: Object) -> Verdict {
    let vpc = file.node["vpc"]
    let isPublic: Node? = vpc["clusterEndpoints"]["publicAccess"].given
    if isPublic?.bool == false { return .passes }
    let ranges = vpc["publicAccessCIDRs"].items
    // A file may only add node groups to a cluster. These settings count only when it is created.
    let creation: Node? = (file.node["availabilityZones"] ?? vpc["cidr"] ?? vpc["nat"]).given
    let open =
      ranges.isEmpty
      ? isPublic ?? creation.flatMap { _ in file.node["metadata"]["name"] }
      : ranges.first { $0.text?.hasSuffix("/0") == true }
    if file.node["privateCluster"]["enabled"].isUnknown
      || open?.isUnknown ?? ranges.contains(where: \.isUnknown)
    {
      return .notAssessed(missing: .finalValues)
    }
    guard let open else {
      return ranges.isEmpty ? .notAssessed(missing: .other("vpc.publicAccessCIDRs")) : .passes
    }
    return .fails(
      "exposes the API server to the internet", at: open.location,
      fix: """
        First set vpc.clusterEndpoints.privateAccess: true, or the nodes lose their connection. Then \
        set vpc.publicAccessCIDRs to the networks of your users and pipelines. Apply each step with \
        eksctl utils update-cluster-vpc-config -f FILE --approve.
        """)
  }
}
