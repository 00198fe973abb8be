import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let workingSnapshots = Rule(
    "backup/working-snapshots",
    title: "A snapshot job's command can save a snapshot",
    problem: "Snapshot command does not work",
    severity: .high,
    why: """
      The job saves no snapshot, or not the intended one. This often goes unnoticed until you need \
      to restore.
      """,
    fix: """
      Correct the job, start it once with kubectl create job test --from=cronjob/NAME, and check the \
      file with etcdutl snapshot status.
      """,
    examples: """
      # passes
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, --endpoints=https://10.0.0.1:2379, snapshot, save, /backup/etcd.db]
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, ↓--endpoints=https://10.0.0.1:2380, snapshot, save, /backup/etcd.db]
      # fails, mitigated: a snapshot is saved, but always under the same name
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, snapshot, save, ↓/backup/etcd-$(date +%F).db]
      """,
    further: """
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, ↓"--endpoints=https://a:2379,https://b:2379", snapshot, save, /etcd.db]
      # fails
      cp-1$ etcd --listen-client-urls=https://10.0.0.1:2379
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, ↓--endpoints=http://a:2379, --cert=/a.crt, snapshot, save, /etcd.db]
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, snapshot, save, ↓/backup/etcd.db]
        volumeMounts: [{name: backup, mountPath: /backup, readOnly: true}]
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, snapshot, save, ↓/backup/etcd.db]
        securityContext: {readOnlyRootFilesystem: true}
      # fails
      -- CronJob --
      spec.jobTemplate.spec.template.spec.containers:
      - name: save
        command: [etcdctl, snapshot, save, /backup/etcd.db, ↓--cacert=/etc/kubernetes/pki/ca.crt]
        volumeMounts: [{name: pki, mountPath: /etc/kubernetes/pki/etcd}]
      """,
    judging: \.backups.snapshotJobs
  ) { job, cluster in
    let spec = job.workload.spec["jobTemplate"]["spec"]
    if let off = spec["suspend"], off.bool == true {
      return .fails("creates Jobs that are suspended", at: off.location)
    }
    if let count = spec["parallelism"], count.int == 0 {
      return .fails("creates Jobs without pods", at: count.location)
    }
    // In a script, other commands may prepare what this one needs.
    guard
      let container = job.workload.template.containers.first(where: {
        $0.arguments.first?.text?.lastPiece("/") == "etcdctl"
          && $0.arguments.contains { $0.text == "save" }
      })
    else { return .notApplicable }
    return wrongEndpoint(of: container, in: cluster) ?? unmountedFile(of: container) ?? wrongFile(
      of: container) ?? .passes
  }

  private static func wrongEndpoint(of container: Container, in cluster: Cluster) -> Verdict? {
    let settings = container.settings
    guard
      let setting = settings.first(where: { ["endpoints", "ETCDCTL_ENDPOINTS"].contains($0.name) })
    else { return nil }
    let place = setting.node.location
    if setting.value.pieces(",").count > 1 {
      return .fails(
        "lists several endpoints, but etcdctl saves a snapshot from only one", at: place)
    }
    guard let url = Endpoint(String(setting.value)) else { return nil }
    let isForClients = cluster.etcdProcesses.contains {
      $0["listen-client-urls"].value?.holds(":2380") == true
    }
    if url.port == "2380", url.scheme == "https", !isForClients {
      return .fails("connects to port 2380, which is for peers; clients use 2379", at: place)
    }
    let listeners = cluster.etcdProcesses.map { $0["listen-client-urls"].value ?? "http://" }
    guard url.scheme == "http", !listeners.isEmpty,
      !listeners.contains(where: { $0.holds("http://") })
    else { return nil }
    return .fails("connects without TLS, but etcd serves only TLS", at: place)
  }

  private static func unmountedFile(of container: Container) -> Verdict? {
    container.settings.first {
      $0.value.hasPrefix("/etc/kubernetes/") && container.mount(of: String($0.value)) == nil
    }.map {
      .fails("needs \($0.value), which is not mounted into its pod", at: $0.node.location)
    }
  }

  private static func wrongFile(of container: Container) -> Verdict? {
    guard let node = container.arguments.drop(while: { $0.text != "save" }).dropFirst().first,
      let path = node.text, path.hasPrefix("/")
    else { return nil }
    if path.holds("$(date") {
      return .fails(
        "has $(date) in the file name, but no shell to run it, so each snapshot replaces the last",
        at: node.location
      ).mitigated(by: "the newest snapshot is kept")
    }
    let mount = container.mount(of: path)
    let isReadOnly =
      mount.map { $0["readOnly"] } ?? container.securityContext["readOnlyRootFilesystem"]
    return isReadOnly?.bool == true
      ? .fails("saves to \(path), which is read-only", at: node.location) : nil
  }
}
