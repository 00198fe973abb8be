import Inventory
import Kubernetes
import Text
import YAML

extension Backup {
  static let reachableEtcd = Rule(
    "backup/reachable-etcd",
    title: "Snapshot jobs run where they can reach etcd",
    problem: "Snapshot job cannot reach etcd",
    severity: .high,
    why: """
      A job that connects to localhost can reach etcd only if it shares the network of an etcd \
      host. Anywhere else it fails, and there is no backup.
      """,
    fix: """
      Set hostNetwork: true and a nodeSelector for node-role.kubernetes.io/control-plane, and \
      tolerate the taint on those nodes.
      """,
    examples: """
      -- Node --
      # passes
      -- CronJob save --
      spec.jobTemplate.spec.template.spec:
        hostNetwork: true
        nodeSelector: {node-role.kubernetes.io/control-plane: ""}
        containers: [{name: save, command: [etcdctl, "--endpoints=127.0.0.1:2379", snapshot, save, /b]}]
      # fails
      -- CronJob ↓save --
      spec.jobTemplate.spec.template.spec:
        nodeSelector: {node-role.kubernetes.io/control-plane: ""}
        containers: [{name: save, command: [etcdctl, "--endpoints=127.0.0.1:2379", snapshot, save, /b]}]
      """,
    further: """
      # fails: every node runs Linux
      -- CronJob ↓save --
      spec.jobTemplate.spec.template.spec:
        hostNetwork: true
        nodeSelector: {kubernetes.io/os: linux}
        containers: [{name: save, command: [etcdctl, "--endpoints=127.0.0.1:2379", snapshot, save, /b]}]
      # fails: this affinity requires nothing
      -- CronJob ↓save --
      spec.jobTemplate.spec.template.spec:
        hostNetwork: true
        affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}}
        containers: [{name: save, command: [etcdctl, "--endpoints=127.0.0.1:2379", snapshot, save, /b]}]
      # fails
      -- CronJob ↓save --
      spec.jobTemplate.spec.template.spec:
        hostNetwork: true
        containers: [{name: save, command: [etcdctl, "--endpoints=127.0.0.1:2379", snapshot, save, /b]}]
      # fails
      -- CronJob ↓save --
      spec.jobTemplate.spec.template.spec:
        containers: [{name: save, command: [etcdctl, "--endpoints=[::1]:2379", snapshot, save, /b]}]
      """,
    judging: \.backups.snapshotJobs
  ) { job, cluster in
    let template = job.workload.template
    let text =
      job.script + template.containers.flatMap(\.settings).map(\.value).joined(separator: " ")
    // These commands run etcdctl somewhere else.
    guard job.workload.isScheduled,
      ["127.0.0.1:2379", "localhost:2379", "[::1]:2379"].contains(where: text.holds),
      !["kubectl", "oc ", "ssh", "nsenter", "crictl", "docker", ":-"].contains(where: text.holds)
    else { return .notApplicable }
    if !template.hostNetwork {
      return .fails("connects to etcd on localhost, but does not use hostNetwork")
    }
    let ties = template.spec["affinity"]["podAffinity"][
      "requiredDuringSchedulingIgnoredDuringExecution"]
    if template.choosesNodes || ties.given != nil { return .passes }
    if cluster.nodes.isEmpty { return .notAssessed(missing: .nodes) }
    return cluster.workerNodes.isEmpty
      ? .passes : .fails("connects to etcd on localhost, but can run on a worker node")
  }
}
