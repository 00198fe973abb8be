import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  /// What to do about one replica, with all that a second one needs; nil for the fix of the rule.
  static func fixForOneReplica(of workload: Workload, in cluster: Cluster) -> Fix? {
    let obstacle = obstacle(of: workload, in: cluster)
    let hasBudget = !cluster.budgets(of: workload).isEmpty
    var fix = fixForSecondPod(of: workload, despite: obstacle, hasBudget: hasBudget, in: cluster)
    let addsBudget = if case .lasting = obstacle { false } else { !hasBudget }
    if cluster.limitOfOneNode != nil, addsBudget, fix != nil || mustBeReplicated(workload, cluster)
    {
      fix = Fix("First add a second node; with only one, a PodDisruptionBudget blocks every drain.")
        .adding((fix ?? fixForStateless(hasBudget: false)).text)
    }
    guard sharesReplicas(workload, in: cluster), fix != nil || mustBeReplicated(workload, cluster)
    else { return fix }
    return (fix ?? fixForStateless(hasBudget: false)).adding(
      "This patch also scales other workloads, so add a separate patch for this workload after it.")
  }

  /// Whether a patch with a wide target gives the number to other workloads too.
  private static func sharesReplicas(_ workload: Workload, in cluster: Cluster) -> Bool {
    guard let place = workload.patchedReplicas else { return false }
    return cluster.workloads.prefix(200).contains {
      $0.object.file === workload.object.file && $0.name != workload.name
        && $0.spec["replicas"]?.location.outermost == place.outermost
    }
  }

  private static func fixForSecondPod(
    of workload: Workload, despite obstacle: Obstacle?, hasBudget: Bool, in cluster: Cluster
  ) -> Fix? {
    if case .lasting(let fix) = obstacle { return fix }
    if workload.isTunnel, obstacle == nil {
      // Without `run`, each pod opens a quick tunnel (Cloudflare's documentation, "Quick Tunnels").
      let words = workload.template.running.flatMap(\.plainWords).map(\.text)
      let isQuick = !words.contains("run") && words.contains { $0.hasPrefix("--url") }
      return Fix(
        isQuick
          ? "First create a named tunnel, and start it with tunnel run: a quick tunnel gives each pod another random host name. Then set replicas: 2, and spread the pods over nodes."
          : "Set replicas: 2, and spread the pods over nodes. They can share one tunnel."
      )
      .adding(hasBudget ? nil : Fix.budgetForSecondPod)
    }
    let steps: [String?] = [
      probeForSecondPod(of: workload, in: cluster), cluster.pauseForSecondPod(of: workload),
      portForSecondPod(of: workload), cautionAboutMigrations(of: workload),
    ]
    let needed: [String] = steps.compactMap { $0 }
    let podChanges: String? = needed.isEmpty ? nil : needed.joined(separator: " ")
    guard case .removable(let fix) = obstacle else {
      if hasBudget { return fixForStateless(hasBudget: true, podChanges) }
      // The other rules about one replica have general fixes of their own.
      guard podChanges != nil, mustBeReplicated(workload, cluster) else { return nil }
      return fixForStateless(hasBudget: false, podChanges)
    }
    return fix.adding(
      hasBudget
        ? "Spread the pods over nodes."
        : """
        Spread the pods over nodes, and add a PodDisruptionBudget with maxUnavailable: 1 and \
        unhealthyPodEvictionPolicy: AlwaysAllow.
        """
    ).adding(podChanges)
  }

  /// Two pods on one node cannot use the same port of the host.
  private static func portForSecondPod(of workload: Workload) -> String? {
    let ports = workload.template.running.flatMap(\.ports)
    let field =
      workload.template.hostNetwork
      ? "hostNetwork" : ports.contains { $0["hostPort"]?.int ?? 0 > 0 } ? "its hostPort" : nil
    return field.map {
      "With \($0), each pod needs its own node, and a rollout needs a spare one, or maxSurge: 0 and maxUnavailable: 1."
    }
  }

  /// Without a probe, a pod that is starting takes requests that the other one could serve.
  private static func probeForSecondPod(of workload: Workload, in cluster: Cluster) -> String? {
    // Istio fills in a container with the image `auto`, and gives it a probe.
    guard !workload.template.isPartial, workload.program?.text != "auto",
      workload.template.running.allSatisfy({ $0.readinessProbe == nil && $0.startupProbe == nil }),
      mustBeReplicated(workload, cluster)
    else { return nil }
    return "Add a readinessProbe."
  }

  private static func cautionAboutMigrations(of workload: Workload) -> String? {
    workload.template.containers.first {
      $0.role == .initial && $0.name.holds("migrat")
        && !["wait", "check"].contains(where: $0.name.holds)
    }.map {
      "Also check that two pods can run init container \($0.name) at the same time, or move it to a Job."
    }
  }

  /// The API server evicts no pod that two PodDisruptionBudgets select, so `hasBudget` asks for no other.
  static func fixForStateless(hasBudget: Bool, _ podChanges: String? = nil) -> Fix {
    let budget = hasBudget ? "It already has a PodDisruptionBudget." : Fix.budgetForSecondPod
    return Fix(
      "If the workload is stateless and runs no scheduled tasks, set replicas (or minReplicas) to 2 or more, and spread the pods over nodes."
    ).adding(budget).adding(podChanges).adding(
      """
      If it has sessions, files or tasks of its own, first move these out of the pod, or waive the finding.
      """)
  }
}
