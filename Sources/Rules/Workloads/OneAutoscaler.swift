import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let oneAutoscaler = Rule(
    "workloads/one-autoscaler",
    title: "Each workload has at most one autoscaler",
    problem: "Two autoscalers for one workload",
    severity: .high,
    why: """
      If two autoscalers select the same pods, both stop scaling and report AmbiguousSelector. The \
      replica count then stays the same regardless of load.
      """,
    fix: "Move all metrics into one HorizontalPodAutoscaler or ScaledObject, and delete the other.",
    aliases: ["prevent-duplicate-hpa", "prevent-duplicate-vpa", "WRK011"],
    examples: """
      # passes
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      # fails
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      -- HorizontalPodAutoscaler ↓web-memory --
      spec.maxReplicas: 9
      """,
    further: """
      # fails: KEDA creates a HorizontalPodAutoscaler for its ScaledObject
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: ↓queue
        namespace: shop
      spec: {scaleTargetRef: {name: web}}
      # not applicable
      -- Deployment --
      # passes: KEDA takes over the HorizontalPodAutoscaler
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: queue
        namespace: shop
        annotations: {scaledobject.keda.sh/transfer-hpa-ownership: "true"}
      spec: {scaleTargetRef: {name: web}, advanced: {horizontalPodAutoscalerConfig: {name: web}}}
      """,
    judging: subjects
  ) { autoscaler, cluster in
    let target = autoscaler.spec["scaleTargetRef"]
    let isOfKeda = autoscaler.kind == "ScaledObject"
    guard let kind = target["kind"]?.text ?? (isOfKeda ? "Deployment" : nil),
      let name = target["name"]?.text
    else { return .notApplicable }
    let rivals = cluster.autoscalers(
      ofKind: kind, named: name, in: autoscaler.namespace
    ).filter {
      ($0.name != autoscaler.name || $0.kind != autoscaler.kind)
        && $0.metadata["ownerReferences"].items.isEmpty
        && $0.namespace == autoscaler.namespace
        && !takesOver(autoscaler, $0) && !takesOver($0, autoscaler)
        && (cluster.isWhole || $0.folder == autoscaler.folder)
    }
    guard let rival = rivals.first else { return .passes }
    // Report the one that is not named after the workload, or else the later one.
    if autoscaler.name == name && rival.name != name { return .passes }
    let isFirst =
      (rival.name != name || autoscaler.name == name)
      && (rival.file === autoscaler.file
        ? autoscaler.location.offset < rival.location.offset
        : autoscaler.file.path < rival.file.path)
    if isFirst { return .passes }
    let namesake = cluster.referenced(kind, autoscaler.name, from: autoscaler).flatMap(
      Workload.init)
    let isMistargeted =
      namesake.map { $0.name == autoscaler.name && cluster.autoscaler(of: $0) == nil } == true
    return .fails(
      "scales \(kind)/\(name), which \(rival.kind) \(rival.name) also scales",
      related: [Related("other autoscaler", at: rival.location)],
      fix: isMistargeted
        ? Fix(
          "If it is meant for \(kind) \(autoscaler.name), correct scaleTargetRef.name. Otherwise, merge the two autoscalers."
        ) : nil)
  }

  /// keda.sh, "Transferring ownership of an existing HPA".
  private static func takesOver(_ scaler: Object, _ other: Object) -> Bool {
    scaler.annotations["scaledobject.keda.sh/transfer-hpa-ownership"] == "true"
      && other.kind == "HorizontalPodAutoscaler"
      && scaler.spec["advanced"]["horizontalPodAutoscalerConfig"]["name"]?.text == other.name
  }

  private static func subjects(_ cluster: Cluster) -> [Object] {
    // KEDA creates a HorizontalPodAutoscaler for each ScaledObject, which owns it.
    (cluster.autoscalers + cluster.objects("ScaledObject", group: "keda.sh")).filter {
      $0.metadata["ownerReferences"].items.isEmpty
    }
  }
}
