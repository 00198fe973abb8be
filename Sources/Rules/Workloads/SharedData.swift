import Inventory
import Kubernetes
import YAML

extension Workloads {
  static let sharedData = Rule(
    "workloads/shared-data",
    title: "Workloads keep their data where several pods can use it",
    problem: "Volume limits the workload to one pod",
    severity: .low,
    why: """
      If only one pod can use the data, the service is down during each update. After a node \
      failure, a ReadWriteOnce volume stays attached to the failed node until the node returns or \
      someone confirms its shutdown.
      """,
    fix: """
      Keep one replica if only one instance may run at a time, as with SQLite: a second pod would \
      corrupt the data. Plan for downtime, and test restores. To avoid downtime, keep the data in \
      a replicated database or object storage, or use the application's own replication. If \
      several pods may share a ReadWriteMany volume, use the RollingUpdate strategy and two replicas.
      """,
    needs: [.manifests, .controllers],
    examples: """
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteOnce]
      # fails
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.volumes:
      - ↓name: data
        persistentVolumeClaim: {claimName: data}
      # passes
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteMany]
      -- Deployment --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      """,
    further: """
      # fails: with Recreate, two pods must not run at the same time
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteMany]
      -- Deployment --
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes:
      - ↓name: data
        persistentVolumeClaim: {claimName: data}
      # fails: a directory of the node
      -- Deployment --
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes:
      - {name: time, hostPath: {path: /etc/localtime}}
      - ↓name: data
        hostPath: {path: /srv/home-assistant}
      # fails: a wiki with its database in the same pod
      -- Deployment --
      spec.strategy: {type: Recreate}
      spec.template.spec:
        containers:
        - {name: wiki, image: "docker.io/outlinewiki/outline:1.1.0"}
        - {name: db, image: "docker.io/library/postgres:17.2"}
        volumes:
        - ↓name: data
          persistentVolumeClaim: {claimName: data}
      # not assessed
      -- no PersistentVolumeClaim data --
      -- Deployment --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: workloads/replicas covers databases
      -- Deployment --
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: storage/shared-volumes covers several replicas
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: no data
      -- Deployment --
      # fails: SQLite allows one pod, also on a volume that many could mount
      -- Service --
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteMany]
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: web, env: [{name: DB, value: "sqlite:////data/web.db"}]}]
      spec.template.spec.volumes: [↓{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: it only reads a folder of its node
      -- Deployment --
      spec.replicas: 1
      spec.strategy.type: Recreate
      spec.template.spec:
        containers: [{name: a, volumeMounts: [{name: code, mountPath: /code, readOnly: true}]}]
        volumes: [{name: code, hostPath: {path: /srv/code}}]
      # fails: a StatefulSet with one claim for all its pods
      -- StatefulSet --
      spec.replicas: 1
      spec.template.spec.volumes: [↓{name: data, persistentVolumeClaim: {claimName: data}}]
      """,
    judging: \.workloads,
    where: isAlone
  ) { workload, cluster in
    switch cluster.hasDataOfOnePod(workload) {
    case nil: return .notAssessed(missing: .objects("PersistentVolumeClaim"))
    case false?: return .passes
    case true?:
      let volume = workload.template.volumes.first { workload.holdsOwnData($0) }
      let outage = workload.stopsFirst ? "during each update" : "during each drain"
      let cause = workload.neverOverlaps ? "its volume and the Recreate strategy" : "its volume"
      return .fails(
        "is limited to one pod by \(cause), so it is down \(outage)", at: volume?.location)
    }
  }

  /// Whether it is the only pod of a program with a volume.
  @Sendable
  private static func isAlone(_ workload: Workload, in cluster: Cluster) -> Bool {
    // By default, both run side by side (argo-rollouts.readthedocs.io, "Migrating to Rollouts").
    if workload.declaredReplicas != 0, let rollout = cluster.rollout(of: workload) {
      let scaleDown: String = rollout.spec["workloadRef"]["scaleDown"]?.text ?? "never"
      if scaleDown == "never" { return false }
    }
    return workload.isReplicated && cluster.declaredReplicas(of: workload) == 1
      && (!workload.keepsData || workload.carriesDatabase)
      && workload.spec["volumeClaimTemplates"].items.isEmpty
      && workload.template.volumes.contains { workload.holdsOwnData($0) }
      && cluster.autoscaler(ofPodsOf: workload) == nil
  }
}
