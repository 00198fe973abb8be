import Rules
import Testing

/// Argo Rollouts and DeploymentConfigs replace pods too.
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
    #expect(fixes.map { $0?.hasPrefix("Another workload") } == names.map { _ in names.count > 1 })
  }
}
