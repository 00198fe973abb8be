public import Flags
public import Inventory
public import Kubernetes
import Text
import YAML

/// A well-known add-on whose older releases need what Kubernetes has removed.
public struct AddOn: Sendable {
  public let name: String
  /// The ends of the repositories of its images; after `=`, a whole one.
  public let images: [String]
  /// The first release that works without what was removed.
  public let works: Version
  /// The minor version of Kubernetes that removed it.
  public let since: Int
  public let need: String
  /// The oldest minor version of Kubernetes for the releases from `works` on.
  public var oldest: Int?
  /// What replaced it, if it has no release that works.
  public var successor: String?
  /// Arguments and variables of which one must be there for it to need what was removed.
  public var uses: [String] = []
  /// The variable with which it works all the same.
  var workaround: String?
  /// Whether it gets no more releases.
  public var isRetired: Bool { name == "ingress-nginx" }

  public static func of(_ use: WorkloadContainer) -> AddOn? {
    guard let image = use.container.image,
      let addOn = known.first(where: { $0.images.contains { isName($0, of: image) } })
    else { return nil }
    let names = use.container.environment.compactMap { $0["name"]?.text }
    if let workaround = addOn.workaround, names.contains(workaround) { return nil }
    let arguments = use.container.arguments.compactMap { $0.text?.lowercased() }
    let isUsed =
      addOn.uses.isEmpty
      || arguments.contains { argument in addOn.uses.contains { argument.hasPrefix($0) } }
    return isUsed ? addOn : nil
  }

  /// Whether the image has the name, perhaps in a mirror: `rancher/mirrored-library-traefik`, or
  /// `shop/ingress-nginx-controller` for `ingress-nginx/controller`.
  public static func isName(_ name: String, of image: ImageReference) -> Bool {
    if name.hasPrefix("=") { return image.repository == name.dropFirst() }
    let repository = image.repository
    for known in [repository, image.upstream] where known.hasSuffix(name) {
      if known == name || known.hasSuffix("/\(name)") { return true }
    }
    let flat = name.replacing("/", with: "-")
    return image.baseName == flat
      || repository.holds("mirrored-") && "-\(image.baseName)".hasSuffix("-\(flat)")
  }

  /// The release that the tag tells (`v0.34.1`, `nginx-0.47.0-rancher1`), else that of the label.
  public func release(of use: WorkloadContainer) -> Version? {
    if successor != nil { return Version(major: 0, minor: 0) }
    if let tag = use.container.image?.tag {
      return Version(tag) ?? Version(tag.drop { !$0.isNumber })
    }
    let label = "app.kubernetes.io/version"
    let text = use.workload.template.labels[label] ?? use.workload.object.labels[label]
    return text.flatMap { Version($0) }
  }

  private static let ingress = "the Ingress API v1beta1"
  private static let budgets = "the PodDisruptionBudget API v1beta1"

  private static let known: [AddOn] = [
    // kubernetes.io/blog/2021/07/26/update-with-ingress-nginx; release notes of 1.0.0.
    AddOn(
      name: "ingress-nginx", images: ["ingress-nginx/controller", "nginx-ingress-controller"],
      works: Version(major: 1, minor: 0), since: 22, need: ingress, oldest: 19),
    // nginx/kubernetes-ingress issue 1857 and pull request 2276.
    AddOn(
      name: "NGINX Ingress Controller", images: ["nginx/nginx-ingress", "nginx-plus-ingress"],
      works: Version(major: 2, minor: 0), since: 22, need: ingress, oldest: 19),
    // kubernetes-sigs/external-dns README, "Kubernetes version compatibility".
    AddOn(
      name: "external-dns", images: ["external-dns"], works: Version(major: 0, minor: 10),
      since: 22, need: ingress, oldest: 19),
    // kubernetes-sigs/aws-load-balancer-controller, installation guide of 2.4; issue 2050.
    AddOn(
      name: "AWS Load Balancer Controller",
      images: ["aws-load-balancer-controller", "aws-alb-ingress-controller"],
      works: Version(major: 2, minor: 4), since: 22, need: ingress, oldest: 19),
    // Release notes of cert-manager 1.5.
    AddOn(
      name: "cert-manager", images: ["cert-manager-controller"],
      works: Version(major: 1, minor: 5), since: 22, need: ingress),
    // Release notes of Traefik 2.5; traefik/traefik issues 8342 and 8343.
    AddOn(
      name: "Traefik", images: ["traefik"], works: Version(major: 2, minor: 5), since: 22,
      need: ingress, uses: ["--providers.kubernetesingress", "--kubernetes"]),
    // istio/istio issue 34665.
    AddOn(
      name: "Istio", images: ["istio/pilot"], works: Version(major: 1, minor: 10), since: 22,
      need: "the CustomResourceDefinition API v1beta1"),
    // kubernetes-csi/docs pull request 467.
    AddOn(
      name: "csi-provisioner", images: ["csi-provisioner"], works: Version(major: 2, minor: 0),
      since: 22, need: "the CSINode API v1beta1"),
    // kubernetes/autoscaler, cluster-autoscaler/utils/kubernetes/listers.go of 1.24.3 and 1.25.0.
    AddOn(
      name: "Cluster Autoscaler",
      images: ["autoscaling/cluster-autoscaler", "=cluster-autoscaler"],
      works: Version(major: 1, minor: 25), since: 25, need: budgets),
    // kubernetes/autoscaler pull request 5203; release notes of 0.12.
    AddOn(
      name: "Vertical Pod Autoscaler", images: ["vpa-recommender", "vpa-updater"],
      works: Version(major: 0, minor: 12), since: 25, need: "the CronJob API v1beta1"),
    // longhorn/longhorn issues 4490 and 5033.
    AddOn(
      name: "Longhorn", images: ["longhorn-manager"], works: Version(major: 1, minor: 4),
      since: 25, need: budgets),
    // keda.sh/docs `operate/cluster`, compatibility matrix; kedacore/keda issue 4969.
    AddOn(
      name: "KEDA", images: ["kedacore/keda"], works: Version(major: 2, minor: 9), since: 26,
      need: "the HorizontalPodAutoscaler API v2beta2"),
    // strimzi/strimzi-kafka-operator issues 11386 and 12077.
    AddOn(
      name: "Strimzi", images: ["strimzi/operator"], works: Version(major: 0, minor: 45),
      since: 33, need: "a version endpoint without emulationMajor",
      workaround: "STRIMZI_KUBERNETES_VERSION"),
    // kubernetes-sigs/nfs-subdir-external-provisioner issue 25.
    AddOn(
      name: "nfs-client-provisioner", images: ["nfs-client-provisioner"],
      works: Version(major: 4, minor: 0), since: 20, need: "the selfLink field",
      successor: "nfs-subdir-external-provisioner 4.0"),
  ]
}
