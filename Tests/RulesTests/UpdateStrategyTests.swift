import Engine
import Rules
import Testing

/// Argo Rollouts, Flagger and DeploymentConfigs run and replace pods too.
@Suite struct UpdateStrategyTests {
  private static let pods = """
    selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {\
    containers: [{name: web, image: "web:1", ports: [{containerPort: 80}]}], \
    volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
    """

  private func object(_ version: String, _ kind: String, _ name: String, _ spec: String) -> String {
    "---\napiVersion: \(version)\nkind: \(kind)\nmetadata: {name: \(name), namespace: shop}\nspec: {\(spec)}\n"
  }

  private var claim: String {
    object("v1", "PersistentVolumeClaim", "data", "accessModes: [ReadWriteOnce]")
  }

  private func rollout(_ replicas: Int, _ strategy: String, byReference: Bool) -> String {
    let template =
      byReference ? "workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web}" : Self.pods
    return object(
      "argoproj.io/v1alpha1", "Rollout", "web",
      "replicas: \(replicas), strategy: {\(strategy)}, \(template)")
      + (byReference ? object("apps/v1", "Deployment", "web", "replicas: 0, \(Self.pods)") : "")
  }

  @Test(
    arguments: [
      ("canary: {}", 4), ("canary: {maxUnavailable: 0}", 5), ("blueGreen: {activeService: web}", 8),
      ("canary: {maxSurge: 0, trafficRouting: {nginx: {}}}", 8),
      ("canary: {dynamicStableScale: true, trafficRouting: {nginx: {}}}", 5),
    ], [false, true])
  func aQuotaLeavesRoomForAnUpdate(_ row: (strategy: String, pods: Int), _ byReference: Bool) throws
  {
    for pods in [row.pods - 1, row.pods] {
      let text =
        rollout(4, row.strategy, byReference: byReference)
        + object("v1", "ResourceQuota", "all", "hard: {pods: \(pods)}")
      #expect(try Judged.failures("quotas/room-for-workloads", text).count == row.pods - pods)
    }
  }

