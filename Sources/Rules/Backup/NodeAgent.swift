import Inventory
import Kubernetes
import YAML

extension Backup {
  static let nodeAgent = Rule(
    "backup/node-agent",
    title: "Velero's node agent runs where file-system backups need it",
    problem: "Velero's node agent is missing",
    severity: .high,
    why: """
      Without the node agent, Velero backs up the objects but not the data on their volumes, and \
      each backup ends as PartiallyFailed.
      """,
    fix: "Install Velero with --use-node-agent (deployNodeAgent: true in its Helm chart).",
    examples: """
      # passes, complete
      -- Schedule --
      spec.template: {defaultVolumesToFsBackup: true}
      -- DaemonSet velero/node-agent --
      # fails, complete
      -- Schedule --
      spec.template: {defaultVolumesToFsBackup: ↓true}
      -- Node cp-1 --
      """,
    further: """
      # not applicable, complete: no file-system backup
      -- Schedule --
      spec.schedule: 0 1 * * *
      # fails, complete: file-system backups are the default of the server
      -- Schedule --
      spec.schedule: 0 1 * * *
      -- Deployment velero/velero --
      spec.template.spec.containers:
      - {name: velero, image: "velero/velero:v1.17.0", args: [server, ↓--default-volumes-to-fs-backup]}
      # fails, complete: a pod asks for a file-system backup
      -- Schedule --
      spec.template: {includedNamespaces: [shop]}
      -- Deployment --
      spec.template.metadata.annotations: {backup.velero.io/backup-volumes: ↓data}
      # not applicable, complete: the schedule is for another namespace
      -- Schedule --
      spec.template: {includedNamespaces: [bank]}
      -- Deployment --
      spec.template.metadata.annotations: {backup.velero.io/backup-volumes: data}
      # not applicable, complete: the schedule leaves out pods
      -- Schedule --
      spec.template: {excludedResources: [pods]}
      -- Deployment --
      spec.template.metadata.annotations: {backup.velero.io/backup-volumes: data}
      # fails: the chart has no agent by default
      -- Schedule --
      spec.template: {defaultVolumesToFsBackup: ↓true}
      -- velero.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: velero, namespace: velero}
      spec:
        chart: {spec: {chart: velero, version: 11.1.1, sourceRef: {kind: HelmRepository, name: charts}}}
      # passes
      -- Schedule --
      spec.template: {defaultVolumesToFsBackup: true}
      -- velero.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: velero, namespace: velero}
      spec:
        chart: {spec: {chart: velero, version: 11.1.1, sourceRef: {kind: HelmRepository, name: charts}}}
        values: {deployNodeAgent: true}
      """,
    judging: \.veleroSchedules
  ) { schedule, cluster in
    let template = schedule.spec["template"]
    let fields = ["defaultVolumesToFsBackup", "defaultVolumesToRestic", "snapshotMoveData"]
    let own = fields.compactMap { template[$0] }.first { $0.bool == true }
    let isSet = template[fields[0]] != nil || template[fields[1]] != nil
    let byDefault = isSet ? nil : cluster.backups.fileBackupFlag
    guard let node = own ?? byDefault ?? cluster.backups.requestForFileBackup(in: schedule) else {
      return .notApplicable
    }
    let runs = cluster.workloads.contains { workload in
      workload.isDaemon
        && (workload.runs(["velero"])
          || workload.name == "node-agent" && cluster.sharesNamespace(workload.object, schedule))
    }
    let release = cluster.onlyRelease(of: "velero")
    let asked: [Node] = ["deployNodeAgent", "deployRestic"].compactMap { release?.values[$0].node }
    if runs || asked.contains(where: { $0.bool == true }) { return .passes }
    guard cluster.isWhole || release != nil else { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      "needs the node agent to back up volumes, but it is not installed", at: node.location
    ).relying(on: asked)
  }
}
