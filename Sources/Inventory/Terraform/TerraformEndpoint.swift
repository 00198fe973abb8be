import HCL
public import Text

/// Who can reach the API server of an EKS cluster that Terraform or OpenTofu creates.
public struct TerraformEndpoint: Sendable {
  /// `module.eks`, `aws_eks_cluster.main`.
  public let name: String
  /// The value that decides, or the block if the defaults do.
  public private(set) var location: Location
  /// Whether every address on the internet can connect; nil if a value is not known.
  public private(set) var isOpen: Bool?
  /// The attribute for the allowed networks.
  public let attribute: String

  /// Of a resource `aws_eks_cluster` or a call of terraform-aws-modules/eks; nil for other blocks.
  ///
  /// registry.terraform.io: both allow 0.0.0.0/0 by default. The resource is public by default, and the
  /// module only before version 19. Version 21 drops the prefix `cluster_`.
  init?(_ cluster: Block, in scope: Scope) {
    let isModule = cluster.source.hasSuffix("terraform-aws-modules/eks/aws")
    let network = cluster.resourceType == "aws_eks_cluster" ? cluster.blocks("vpc_config") : []
    guard let block = isModule ? cluster : network.first else { return nil }
    // A range such as `>= 18` tells no version.
    let version = block["version"]?.string?.replacing("~>", with: "").drop { "= ".contains($0) }
    let major = version.flatMap { Int($0.prefix { $0 != "." }) }
    let hasPrefix = major.map { $0 < 21 } ?? (block["cluster_endpoint_public_access"] != nil)
    let prefix = isModule && hasPrefix ? "cluster_" : ""
    name = (isModule ? "module." : "aws_eks_cluster.") + (cluster.labels.last ?? "")
    attribute = isModule ? prefix + "endpoint_public_access_cidrs" : "public_access_cidrs"
    let access = scope.value(prefix + "endpoint_public_access", of: block)
    location = access?.place ?? block.place
    isOpen = access == nil ? (isModule ? major.map { $0 < 19 } : true) : access?.truth
    guard isOpen == true, let networks = scope.value(attribute, of: block) else { return }
    let ranges = networks.kind == .list ? networks.parts : []
    let everywhere = ranges.first { $0.string?.hasSuffix("/0") == true }
    let areKnown = !ranges.isEmpty && ranges.allSatisfy { $0.string != nil }
    location = (everywhere ?? networks).place
    isOpen = everywhere != nil ? true : areKnown ? false : nil
  }
}
