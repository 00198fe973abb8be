import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let endingJobs = Rule(
    "workloads/ending-jobs",
    title: "All containers in a Job run to completion",
    problem: "Job never completes",
    severity: .high, urgency: .broken,
    why: """
      A Job is complete only when all of its containers have exited. A proxy container keeps the \
      pod running, so later runs of a CronJob pile up or are skipped.
      """,
    fix: """
      Move the container that keeps running to initContainers, with restartPolicy: Always \
      (Kubernetes 1.29 and later). If the job connects to it, give it a startupProbe. Probes \
      cannot use localhost: for cloud-sql-proxy, add --health-check and --http-address=0.0.0.0, \
      and probe /startup on port 9090. \
      An existing Job's containers cannot be changed, so delete the stuck Jobs. A recreated Job \
      repeats its work.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Job --
      spec.template.spec.containers:
      - {name: report}
      - {name: proxy, image: "gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.0", args: [--quitquitquit]}
      # fails
      -- Job --
      spec.template.spec.containers:
      - {name: report}
      - ↓{name: proxy, image: "gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.0"}
      """,
    judging: \.workloads
  ) { job, _ in
    guard job.kind == "Job" || job.kind == "CronJob" else { return .notApplicable }
    let containers = job.template.containers.filter { $0.role == .main }
    let mayBeStopped =
      job.template.spec["shareProcessNamespace"]?.bool == true
      || containers.flatMap(\.arguments).contains { $0.text?.holds("quitquit") == true }
      || containers.flatMap(\.settings).contains {
        $0.value.holds("quitquit") || $0.name.holds("QUIT")
      }
    guard containers.count > 1, !mayBeStopped,
      let endless = containers.first(where: {
        $0.runsForever && !["fluent-bit", "envoy"].contains($0.image?.baseName)
      }
      )
    else { return .passes }
    return .fails(
      "never completes, because its container \(endless.name) keeps running", at: endless.location)
  }
}
