import Flags
import Inventory
import Kubernetes
import Text
import Validation
import YAML

extension Objects {
  static let validNames = Rule(
    "objects/valid-names",
    title: "Names, labels and other metadata are valid",
    problem: "Invalid name, label or other metadata",
    severity: .high, urgency: .rejected,
    why: "The API server rejects an object with invalid metadata.",
    fix: Fix(
      byMessage: """
        The API server rejects this value. Correct it, and all references and selectors that use it.
        """),
    aliases: ["label-values", "container-port-name-format"],
    examples: """
      # passes
      -- ConfigMap a-1.b --
      # fails
      -- ConfigMap ↓My_Settings --
      """,
    further: """
      # fails
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {version: ↓"1.2 beta"}}}
      # fails
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {app: \
      ↓aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}}}
      # passes: names of roles can have colons
      -- ClusterRole system:A --
      # passes
      {apiVersion: v1, kind: ConfigMap, metadata: {name: '${NAME}', labels: {a: ''}}}
      # fails
      -- Service ↓a.b --
      spec.ports: [{port: 80}]
      # fails
      -- ConfigMap a --
      metadata.labels: {↓my label: a}
      # fails
      -- Deployment --
      spec.template.metadata.annotations: {↓prometheus.io/scrape/path: a}
      # fails
      -- ConfigMap a --
      metadata.finalizers: [↓keep]
      # fails
      -- ServiceMonitor ↓Web_1 --
      # passes: for custom resources, the API server only warns
      -- ServiceMonitor --
      metadata.finalizers: [cleanup.example.com]
      """,
    judging: \.objects, where: isForAPIServer
  ) { object, cluster in
    // No flag of the API server changes what metadata may be.
    let refusals = object.metadataRefusals(by: Server(minor: cluster.version?.minor)).filter {
      !cluster.isReplacedByScript($0.location, asMarker: true)
    }
    // `name: NAME # kpt-set: ${name}` in a package that is not configured yet.
    let areOpen = refusals.allSatisfy {
      $0.isOfPlaceholder || $0.location.commentBeside?.holds("kpt-set") == true
        || ["NAME", "PROJECT"].contains(where: (object.name + (object.namespace ?? "")).holds)
          && $0.location.outermost.file.bytes.holds("kpt-set")
    }
    let awaitsName =
      object.kind == "Job" && object.metadata["name"] == nil
      && object.metadata["generateName"] == nil && object.file.origins == nil
      && object.file.path.lastPiece("/").holds("template")
    return refusals.verdict.mitigated(
      by: (areOpen || awaitsName) && !cluster.inputs.deployment.isGitOps
        ? "it may be filled in before it is applied" : nil)
  }

  private static func isForAPIServer(_ object: Object, in cluster: Cluster) -> Bool {
    if object.isOpenShiftTemplate { return false }
    return Object.isOfKubernetes(object, in: cluster) || object.isCustomResource
  }

  /// Whether a program sets the name later: a placeholder, or `_` for a kustomization to replace.
  static func isTemplate(_ text: String) -> Bool { hasPlaceholder(text) || text == "_" }
}
