import HCL
public import Text

/// Who can reach the API server of an EKS cluster that Terraform or OpenTofu creates.
public struct TerraformEndpoint: Sendable {
  /// `module.eks`, `aws_eks_cluster.main`.
  public let name: String
  /// The value that decides, or the block if the defaults do.
  public let location: Location
  /// Whether every address on the internet can connect.
  public let isOpen: Bool
  /// The attribute for the allowed networks.
  public let attribute: String

  /// Of a resource `aws_eks_cluster` or a call of terraform-aws-modules/eks; nil for other blocks, and
  /// where a value is not known.
  ///
  /// registry.terraform.io: both allow 0.0.0.0/0 by default. The resource is public by default, and the
  /// module only before version 19. Version 21 drops the prefix `cluster_`.
  init?(_ cluster: Block, in scope: Scope) {
    let isModule = cluster.source.hasSuffix("terraform-aws-modules/eks/aws")
    let network = cluster.resourceType == "aws_eks_cluster" ? cluster.blocks("vpc_config") : []
    guard let block = isModule ? cluster : network.first else { return nil }
    let prefix = block["cluster_endpoint_public_access"] == nil ? "" : "cluster_"
    let access = scope.value(prefix + "endpoint_public_access", of: block)
    guard let isPublic = access.map(\.truth) ?? (isModule ? nil : true) else { return nil }
    name = (isModule ? "module." : "aws_eks_cluster.") + (cluster.labels.last ?? "")
    attribute = isModule ? prefix + "endpoint_public_access_cidrs" : "public_access_cidrs"
    guard isPublic, let networks = scope.value(attribute, of: block) else {
      (location, isOpen) = (access?.place ?? block.place, isPublic)
      return
    }
    guard networks.kind == .list else { return nil }
    let everywhere = networks.parts.first { $0.string?.hasSuffix("/0") == true }
    if everywhere == nil,
      networks.parts.isEmpty || networks.parts.contains(where: { $0.string == nil })
    {
      return nil
    }
    (location, isOpen) = ((everywhere ?? networks).place, everywhere != nil)
  }
}
