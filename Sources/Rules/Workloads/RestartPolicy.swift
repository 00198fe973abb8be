import Flags
import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let restartPolicy = Rule(
    "workloads/restart-policy",
    title: "Pod templates have a valid restartPolicy",
    problem: "Invalid restartPolicy",
    severity: .high, urgency: .rejected,
    why: """
      The cluster rejects a workload whose restartPolicy is not allowed for its kind. Jobs and \
      CronJobs require OnFailure or Never. Other workloads require Always, the default.
      """,
    fix: """
      Set restartPolicy to OnFailure or Never in Jobs and CronJobs, and remove it from other \
      workloads.
      """,
    aliases: ["cronjob-restartpolicy", "restart-policy"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      -- CronJob --
      # fails
      -- CronJob ↓report --
      spec.jobTemplate.spec.template.spec: {containers: [{name: report, image: "report:1.4"}]}
      """,
    further: """
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.restartPolicy: ↓Always
      # fails
      -- Deployment --
      spec.template.spec.restartPolicy: ↓Never
      # fails: Kubernetes 1.33 allows it only for init containers
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.33.4
      -- Deployment --
      spec.template.spec.containers: [{name: proxy, image: "proxy:1.4", restartPolicy: ↓Always}]
      # not applicable
      -- Pod --
      spec.restartPolicy: Never
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    var faults = containerPolicies(of: workload, in: cluster)
    faults.add(podPolicy(of: workload), as: "pod", orAt: workload.location)
    return faults.verdict ?? .passes
  }

  /// kubernetes `pkg/apis`, `ValidatePodTemplateSpecForReplicaSet`, `ValidateDaemonSetSpec`,
  /// `ValidateStatefulSetSpec` and `validateJobSpec`.
  private static func podPolicy(of workload: Workload) -> Verdict {
    // A Pod may have any policy.
    if workload.kind == "Pod" { return .passes }
    let written = workload.template.spec["restartPolicy"].given
    let policy = written?.text ?? "Always"
    if workload.kind == "Job" || workload.kind == "CronJob" {
      if policy == "OnFailure" || policy == "Never" { return .passes }
      let path = workload.kind == "Job" ? "spec.template" : "spec.jobTemplate.spec.template"
      let job = workload.kind == "Job" ? workload.spec : workload.spec["jobTemplate"]["spec"]
      // A podFailurePolicy requires Never.
      let valid = job["podFailurePolicy"].given == nil ? "OnFailure" : "Never"
      return .fails(
        "\(written == nil ? "has no restartPolicy" : "has restartPolicy \(policy)"), but a "
          + "\(workload.kind) requires OnFailure or Never", at: written?.location,
        fix: Fix(
          "Set restartPolicy to \(valid).", .write("\(path).spec.restartPolicy", as: valid)))
    }
    return policy == "Always"
      ? .passes
      : .fails(
        "has restartPolicy \(policy), but a \(workload.kind) requires Always",
        at: written?.location)
  }

  /// A restartPolicy of a main container before Kubernetes 1.34, which has container restart rules.
  ///
  /// kubernetes 1.33 `pkg/apis/core/validation/validation.go`, `validateContainers`: "may not be set
  /// for non-init containers".
  private static func containerPolicies(of workload: Workload, in cluster: Cluster) -> Faults {
    var faults = Faults()
    guard let minor = cluster.version?.minor, minor < 34 else { return faults }
    for container in workload.template.containers where container.role == .main {
      guard let policy = container.node["restartPolicy"], !policy.isNull else { continue }
      faults.add(
        "sets restartPolicy in \(container.phrase), but Kubernetes 1.\(minor) allows it only in init "
          + "containers", in: container.name, at: policy.location,
        fix: """
          Remove it. To run the container alongside the others only until they finish, move it to \
          initContainers with restartPolicy: Always.
          """)
    }
    return faults
  }

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    if workload.kind == "Rollout" { return cluster.isFinalRollout(workload.object) }
    return workload.kind == "Pod"
      && workload.template.containers.contains {
        $0.role == .main && $0.node["restartPolicy"].given != nil
      }
      || workload.isDaemon || workload.kind == "Job" || workload.kind == "CronJob"
      || (workload.isReplicated && workload.kind != "DeploymentConfig")
  }
}
