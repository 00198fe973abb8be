import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let sharedVolumes = Rule(
    "storage/shared-volumes",
    title: "ReadWriteOnce volumes are used by one pod at a time",
    problem: "Two pods can compete for one volume",
    severity: .high, urgency: .irreversible,
    why: """
      A ReadWriteOnce volume attaches to one node, so a second pod on another node waits for it \
      forever. This affects additional replicas and the new pod of a rolling update. On the same \
      node, both pods write to the same files.
      """,
    fix: """
      Use a StatefulSet with volumeClaimTemplates if each replica needs its own data, as in a \
      database. If the replicas can share files, copy them to a new ReadWriteMany claim. Or run one \
      replica with strategy Recreate, no autoscaler, and no PodDisruptionBudget that blocks its eviction.
      """,
    aliases: ["dobs-pod-owner"],
    needs: [.manifests],
    traits: [.availability, .ignoresComments],
    examples: """
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteOnce]
      -- Deployment db --
      spec.replicas: 3
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      # fails
      # passes
      -- Deployment db --
      spec.strategy: {type: Recreate}
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # fails, mitigated: k3s comes with Traefik and local-path
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      -- traefik.yaml --
      {apiVersion: helm.cattle.io/v1, kind: HelmChartConfig, metadata: {name: traefik}}
      # fails, mitigated, complete: both pods run on the only node
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      -- Node w-1 --
      # fails, mitigated: two workloads need the volume, whose class is unknown
      -- Deployment db --
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- StatefulSet search --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      """,
    further: """
      # passes
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteMany]
      # fails: a rolling update needs the volume twice
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/postgres:17.2"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      # passes: the volume is on one node, where the new pod starts too
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec:
        containers: [{name: db, image: "registry.example/uploads:1.0"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- PersistentVolumeClaim data --
      spec.storageClassName: manual
      spec.accessModes: [ReadWriteOnce]
      -- PersistentVolume --
      spec.storageClassName: manual
      spec.local.path: /srv/data
      spec.nodeAffinity.required.nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w-1]}]
      # fails: the volume is in one zone
      -- PersistentVolumeClaim data --
      spec.storageClassName: manual
      spec.accessModes: [ReadWriteOnce]
      -- PersistentVolume --
      spec.storageClassName: manual
      spec.nodeAffinity.required.nodeSelectorTerms:
      - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]
      # not assessed
      -- no PersistentVolumeClaim data --
      # fails: on one node, both pods get the volume
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec:
        containers: [{name: db, image: "postgres:18.1"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], storageClassName: local-path}
      # fails: no access mode lets two database servers share their files
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers:
      - {name: db, image: "postgres:17", volumeMounts: [{name: db, mountPath: /var/lib/postgresql/data}]}
      spec.template.spec.volumes: [{name: db, persistentVolumeClaim: {claimName: ↓elsewhere}}]
      # fails: two Redis servers write the same files
      -- Deployment db --
      spec.template.spec.containers:
      - {name: db, image: "redis:8.2", volumeMounts: [{name: data, mountPath: /data}]}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], storageClassName: local-path}
      # passes: NFS is not attached to a node
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], volumeName: files}
      -- volume.yaml --
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: files}, spec: {nfs: {path: /}}}
      # passes: a chart makes a class of local volumes
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], storageClassName: nvme}
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: disks}
      spec: {chart: {spec: {chart: local-path-provisioner}}, values: {storageClass: {name: nvme}}}
      # passes: one of the chart's classes is the default
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: disks}
      spec:
        chart: {spec: {chart: local-path-provisioner}}
        values: {storageClassConfigs: {nvme: {storageClass: {defaultClass: true}}}}
      # passes: NFS is not attached
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], storageClassName: nfs-client}
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # passes: neither is a share of Azure Files
      -- PersistentVolumeClaim data --
      spec: {accessModes: [ReadWriteOnce], storageClassName: azurefile}
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # passes: the new pod joins the old one
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
      # passes: without a surge, the old pod stops first
      -- Deployment db --
      spec.replicas: 1
      spec.strategy: {rollingUpdate: {maxSurge: 0}}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # fails: the driver of ZFS mounts a volume only once
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      -- StorageClass pool --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: zfs.csi.openebs.io
      # fails: a second server starts on the same files
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteMany]
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec:
        containers:
        - {name: db, image: "mongo:8.0.4", command: [/usr/bin/mongod], volumeMounts: [{name: data, mountPath: /data/db}]}
        volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      # passes: they may be kept on one node
      -- Deployment db --
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- StatefulSet search --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.nodeSelector: {disk: large}
      # fails: the pod itself names the disk
      -- Deployment db --
      spec.template.spec.volumes: [{name: ↓data, gcePersistentDisk: {pdName: data}}]
      # passes: the old pod gives the disk back first
      -- Deployment db --
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes: [{name: data, gcePersistentDisk: {pdName: data}}]
      # passes: a share of NFS is reserved for the claim
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      -- PersistentVolume --
      spec: {claimRef: {name: data, namespace: shop}, nfs: {server: nas, path: /}}
      # passes: the default class is a file share
      -- StorageClass nfs --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: nfs
      -- PersistentVolumeClaim data --
      spec.accessModes: [ReadWriteOnce]
      -- Deployment --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # passes: both pods run on the same node
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [a]}]}]
      # fails: nothing keeps the new pod from the node of the old one
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec.volumes: [{name: data, hostPath: {path: ↓/srv/db}}]
      spec.template.spec.containers:
      - {name: db, image: "postgres:17", volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}
      # not applicable: only its backups are there
      -- Deployment db --
      spec.replicas: 1
      spec.template.spec.volumes: [{name: data, hostPath: {path: /srv/backups}}]
      spec.template.spec.containers:
      - {name: db, image: "postgres:17", volumeMounts: [{name: data, mountPath: /data/backups}]}
      """,
    judging: \.claimingWorkloads
  ) { workload, cluster in
    let shared = sharedFiles(workload, cluster)
    guard let strategy = cluster.strategy(of: workload) else {
      return rivalry(workload, cluster) ?? shared ?? .passes
    }
    let isPinned = workload.template.onlyNode != nil || requires("podAffinity", workload)
    if isPinned, !overlapsOnData(workload, cluster) { return shared ?? .passes }
    var faults = Faults()
    for disk in workload.template.volumes where !isPinned && disk.isDisk {
      if let failure = contestedDisk(disk, workload, cluster) { faults.add(failure, as: "disk") }
    }
    if overlapsOnData(workload, cluster), let failure = sharedFolder(workload, cluster) {
      faults.add(failure.relying(on: [strategy.node]), as: "hostPath")
    }
    var unknown = false
    for volume in workload.template.volumes {
      guard let reference = volume["persistentVolumeClaim"]["claimName"],
        let name = reference.text
      else { continue }
      let claim = cluster.referenced("PersistentVolumeClaim", name, from: workload.object)
      let modes = claim?.spec["accessModes"].items.compactMap(\.text) ?? []
      if modes.contains(where: hasPlaceholder) {
        faults.add(doubt: .notAssessed(missing: .finalValues))
        continue
      }
      let isShared =
        modes.isEmpty || modes.contains { $0.hasSuffix("Many") }
        || claim.map(cluster.isOnFileShare) == true
      guard let claim, !isShared, !isPinned, !cluster.isNodeLocal(claim) else {
        unknown = unknown || claim == nil
        guard overlapsOnData(workload, cluster), !isShared || isOfDatabase(volume, in: workload)
        else {
          continue
        }
        faults.add(
          Verdict.fails(
            "starts a second server on PVC \(name) during each rolling update, so the update can hang or corrupt the data",
            at: reference.location, fix: fixOfStrategy(workload, cluster)
          ).relying(on: [strategy.node]), as: "claim \(name)", cause: name)
        continue
      }
      let related = [Related("the PersistentVolumeClaim", at: claim.location)]
      let harm = overlapsOnData(workload, cluster) ? "get stuck or corrupt its data" : "get stuck"
      let mayShareNode =
        !workload.template.running.contains(where: ownsFiles)
        && !requires("podAntiAffinity", workload)
      let doubt = mayShareNode ? cluster.whyOnOneNode(claim) : nil
      if let replicas = cluster.mostReplicas(of: workload), replicas > 1 {
        let written = cluster.controller(of: workload).spec["replicas"]?.int
        let scaled = replicas == written ? "" : " at its autoscaler's maximum"
        faults.add(
          Verdict.fails(
            "mounts claim \(name) in \(replicas) replicas\(scaled), but only one node can attach it",
            at: reference.location, related: related,
            fix: strategy.kind == "Rollout"
              ? fixOfStrategy(workload, cluster)
              : cluster.hasSeveralUsers(claim) ? sharedClaimFix : nil
          ).mitigated(by: doubt), as: "claim \(name)", cause: name)
        continue
      }
      if surges(workload, cluster) {
        faults.add(
          Verdict.fails(
            doubt == nil
              ? "can \(harm) during a rolling update, because the old pod is still using PVC \(name)"
              : "shares claim \(name) between two pods during a rolling update, which works only on one node",
            at: reference.location, related: related,
            fix: fixOfStrategy(workload, cluster, claim: claim),
            leading: doubt == nil ? ["workloads/readiness-probe"] : []
          ).relying(on: [strategy.node])
            .mitigated(by: doubt)
            .mitigated(by: roleAsTool(workload, cluster)?.reason), as: "claim \(name)", cause: name)
      }
    }
    if let found = rivalry(workload, cluster, after: faults) ?? shared { return found }
    return unknown ? .notAssessed(missing: .objects("PersistentVolumeClaim")) : .passes
  }
}

extension Cluster {
  fileprivate var claimingWorkloads: [Workload] {
    workloads.filter { workload in
      let isJudged =
        strategy(of: workload) != nil
        || (Storage.sharedFiles(workload, self) ?? Storage.rivalry(workload, self)) != nil
      if !isJudged { return false }
      return controller(of: workload).spec["replicas"]?.int != 0
        && workload.template.volumes.contains {
          $0["persistentVolumeClaim"].given != nil || $0.isDisk
            || $0["hostPath"].given != nil && Storage.dataOnNode(of: workload) != nil
        }
        && !isForDevelopment(workload.object) && !workload.template.running.allSatisfy(\.rests)
    }
  }
}
