import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let oneWorkloadPerService = Rule(
    "network/one-workload-per-service",
    title: "Services select only pods that listen on their ports",
    problem: "Service selects unrelated pods",
    severity: .medium, urgency: .broken,
    why: """
      A Service with a broad selector also sends requests to pods that do not listen on its port. \
      These connections are refused, so requests fail at random.
      """,
    fix: """
      Add a selector label that is already on the intended pods and no others, such as \
      app.kubernetes.io/component.
      """,
    aliases: ["NET018", "require-unique-service-selector"],
    needs: [.manifests],
    examples: """
      -- Deployment a --
      spec.template.metadata.labels: {app: a, part-of: shop}
      spec.template.spec.containers:
      - name: a
        ports: [{containerPort: 8080}]
      -- Deployment b --
      spec.template.metadata.labels: {app: b, part-of: shop}
      spec.template.spec.containers:
      - name: b
        ports: [{containerPort: 9090}]
      # fails
      -- Service --
      spec.selector: ↓{part-of: shop}
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes
      -- Service --
      spec.selector: {part-of: shop, app: a}
      spec.ports: [{port: 80, targetPort: 8080}]
      """,
    further: """
      # fails: a worker declares no port
      -- Deployment a --
      spec.template.metadata.labels: {app: a, part-of: shop}
      spec.template.spec.containers: [{name: a, ports: [{containerPort: 8080}]}]
      -- Deployment a-worker --
      spec.template.metadata.labels: {app: a-worker, part-of: shop}
      spec.template.spec.containers: [{name: a, command: [celery, worker]}]
      -- Service a --
      spec.selector: ↓{part-of: shop}
      spec.ports: [{port: 8080}]
      # passes
      -- Deployment b --
      spec.template.metadata.labels: {app: b, part-of: shop}
      spec.template.spec.containers:
      - name: b
        ports: [{containerPort: 8080}]
      -- Service --
      spec.selector: {part-of: shop}
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes: a headless Service only provides DNS names
      -- Service --
      spec.clusterIP: None
      spec.selector: {part-of: shop}
      spec.ports: [{port: 80, targetPort: 8080}]
      # fails: the pods of a Job are a copy of those of the server
      -- Service --
      spec.selector: ↓{app: web}
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.template.spec.containers: [{name: web, ports: [{containerPort: 80}]}]
      -- Job report --
      spec.template.metadata.labels: {app: web}
      spec.template.spec.containers: [{name: web, ports: [{containerPort: 80}]}]
      # passes: a named port leads only to the pods that declare it
      -- Deployment a --
      spec.template.metadata.labels: {app: a, part-of: shop}
      spec.template.spec.containers: [{name: a, ports: [{name: api, containerPort: 8080}]}]
      -- Service --
      spec.selector: {part-of: shop}
      spec.ports: [{port: 80, targetPort: api}]
      # fails: the Service of one application also selects another
      -- Deployment b --
      spec.template.metadata.labels: {app: b, part-of: shop}
      spec.template.spec.containers: [{name: b, image: "admin:1", ports: [{containerPort: 8080}]}]
      -- Service a --
      spec.selector: ↓{part-of: shop}
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes: a canary of the same application
      -- Deployment b --
      spec.template.metadata.labels: {app: a, part-of: shop, track: canary}
      spec.template.spec.containers: [{name: b, image: "next:1", ports: [{containerPort: 8080}]}]
      -- Service a --
      spec.selector: {part-of: shop}
      spec.ports: [{port: 80, targetPort: 8080}]
      # fails: no pod declares a port, and the Service has the name of one workload
      -- Deployment a --
      spec.template.metadata.labels: {app: a, part-of: shop}
      spec.template.spec.containers: [{name: a, image: "valkey/valkey:9"}]
      -- Deployment b --
      spec.template.metadata.labels: {app: b, part-of: shop}
      spec.template.spec.containers: [{name: b, image: "registry.example/web:1.4"}]
      -- Service a --
      spec.selector: ↓{part-of: shop}
      spec.ports: [{port: 6379}]
      """,
    judging: \.services
  ) { service, cluster in
    if service.isHeadless { return .passes }
    let targets = service.ports.map { $0["targetPort"]?.text ?? $0["port"]?.text ?? "" }
    let selected = cluster.workloads(of: service).filter { workload in
      // A Job declares no ports, but its pods are ready as long as they run.
      let isJob =
        ["Job", "CronJob"].contains(workload.kind)
        && !workload.template.running.contains { $0.readinessProbe != nil }
      return (isJob || workload.isReplicated || !workload.template.running.flatMap(\.ports).isEmpty)
        && cluster.declaredReplicas(of: workload) != 0
        // Pods of two revisions of one Deployment have different controllers.
        && !workload.isReplica
        // A named port leads only to the pods that declare it.
        && targets.contains { Int($0) != nil || declares(workload, $0) }
    }
    guard selected.count > 1 else { return selected.isEmpty ? .notApplicable : .passes }
    for target in targets where Int(target) != nil {
      let (listening, others) = (
        selected.filter { declares($0, target) },
        selected.filter {
          !declares($0, target) && (!$0.template.running.flatMap(\.ports).isEmpty || onlyWorks($0))
        }
      )
      guard let right = listening.first, let wrong = others.first else { continue }
      // Variants of one workload may lack a port that the Service still has.
      if right.object.name == wrong.object.name { continue }
      guard cluster.isWhole || right.object.folder == wrong.object.folder else {
        return .notAssessed(missing: .wholeCluster)
      }
      return .fails(
        "also selects the pods of \(wrong.title), which do not listen on port \(target)",
        at: service.selector.node?.location,
        related: [
          Related("the pods that listen on it", at: right.location),
          Related("the pods that do not", at: wrong.location),
        ]
      ).relying(on: [service.selector.node] + wrong.template.running.map { $0.node["ports"] })
    }
    if let job = selected.first(where: { !$0.isLongRunning && $0.kind != "Pod" }),
      let server = selected.first(where: \.isReplicated),
      cluster.isWhole || job.object.folder == server.object.folder
    {
      return .fails(
        "also selects the pods of \(job.title), which receive traffic while they run",
        at: service.selector.node?.location, related: [Related("the other pods", at: job.location)],
        fix:
          "Give the Job's pods their own labels, and check which NetworkPolicies then select them."
      ).relying(on: [service.selector.node])
    }
    guard let meant = selected.first(where: { $0.name == service.name }),
      let other = selected.first(where: { other in
        !other.name.contains(meant.name) && other.program?.baseName != meant.program?.baseName
          && (cluster.isWhole || other.object.folder == meant.object.folder)
          && isOwnApplication(other, beside: meant, in: cluster)
      })
    else { return .passes }
    return .fails(
      "also selects the pods of \(other.title), which run a different application",
      at: service.selector.node?.location,
      related: [Related("the other pods", at: other.location)]
    ).relying(on: [service.selector.node])
  }

  /// Whether a Service or a label of its own shows that it is not a variant of the other workload.
  private static func isOwnApplication(
    _ other: Workload, beside meant: Workload, in cluster: Cluster
  ) -> Bool {
    if cluster.services(of: other).contains(where: { $0.name == other.name }) { return true }
    return ["app", "app.kubernetes.io/name"].contains { (key: String) -> Bool in
      other.template.labels[key] == other.name && meant.template.labels[key] == meant.name
    }
  }

  /// Whether it is a worker with a command of its own, which is ready although it may serve nothing.
  private static func onlyWorks(_ workload: Workload) -> Bool {
    workload.isNamedAsWorker
      && workload.template.running.allSatisfy {
        $0.readinessProbe == nil && $0.livenessProbe == nil && !$0.arguments.isEmpty
          && !$0.settings.contains { $0.name.lowercased().holds("port") }
      }
  }

  private static func declares(_ workload: Workload, _ target: String) -> Bool {
    workload.template.running.flatMap(\.ports).contains {
      $0["containerPort"]?.text == target || $0["name"]?.text == target
    }
  }
}
