import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let existingScaleTargets = Rule(
    "workloads/existing-scale-targets",
    title: "Autoscalers have an existing target",
    problem: "Autoscaler without a valid target",
    severity: .high,
    why: """
      An autoscaler whose target does not exist has no effect. The intended workload stays the \
      same size regardless of load.
      """,
    fix: """
      First check minReplicas and maxReplicas, because they take effect immediately. Then correct \
      apiVersion, kind and name in scaleTargetRef. The target must be in the autoscaler's \
      namespace. If the target cannot be scaled, delete the autoscaler.
      """,
    aliases: [
      "horizontalpodautoscaler-has-target", "dangling-horizontalpodautoscaler", "POP-600",
      "C-0300", "WRK028",
    ],
    examples: """
      # passes
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.maxReplicas: 5
      # fails, complete
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ↓shop}
      spec.maxReplicas: 5
      """,
    further: """
      # fails: a Deployment is in apps/v1
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.scaleTargetRef: {apiVersion: ↓v1, kind: Deployment, name: web}
      spec.maxReplicas: 5
      # fails, complete
      -- Deployment --
      -- input.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: web, namespace: shop}
      spec: {scaleTargetRef: {name: ↓shop}}
      # not assessed
      -- Deployment --
      -- HorizontalPodAutoscaler --
      spec.scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}
      spec.maxReplicas: 5
      # not applicable: custom resources are not checked
      -- HorizontalPodAutoscaler --
      spec.scaleTargetRef: {kind: Widget, name: web}
      # fails
      -- HorizontalPodAutoscaler --
      spec.scaleTargetRef: {apiVersion: apps/v1, kind: ↓DaemonSet, name: web}
      """,
    judging: \.everyAutoscaler
  ) { autoscaler, cluster in
    let target = autoscaler.spec["scaleTargetRef"]
    if let kind = autoscaler.targetKind, ["DaemonSet", "Job", "CronJob", "Pod"].contains(kind),
      target["apiVersion"]?.text?.holds(".") != true
    {
      return .fails(
        "targets the kind \(kind), which cannot be scaled", at: target["kind"]?.location)
    }
    guard let kind = autoscaler.targetKind, let name = target["name"], let text = name.text,
      ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController", "Rollout"].contains(kind)
    else { return .notApplicable }
    if let found = cluster.referenced(kind, text, from: autoscaler) {
      // KEDA takes apps/v1 where nothing is written.
      if autoscaler.kind == "ScaledObject", target["apiVersion"] == nil { return .passes }
      // A target without a group is in the core group, which has no Deployment.
      let version = target["apiVersion"]
      let group = version?.text?.pieces("/").dropLast().first.map(String.init) ?? ""
      if group == found.group { return .passes }
      // versions/served-apis reports a workload with the old group.
      if found.group == "extensions", group == "apps" { return .passes }
      let right = ["apps", "extensions"].contains(found.group) ? "apps/v1" : found.apiVersion
      let used = version?.text.map { "apiVersion \($0)" } ?? "no apiVersion"
      return .fails(
        "targets \(kind)/\(text) with \(used) instead of \(right)",
        at: version?.location ?? target?.location)
    }
    if text.hasSuffix("-primary"),
      let original = cluster.referenced(
        kind, String(text.dropLast("-primary".count)), from: autoscaler),
      cluster.workload(of: original)?.canary != nil
    {
      return .passes
    }
    if let rollout = cluster.referenced("Rollout", text, from: autoscaler), rollout.template != nil,
      rollout.name == text, rollout.folder == autoscaler.folder
    {
      return .fails(
        "targets \(kind)/\(text), but that workload is a Rollout", at: name.location,
        leading: ["objects/resolved-references"])
    }
    guard cluster.isWhole else {
      return .notAssessed(missing: .wholeCluster)
    }
    // Dumps often leave out custom resources.
    if kind == "Rollout", cluster.objects(kind).isEmpty {
      return .notAssessed(missing: .objects(kind))
    }
    return .fails("targets \(kind)/\(text), which does not exist", at: name.location).missing(text)
  }
}
