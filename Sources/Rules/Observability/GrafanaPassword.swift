import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let grafanaPassword = Rule(
    "observability/grafana-password",
    title: "An exposed Grafana has its own admin password",
    problem: "Grafana accepts admin/admin",
    severity: .high, urgency: .unguarded,
    why: """
      Grafana creates the user admin with the password admin, unless it is given another one. \
      Without a persistent database, it does so again in each new pod, even if someone has changed \
      the password. An administrator can query all data sources.
      """,
    fix: """
      Set GF_SECURITY_ADMIN_PASSWORD from an encrypted Secret. This replaces the pod, so first \
      export the dashboards that were made by hand.
      """,
    needs: [.manifests],
    examples: """
      -- Service --
      spec.ports: [{port: 3000}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 3000}}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: grafana/grafana:12.1.0
        env: [{name: GF_SECURITY_ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: grafana, key: password}}}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"grafana/grafana:12.1.0"}]
      """,
    further: """
      # not assessed: the password may have been changed in the database
      -- Deployment --
      spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.containers:
      - {name: web, image: "grafana/grafana:12.1.0", volumeMounts: [{name: a, mountPath: /var/lib/grafana}]}
      # not assessed: grafana.ini may set it
      -- Deployment --
      spec.template.spec.volumes: [{name: a, secret: {secretName: grafana}}]
      spec.template.spec.containers:
      - {name: web, image: "grafana/grafana:12.1.0", volumeMounts: [{name: a, mountPath: /etc/grafana}]}
      """,
    judging: \.runningContainers, where: isExposedGrafana
  ) { use, cluster in
    let (container, workload) = (use.container, use.workload)
    let variables = cluster.variables(of: container, in: workload)
    // pods/no-default-passwords judges the value.
    let passwords = variables.all.filter { $0.name.hasPrefix("GF_SECURITY_ADMIN_PASSWORD") }
    if passwords.contains(where: { $0.value?.text != "" }) { return .passes }
    if let off = variables["GF_AUTH_DISABLE_LOGIN"], off.value?.text != "false" {
      return .notApplicable
    }
    // grafana/grafana, `conf/defaults.ini` and `packaging/docker/run.sh`.
    let settings = [
      "GF_DATABASE_", "GF_PATHS_CONFIG", "GF_PATHS_DATA", "GF_PATHS_HOME", "GF_AUTH_BASIC_",
      "GF_SECURITY_DISABLE_INITIAL",
      "GF_SECURITY_ADMIN_USER",
    ]
    let lasting = workload.lastingVolumes.map(\.text)
    let hasOwnFiles = container.volumeMounts.contains { mount in
      let path = mount["mountPath"]?.text ?? ""
      return lasting.contains(mount["name"]?.text) || path.hasSuffix(".ini")
        || path.hasSuffix(".db") || "/etc/grafana/grafana.ini".isInside(path)
        || "/usr/share/grafana/conf/defaults.ini".isInside(path)
    }
    // An optional Secret may exist in the cluster.
    let loadsSecret = container.node["envFrom"].items.contains { $0["secretRef"] != nil }
    guard !hasOwnFiles, !variables.isPartial, !loadsSecret, container.arguments.isEmpty,
      workload.template.containers.count == 1, container.node["lifecycle"]["postStart"] == nil,
      !variables.all.contains(where: { settings.contains(where: $0.name.hasPrefix) })
    else { return .notAssessed(missing: .other("the password in Grafana's settings or database")) }
    let entrances = cluster.services(of: workload).flatMap(cluster.traffic.entrances)
    let isGuarded = entrances.allSatisfy {
      $0.isForStaff || cluster.traffic.admitsOnlyKnownClients($0)
    }
    return .fails(
      "sets no admin password, so each new pod accepts admin/admin", at: container.imageLocation,
      related: entrances.prefix(1).map {
        Related("the \($0.kind) that exposes it", at: $0.location)
      }
    )
    .mitigated(by: isGuarded ? "its routes admit only known clients" : nil)
    .mitigated(
      by: entrances.allSatisfy { $0.spec["type"]?.text == "NodePort" }
        ? "only clients that can reach a node can connect" : nil)
  }

  private static func isExposedGrafana(_ use: WorkloadContainer, in cluster: Cluster) -> Bool {
    ["grafana/grafana", "grafana/grafana-oss", "grafana/grafana-enterprise"].contains(
      use.container.image?.upstream) && !use.workload.isPartial && !cluster.isParked(use.workload)
      && cluster.services(of: use.workload).contains { !cluster.traffic.entrances(of: $0).isEmpty }
  }
}
