import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let readableLogs = Rule(
    "observability/readable-logs",
    title: "Log agents mount the directory with the log files",
    problem: "Log agent sees only broken links",
    severity: .medium,
    why: """
      /var/log/containers contains only symlinks. The actual log files are in /var/log/pods.
      """,
    fix: """
      Also mount the node's /var/log/pods, at the same path and read-only.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- DaemonSet --
      spec.template.spec.volumes: [{name: logs, hostPath: {path: /var/log}}]
      spec.template.spec.containers:
      - name: web
        image: fluent/fluent-bit:4.0
      # fails
      -- DaemonSet --
      spec.template.spec.volumes: [{name: logs, hostPath: {path: ↓/var/log/containers}}]
      spec.template.spec.containers:
      - name: web
        image: fluent/fluent-bit:4.0
      """,
    judging: \.workloads
  ) { workload, _ in
    let paths =
      workload.isDaemon ? workload.template.volumes.compactMap { $0["hostPath"]["path"] } : []
    if paths.contains(where: { "/var/log/pods".isInside($0.text ?? "") }) { return .passes }
    guard let links = paths.first(where: { $0.text?.isInside("/var/log/containers") == true })
    else { return .notApplicable }
    return .fails("mounts /var/log/containers without /var/log/pods", at: links.location)
  }
}
