import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let snapshotCredentials = Rule(
    "backup/snapshot-credentials",
    title: "Snapshot jobs have etcd's address and certificates",
    problem: "Snapshot job lacks etcd credentials",
    severity: .medium, urgency: .broken,
    why: """
      etcd rejects clients without a certificate, so every run of the job fails. If the job does \
      succeed, etcd is not authenticating clients.
      """,
    fix: """
      Pass --endpoints, --cacert, --cert and --key to etcdctl, or set the corresponding ETCDCTL_* \
      variables.
      """,
    examples: """
      # passes
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl --endpoints=https://10.0.1.11:2379 --cacert=/pki/ca.crt \
      --cert=/pki/client.crt --key=/pki/client.key snapshot save /snapshots/etcd.db"]
      # fails
      -- CronJob kube-system/↓etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "etcdctl --endpoints=https://10.0.1.11:2379 snapshot save \
      /snapshots/etcd.db"]
      """,
    further: """
      # passes
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "export ETCDCTL_ENDPOINTS=x ETCDCTL_CACERT=a ETCDCTL_CERT=b \
      ETCDCTL_KEY=c; etcdctl snapshot save /snapshots/etcd.db"]
      # not applicable: the script is not in the inputs
      -- CronJob kube-system/etcd-backup --
      spec.jobTemplate.spec.template.spec.containers:
      - name: etcdctl
        command: [sh, -c, "/usr/local/bin/cluster-backup.sh /backups"]
      """,
    judging: \.backups.snapshotJobs
  ) { job, _ in
    guard job.script.contains("etcdctl"), job.script.contains("snapshot save") else {
      return .notApplicable
    }
    // A shell variable or the arguments of the script may contain them.
    if job.script.contains("$ETCDCTL_") || job.script.contains("$@")
      || job.workload.template.containers.contains(where: { $0.node["envFrom"].given != nil })
    {
      return .passes
    }
    let names = Set(
      job.workload.template.containers.flatMap(\.environment).compactMap { $0["name"]?.text })
    let isOnHost = job.workload.template.hostNetwork
    let missing = ["endpoints", "cacert", "cert", "key"].filter { option in
      let variable = "ETCDCTL_\(option.uppercased())"
      if option == "endpoints", isOnHost { return false }
      return !job.script.contains("--\(option)") && !names.contains(variable)
        && !job.script.contains(variable)
    }
    if missing.isEmpty { return .passes }
    let listed = missing.map { "--\($0)" }.joined(separator: ", ")
    return .fails("runs etcdctl without \(listed)")
  }
}
