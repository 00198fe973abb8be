import Inventory
public import Kubernetes
import Text
import YAML

extension Workload {
  /// Whether it is the cluster DNS.
  public var servesClusterDNS: Bool { isReplicated && runsClusterDNS }

  /// The add-on that the workload runs, if all applications depend on it.
  public var criticalAddOn: String? {
    guard isReplicated || isDaemon, object.group == "apps" || object.group == "extensions" else {
      return nil
    }
    if isGatewayProvisioner || runs(["trident"]) { return nil }
    for container in template.running {
      guard let image = container.image, !Self.onlyAudits(container), !routesNoIngresses(container)
      else { continue }
      let folder = image.upstream.pieces("/").suffix(2).joined(separator: "/")
      if let part = Self.partsByFolder[folder] ?? Self.partsByName[image.baseName] { return part }
      if !isDaemon, image.baseName == "csi-provisioner" || image.baseName == "csi-attacher" {
        return Self.storage
      }
    }
    return nil
  }

  /// Whether it is Kong's controller without a gateway, or a Traefik sidecar that only reads a file.
  private func routesNoIngresses(_ container: Container) -> Bool {
    if template.running.count == 1 {
      return container.image?.repository.hasSuffix("kong/kubernetes-ingress-controller") == true
    }
    guard container.image?.baseName == "traefik" else { return false }
    let names = container.settings.map { $0.name.lowercased() }
    return names.contains { $0.hasPrefix("providers.file") }
      && !names.contains { $0.holds("kubernetes") || $0 == "configfile" }
  }

  /// Whether it is a Gatekeeper that serves no webhook. Without `--operation`, it does everything.
  private static func onlyAudits(_ container: Container) -> Bool {
    guard container.image?.baseName == "gatekeeper" else { return false }
    let words = container.arguments.compactMap(\.text).flatMap { $0.pieces("=") }
    return words.contains("--operation") && words.contains("audit")
      && !words.contains("webhook") && !words.contains("mutation-webhook")
  }

  public static let storage = "a storage controller"

  public static let cloud = "the cloud controller manager"

  public static let certificates = "the cert-manager webhook"

  private static let ingress = "the ingress controller"

  private static let webhook = "an admission webhook"

  private static let partsByFolder = [
    "ingress-nginx/controller": ingress, "ingress-nginx/nginx-ingress-controller": ingress,
    "nginx/nginx-ingress": ingress, "library/traefik": ingress, "traefik/traefik": ingress,
    "istio/pilot": "the service mesh control plane",
    "openpolicyagent/gatekeeper": webhook, "kyverno/kyverno": webhook, "kong/kong": ingress,
    "aws-load-balancer-controller": "the load balancer controller",
  ]

  private static let partsByName = [
    "nginx-ingress-controller": ingress, "traefik": ingress, "haproxy-ingress": ingress,
    "kubernetes-ingress-controller": ingress, "contour": ingress,
    "cert-manager-webhook": certificates,
    "aws-load-balancer-controller": "the load balancer controller",
    "openstack-cloud-controller-manager": cloud,
    "aws-cloud-controller-manager": cloud,
    "azure-cloud-controller-manager": cloud,
    "hcloud-cloud-controller-manager": cloud,
  ]

  /// The metrics API that the workload serves, if any.
  public var metricsAPI: String? {
    guard isReplicated || isDaemon else { return nil }
    return template.running.lazy.compactMap { container in
      container.image.flatMap {
        Self.metricsAPIs[$0.baseName.replacing("-amd64", with: "").replacing("-arm64", with: "")]
      }
    }.first
  }

  private static let metricsAPIs = [
    "metrics-server": "the resource metrics API",
    "prometheus-adapter": "a metrics API", "k8s-prometheus-adapter": "a metrics API",
    "keda-metrics-apiserver": "a metrics API",
  ]
}