  @Test(arguments: [false, true])
  func aRolloutIsJudgedLikeADeployment(_ byReference: Bool) throws {
    let one =
      rollout(1, "canary: {}", byReference: byReference) + claim
      + object("v1", "Service", "web", "selector: {app: web}, ports: [{port: 80}]")
    #expect(
      try Judged.failure("storage/shared-volumes", one).fix?.text.hasPrefix("A Rollout") == true)
    #expect(try Judged.failures("workloads/readiness-probe", one).count == 1)
    let two = rollout(2, "canary: {maxUnavailable: 2}", byReference: byReference)
    #expect(try Judged.failures("workloads/safe-rollout", two).count == 1)
    let scaler = object(
      "autoscaling/v1", "HorizontalPodAutoscaler", "web",
      "scaleTargetRef: {apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web}, maxReplicas: 9"
    )
    let quota = object("v1", "ResourceQuota", "all", "hard: {pods: 8}")
    #expect(try Judged.failures("quotas/room-for-workloads", two + scaler + quota).count == 1)
  }

  @Test(arguments: [
    ("type: Rolling", 1), ("rollingParams: {maxSurge: 0}", 0), ("type: Recreate", 0),
    ("type: Custom", 0),
  ])
  func aDeploymentConfigWithAVolume(_ strategy: String, _ count: Int) throws {
    let text =
      claim
      + object(
        "apps.openshift.io/v1", "DeploymentConfig", "web",
        "replicas: 1, strategy: {\(strategy)}, \(Self.pods)")
    #expect(try Judged.failures("storage/shared-volumes", text).count == count)
  }

  @Test(arguments: [["web"], ["web", "jobs"]])
  func recreateAloneDoesNotHelpWithASharedClaim(_ names: [String]) throws {
    let text = claim + names.map { object("apps/v1", "Deployment", $0, Self.pods) }.joined()
    let fixes = try Judged.failures("storage/shared-volumes", text).map(\.fix?.text)
    #expect(fixes.map { $0?.hasPrefix("Other workloads") } == names.map { _ in names.count > 1 })
  }

  @Test(arguments: [("rollouts.kruise.io/v1beta1", ""), ("argoproj.io/v1alpha1", "replicas: 0,")])
  func aRolloutWithoutPodsChangesNothing(_ version: String, _ replicas: String) throws {
    let text =
      claim + object("apps/v1", "Deployment", "web", "replicas: 3, \(Self.pods)")
      + object(version, "Rollout", "web", "\(replicas) workloadRef: {kind: Deployment, name: web}")
    #expect(try Judged.failure("storage/shared-volumes", text).message.contains("in 3 replicas"))
  }

  private func budget(_ label: String) -> String {
    object(
      "policy/v1", "PodDisruptionBudget", "web",
      "maxUnavailable: 1, selector: {matchLabels: {\(label)}}")
  }

  @Test(arguments: [("web", 1), ("web-primary", 0)])
  func flaggerRunsPrimaryPods(_ label: String, _ count: Int) throws {
    let text =
      object("apps/v1", "Deployment", "web", "replicas: 2, \(Self.pods)") + budget("app: \(label)")
      + object(
        "flagger.app/v1beta1", "Canary", "web",
        "targetRef: {kind: Deployment, name: web}, service: {port: 80}")
    #expect(try Judged.failures("disruption/every-workload", text).count == count)
    #expect(try Judged.failures("workloads/readiness-probe", text).count == 1)
    let service = object("v1", "Service", "other", "selector: {app: \(label)}, ports: [{port: 80}]")
    #expect(try Judged.result("network/services-match", text + service).status == .passed)
  }

  @Test(arguments: [("web", 0), ("other", 1)])
  func openShiftLabelsThePods(_ name: String, _ count: Int) throws {
    let text =
      object("apps.openshift.io/v1", "DeploymentConfig", "web", "replicas: 2, \(Self.pods)")
      + budget("deploymentconfig: \(name)")
    #expect(try Judged.failures("disruption/every-workload", text).count == count)
  }

  @Test(arguments: [
    "", "configurations: [https://example.com/rollout-transform.yaml]",
    "components: [https://example.com/a//b]",
  ])
  func kustomizeDoesNotLabelThePodsOfARollout(_ more: String) throws {
    let text =
      "-- web/kustomization.yaml --\nresources: [all.yaml]\ncommonLabels: {team: a}\n\(more)\n-- web/all.yaml --\n"
      + rollout(2, "canary: {}", byReference: false) + budget("app: web")
      + object("v1", "Service", "web", "selector: {app: web}, ports: [{port: 80}]")
    for id in ["network/services-match", "disruption/every-workload"] {
      #expect(
        try Judged.failures(id, text).map { $0.message.contains("adds team") }
          == (more.isEmpty ? [true] : []))
    }
  }

  @Test(arguments: [
    ("objects/resolved-references", "activeService: orders", "activeService: odrers"),
    ("input/field-types", "containerPort: 80", "containerPort: http"),
    ("workloads/existing-scale-targets", "kind: Rollout,", "kind: Deployment,"),
  ])
  func aMistakeAroundARollout(_ id: String, _ right: String, _ wrong: String) throws {
    let text =
      rollout(2, "blueGreen: {activeService: orders}", byReference: false)
      + object("v1", "Service", "orders", "selector: {app: web}, ports: [{port: 80}]")
      + object(
        "autoscaling/v1", "HorizontalPodAutoscaler", "web",
        "scaleTargetRef: {apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web}, maxReplicas: 9"
      )
    #expect(try Judged.failures(id, text).isEmpty)
    #expect(try Judged.failures(id, text.replacing(right, with: wrong)).count == 1)
  }

  @Test(arguments: [(2, 1), (3, 0)])
  func flaggerHasItsOwnMinimum(_ least: Int, _ count: Int) throws {
    let scaler =
      "autoscalerRef: {kind: HorizontalPodAutoscaler, name: web, primaryScalerReplicas: {minReplicas: \(least)}}"
    let text =
      object("apps/v1", "Deployment", "web", Self.pods)
      + budget("app: web-primary").replacing("maxUnavailable: 1", with: "minAvailable: 2")
      + object(
        "flagger.app/v1beta1", "Canary", "web",
        "targetRef: {kind: Deployment, name: web}, \(scaler)")
      + object(
        "autoscaling/v1", "HorizontalPodAutoscaler", "web",
        "scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 9")
    #expect(try Judged.failures("disruption/allows-drains", text).count == count)
    #expect(try Judged.failures("workloads/autoscaler-floor", text).isEmpty)
  }

  @Test func aBudgetUnderAnAutoscalerAsksForItsMinimum() throws {
    let text =
      object("apps/v1", "Deployment", "web", Self.pods)
      + budget("app: web").replacing("maxUnavailable: 1", with: "minAvailable: 1")
      + object(
        "autoscaling/v1", "HorizontalPodAutoscaler", "web",
        "scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 9")
    let stateless = text.replacing("persistentVolumeClaim: {claimName: data}", with: "emptyDir: {}")
    let fix = try Judged.failure("disruption/allows-drains", stateless).fix
    #expect(fix?.text.contains("the autoscaler's minReplicas to 2") == true)
  }
}
