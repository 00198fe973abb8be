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
    // Without these, a path is no regular expression, and network/effective-paths has the better advice.
    let prefix = "nginx.ingress.kubernetes.io/"
    guard ingress.mayBeForIngressNginx,
      ingress.annotations[prefix + "use-regex"] == "true"
        || ingress.annotations[prefix + "rewrite-target"] != nil
    else { return .notApplicable }
    // ingress-nginx, `internal/ingress/inspector`: `ValidatePathType`.
    let rejected = ingress.spec["rules"].items.flatMap { $0["http"]["paths"].items }.filter {
      guard let text = $0["path"]?.text, !hasPlaceholder(text) else { return false }
      return ["Prefix", "Exact"].contains($0["pathType"]?.text)
        && text.contains { "()[]*+?|^$\\".contains($0) }
    }
    guard let path = rejected.first, let type = path["pathType"] else { return .passes }
    let isStrict = validatesPaths(of: ingress, in: cluster)
    if isStrict == false { return .notApplicable }
    return Verdict.fails(
      "has the path \(path["path"]?.text ?? "")\(othersNote(of: rejected.count)) with pathType "
        + "\(type.text ?? ""), which ingress-nginx 1.12 and later rejects",
      at: type.location
    ).covering(places: rejected.compactMap { $0["pathType"]?.location })
      .mitigated(by: isStrict == nil ? "the controller may be older, or not check paths" : nil)
  }

  /// Whether the controller of the Ingress has a webhook with `strict-validate-path-type`; nil if the input
  /// does not show it.
  private static func validatesPaths(of ingress: Object, in cluster: Cluster) -> Bool? {
    let setting = "strict-validate-path-type"
    // Another class may belong to a second controller, and the API server has accepted what runs.
    let certain: Bool? = ingress.ingressClass == "nginx" && !ingress.isFromCluster ? true : nil
    if let release = cluster.onlyRelease(of: "ingress-nginx") {
      let values = release.values["controller"]
      if values["admissionWebhooks"].isOff { return false }
      if let value = values["config"][setting].node?.text {
        return value == "true" ? certain : false
      }
      if release.isOlder(than: "4.12") { return false }
      return release.exactVersion == nil ? nil : certain
    }
    let name = "ingress-nginx-controller"
    if cluster.objects("ConfigMap", named: name).contains(where: {
      $0.node["data"][setting]?.text == "false"
    }) {
      return false
    }
    let found = ["Deployment", "DaemonSet"].flatMap { cluster.objects($0, named: name) }
    guard found.count == 1,
      let container = found.first.flatMap(cluster.workload)?.template.containers.first,
      container.image?.baseName.hasPrefix("controller") == true,
      let version = container.image?.tag.flatMap({ Version($0) })
    else { return nil }
    let hasWebhook = container.settings.contains { $0.name == "validating-webhook" }
    return hasWebhook && version >= Version(major: 1, minor: 12, patch: 0) ? certain : false
  }
}
