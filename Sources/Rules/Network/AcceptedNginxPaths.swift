import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let acceptedNginxPaths = Rule(
    "network/accepted-nginx-paths",
    title: "Ingress paths with a regular expression have a pathType that ingress-nginx accepts",
    problem: "Path that ingress-nginx rejects",
    severity: .high, urgency: .broken,
    why: """
      Since 1.12 (chart 4.12), the admission webhook of ingress-nginx rejects a Prefix or Exact path \
      with a regular expression. An existing Ingress keeps working, but cannot be changed or recreated.
      """,
    fix: "Set pathType: ImplementationSpecific for this path.",
    needs: [.manifests],
    examples: """
      -- Deployment ingress-nginx-controller --
      spec.template.spec.containers:
      - {name: a, image: "registry.k8s.io/ingress-nginx/controller:v1.13.3", args: [--validating-webhook=:8443]}
      -- ValidatingWebhookConfiguration ingress-nginx-admission --
      # fails
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}
      spec.ingressClassName: nginx
      spec.rules: [{http: {paths: [{path: "/api/(.*)", pathType: ↓Prefix}]}}]
      # passes
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/use-regex: "true"}
      spec.ingressClassName: nginx
      spec.rules: [{http: {paths: [{path: "/api/(.*)", pathType: ImplementationSpecific}]}}]
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    guard ingress.mayBeForIngressNginx else { return .notApplicable }
    let prefix = "nginx.ingress.kubernetes.io/"
    let hasPatterns =
      ingress.annotations[prefix + "use-regex"] == "true"
      || ingress.annotations[prefix + "rewrite-target"] != nil
    // ingress-nginx, `internal/ingress/inspector`: `ValidatePathType`.
    let rejected = ingress.spec["rules"].items.flatMap { $0["http"]["paths"].items }.filter {
      guard let text = $0["path"]?.text, !hasPlaceholder(text) else { return false }
      return ["Prefix", "Exact"].contains($0["pathType"]?.text)
        && text.contains { "()[]*+?|^$\\".contains($0) }
    }
    guard let path = rejected.first, let type = path["pathType"] else { return .passes }
    let isStrict = validatesPaths(of: ingress, in: cluster)
    // Without these annotations, the Ingress may be for another controller.
    if isStrict == false || isStrict == nil && !hasPatterns { return .notApplicable }
    let text = path["path"]?.text ?? ""
    return Verdict.fails(
      "has the path \(text)\(othersNote(of: rejected.count)) with pathType \(type.text ?? ""), which "
        + "ingress-nginx \(isStrict == nil ? "1.12 and later " : "")rejects",
      at: type.location,
      fix: hasPatterns
        ? nil
        : text.hasSuffix("/*")
          ? "Remove the asterisk. With pathType: Prefix, the path matches everything below it."
          : fixForLiteralPaths
    ).covering(places: rejected.compactMap { $0["pathType"]?.location })
      .mitigated(by: isStrict == nil ? "the controller may be older, or not check paths" : nil)
  }

  private static let fixForLiteralPaths: Fix = """
    Set pathType: ImplementationSpecific. If the path is meant as a regular expression, also set \
    nginx.ingress.kubernetes.io/use-regex: "true", which applies to all paths of the host.
    """

  /// Whether the controller of the Ingress has a webhook with `strict-validate-path-type`; nil if the input
  /// does not show it.
  private static func validatesPaths(of ingress: Object, in cluster: Cluster) -> Bool? {
    let setting = "strict-validate-path-type"
    let configured: [Node] =
      cluster.objects("ConfigMap").compactMap { $0.node["data"][setting] }
      + cluster.releases(ofChart: "ingress-nginx").compactMap {
        $0.values["controller"]["config"][setting].node
      }
    if configured.contains(where: { $0.text?.lowercased() != "true" }) { return false }
    let least = Version(major: 1, minor: configured.isEmpty ? 12 : 8, patch: 0)
    // Another class may belong to a second controller, and the API server has accepted what runs.
    let certain: Bool? = ingress.ingressClass == "nginx" && !ingress.isFromCluster ? true : nil
    if let release = cluster.onlyRelease(of: "ingress-nginx") {
      let values = release.values["controller"]
      if values["admissionWebhooks"].isOff { return false }
      let tag = values["image"]["tag"].node
      let version = tag?.text.flatMap { Version($0) }
      if tag == nil ? release.isOlder(than: "4.\(least.minor)") : version ?? least < least {
        return false
      }
      let isPlain =
        (tag == nil ? release.exactVersion : version) != nil
        && !values["admissionWebhooks"]["enabled"].node.isUnknown
        && values["ingressClassResource"]["name"].text ?? "nginx" == "nginx"
      return isPlain ? certain : nil
    }
    let name = "ingress-nginx-controller"
    let found = ["Deployment", "DaemonSet"].flatMap { cluster.objects($0, named: name) }
    guard found.count == 1,
      let container = found.first.flatMap(cluster.workload)?.template.containers.first,
      container.image?.baseName.hasPrefix("controller") == true,
      let version = container.image?.tag.flatMap({ Version($0) })
    else { return nil }
    let hasWebhook = container.settings.contains { $0.name == "validating-webhook" }
    guard hasWebhook, version >= least else { return false }
    let isRegistered = cluster.objects("ValidatingWebhookConfiguration").contains {
      $0.name.holds("nginx")
    }
    return isRegistered ? certain : nil
  }
}
