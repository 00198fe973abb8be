import Flags
public import Kubernetes
import Text
public import YAML

extension BackupFacts {
  /// The flag of Velero's server that makes file-system backups the default of all schedules.
  public var fileBackupFlag: Node? { cluster.cache.fileBackupFlag.value(findFileBackupFlag) }

  /// The annotation with which a pod in the namespaces of a Velero schedule asks for a file-system backup.
  public func requestForFileBackup(in schedule: Object) -> Node? {
    guard let template = schedule.spec["template"], !BackupCoverage.selectsLabels(template),
      BackupCoverage.takesClaims(template), schedule.spec["paused"]?.bool != true
    else { return nil }
    // A file-system backup begins with the pod.
    let filters = ["excludedResources", "excludedNamespaceScopedResources"]
    let lists = ["includedResources", "includedNamespaceScopedResources"]
    func namesPods(_ field: String) -> Bool {
      template[field].items.contains { ["pods", "pod", "*"].contains($0.text) }
    }
    guard !filters.contains(where: namesPods),
      lists.allSatisfy({ template[$0].items.isEmpty || namesPods($0) })
    else { return nil }
    let requests = cluster.cache.fileBackupRequests.value {
      var seen: Set<String> = []
      return cluster.workloads.compactMap { workload in
        guard let node = workload.template.annotations.node["backup.velero.io/backup-volumes"],
          node.text?.isEmpty == false,
          workload.template.labels["velero.io/exclude-from-backup"] != "true",
          seen.insert(workload.namespace ?? "").inserted
        else { return nil }
        return (workload.namespace ?? "", node)
      }
    }
    return requests.prefix(100).first { BackupCoverage.includes(template, $0.namespace) }?.node
  }

  /// Whether the pods, a schedule or Velero's server may ask for a file-system backup. Unless the
  /// server's arguments are in the input, it may.
  public func maySaveFiles(of workload: Workload) -> Bool {
    if workload.template.annotations["backup.velero.io/backup-volumes"] != nil { return true }
    let words: [String] = cluster.objects("Deployment", named: "velero")
      .flatMap { $0.template?.containers ?? [] }.flatMap(\.arguments).compactMap(\.text)
    let mayBeDefault =
      !words.contains("server")
      || words.contains { $0.hasPrefix("--default-volumes-to-") && !$0.hasSuffix("=false") }
    return plans.contains { plan in
      guard let template = plan.object.spec["template"] else { return true }
      if let name = workload.namespace, !BackupCoverage.includes(template, name) { return false }
      let own =
        template["defaultVolumesToFsBackup"].given ?? template["defaultVolumesToRestic"].given
      return template["resourcePolicy"] != nil || (own.map { $0.bool != false } ?? mayBeDefault)
    }
  }

  private func findFileBackupFlag() -> Node? {
    let flags = ["--default-volumes-to-fs-backup", "--default-volumes-to-restic"]
    for workload in cluster.workloads where workload.isLongRunning && workload.runs(["velero"]) {
      for word in workload.template.containers.flatMap(\.arguments) {
        if flags.contains(where: { GoValue.bool(of: $0, in: word.text) == true }) { return word }
      }
    }
    return nil
  }
}
