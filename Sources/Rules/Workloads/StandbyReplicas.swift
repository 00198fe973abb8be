import Inventory
import Kubernetes

extension Workloads {
  static let standbyReplicas = Rule(
    "workloads/standby-replicas",
    title: "Background workloads have a second replica",
    problem: "Only one replica",
    severity: .low,
    why: """
      A worker or controller stops working while its only pod is restarted or rescheduled. With \
      leader election, a second pod can take over immediately.
      """,
    fix: """
      Set replicas: 2 if two instances can run side by side; a controller needs leader election for \
      that. If only one instance may run at a time, waive the finding.
      """,
    needs: [.manifests, .controllers],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      # fails
      -- Deployment --
      spec.replicas: ↓1
      """,
    further: """
      # fails
      -- Deployment ↓web --
      # not applicable: two exporters would export every metric twice
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: a
        image: quay.io/prometheus/blackbox-exporter:v0.27.0
      # not applicable: ha/cluster-dns-replicated covers the cluster DNS
      -- Deployment kube-system/coredns --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: a
        image: registry.k8s.io/coredns/coredns:v1.12.4
      # not applicable: a comment says that there must be only one
      -- Deployment --
      spec:
        replicas: 1  # Never run two of them, they would send each message twice.
      # not applicable: with Recreate, two pods must not run at the same time
      -- Deployment --
      spec.replicas: 1
      spec.strategy: {type: Recreate}
      # not applicable: workloads/replicas covers workloads behind a Service
      -- Deployment --
      spec.replicas: 1
      -- Service --
      spec.ports: [{port: 80}]
      # not applicable: a replica set of MongoDB should have only one arbiter
      -- StatefulSet --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: a
        image: registry.example/mongodb:8.0
        env: [{name: MONGODB_REPLICA_SET_MODE, value: arbiter}]
      # not applicable: the comment says that there must be only one
      -- Deployment --
      spec:
        replicas: 1  # only 1
      """,
    judging: \.workloads,
    where: { workload, cluster in
      workload.isReplicated && workload.criticalAddOn == nil && workload.metricsAPI == nil
        && !workload.runsOnce && !workload.servesClusterDNS && !workload.isMonitor
        && !workload.isCache && !workload.neverOverlaps
        && !workload.template.running.allSatisfy(\.rests)
        && !cluster.isMissedAtOnce(workload)
        && !cluster.worksAgainstItself(workload) && cluster.hasDataOfOnePod(workload) == false
    },
    twoReplicas)
}
