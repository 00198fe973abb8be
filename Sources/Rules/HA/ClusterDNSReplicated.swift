import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let clusterDNSReplicated = Rule(
    "ha/cluster-dns-replicated",
    title: "Cluster DNS has at least two replicas",
    problem: "Cluster DNS has one replica",
    severity: .high,
    why: """
      While the only DNS pod is down or being rescheduled, applications cannot resolve Service \
      names.
      """,
    fix: Fix("Set spec.replicas to 2 or more.", .write("spec.replicas", as: "2")),
    needs: [.manifests],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment kube-system/coredns --
      spec.replicas: 2
      # fails
      -- Deployment kube-system/coredns --
      spec.replicas: ↓1
      """,
    further: """
      # fails: the default is 1
      -- Deployment kube-system/↓coredns --
      # not assessed: an autoscaler sets the number of replicas
      -- Deployment kube-system/coredns --
      -- Deployment kube-system/dns-autoscaler --
      spec.template.spec.containers:
      - name: autoscaler
        image: registry.k8s.io/cpa/cluster-proportional-autoscaler:v1.8.8
      # not assessed
      -- Deployment kube-system/coredns --
      spec.replicas: 1
      -- Deployment kube-system/dns-autoscaler --
      spec.template.spec.containers:
      - name: autoscaler
        image: registry.k8s.io/cpa/cluster-proportional-autoscaler:v1.8.8
        command: [/cluster-proportional-autoscaler, --target=deployment/coredns]
      # not applicable
      -- Deployment kube-system/dns-autoscaler --
      """,
    judging: \.clusterDNS
  ) { workload, cluster in
    // Without the plugin `kubernetes`, CoreDNS only forwards.
    let texts = cluster.mountedTexts(of: workload)
    if texts.contains(where: { $0.holds("forward ") }),
      workload.template.labels["k8s-app"] != "kube-dns",
      !texts.contains(where: { $0.holds("kubernetes") || $0.holds("import ") })
    {
      return .notApplicable
    }
    let declared = workload.declaredReplicas ?? 1
    // A proportional autoscaler changes what a manifest says as soon as it runs.
    let isLive = workload.object.metadata["uid"] != nil
    if cluster.scalesClusterDNS, declared < 2, !isLive {
      return .notAssessed(missing: .other("the DNS Deployment from the running cluster"))
    }
    let replicas = cluster.leastReplicas(of: workload) ?? declared
    if replicas >= 2 { return .passes }
    return Verdict.fails(
      replicas == 1 ? "has only 1 replica" : "has \(replicas) replicas",
      at: workload.spec["replicas"]?.location,
      fix: cluster.isScaledProportionally(workload)
        ? "An autoscaler sets the replicas, so set min to 2 in its parameters, or in its chart values."
        : workload.name == "coredns"
          ? workload.object.isFromCluster ? fixInCluster : nil
          : Fix(
            "Scale \(workload.name) to 2 or more replicas, and spread them across nodes. "
              + "\(Fix.budgetForSecondPod) If another Deployment serves the cluster DNS, delete this one."
          )
    ).mitigated(by: cluster.limitOfOneNode)
  }
}

extension HA {
  private static let fixInCluster = Fix(
    """
    Run kubectl -n kube-system scale deployment coredns --replicas=2. If an autoscaler sets the \
    replicas, raise its minimum instead.
    """,
    .write("spec.replicas", as: "2"))
}

extension Cluster {
  fileprivate var clusterDNS: [Workload] { workloads.filter(\.servesClusterDNS) }

  fileprivate var scalesClusterDNS: Bool {
    workloads.contains(where: \.isProportionalAutoscaler)
      || mayInstall(["cluster-proportional-autoscaler", "dns-horizontal-autoscaler"])
  }
}
