import Inventory
import Text
import YAML

extension Input {
  static let nestedValues = Rule(
    "input/nested-values",
    title: "Chart values are not indented into labels, annotations or the image",
    problem: "Chart value is indented too far",
    severity: .medium,
    why: """
      Helm accepts any values. A block that is nested under annotations, labels or image is either \
      ignored or makes the chart's objects invalid.
      """,
    fix: """
      Move the block to the level at which the chart expects it; see helm show values. It then takes \
      effect, so check that it is still wanted.
      """,
    examples: """
      # passes
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {podAnnotations: {team: shop}, podSecurityContext: {fsGroup: 1000}}
      # fails
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {podAnnotations: {↓podSecurityContext: {fsGroup: 1000}}}
      """,
    further: """
      # fails
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {db: {image: {tag: "8.0", ↓auth: {database: shop}}}}
      # fails
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {resources: {requests: {cpu: 1, ↓limits: {memory: 1Gi}}}}
      # passes: some charts have annotations for each kind of object
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {annotations: {service: {team: shop}, ingress: {team: shop}}}
      # passes
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        values: {image: {auth: {tag: v2.1.0}}}
      """,
    judging: \.chartsWithValues
  ) { release, _ in
    for (parent, values) in release.activeParts.flatMap(\.entries) {
      guard let blocks = foreignBlocks(below: parent), let node = values.node,
        let entry = node.entries.first(where: {
          blocks.contains($0.key) && !($0.value.entries.isEmpty && $0.value.items.isEmpty)
            // Some charts have an image for each of their parts.
            && ($0.value["repository"] ?? $0.value["tag"]) == nil
            // Other keys of `auth` may be for the registry.
            && ($0.key != "auth" || $0.value["database"] != nil)
        })
      else { continue }
      return .fails("has \(entry.key) nested under \(parent) in its values", at: entry.keyLocation)
    }
    return .passes
  }

  /// The keys whose blocks charts do not have below this one.
  private static func foreignBlocks(below key: String) -> [String]? {
    let ofPods = [
      "podSecurityContext", "securityContext", "resources", "affinity", "tolerations",
      "persistence",
    ]
    switch key {
    case "annotations": return ofPods + ["hosts", "tls"]
    case "podAnnotations", "podLabels", "nodeSelector":
      return ofPods + ["env", "ingress", "service"]
    case "image": return ["auth", "persistence", "ingress", "service"]
    case "requests": return ["limits"]
    case "limits": return ["requests"]
    default: return nil
    }
  }
}
