import Inventory
import Kubernetes
import Text
import YAML

// The fixes for a missing readiness probe, where adding one is not enough.
extension Workloads {
  static func fixForProbe(of subject: WorkloadContainer, in cluster: Cluster) -> Fix {
    let declared = subject.container.ports.map { $0["containerPort"]?.int }
    let targets = Set(
      cluster.services(of: subject.workload).flatMap(\.ports).map {
        $0.targetPort?.int
      })
    if subject.workload.template.running.count == 1, !declared.isEmpty, !declared.contains(nil),
      targets.count == 1,
      let target = targets.first ?? nil, !declared.contains(target)
    {
      return Fix(
        "Add a readinessProbe that fails while the container cannot serve requests. First check which port the application listens on: the Service targets \(target), but the container declares \(declared.compactMap { $0.map(String.init) }.shortList(3))."
      )
    }
    guard subject.container.ports.isEmpty, subject.workload.template.running.count > 1 else {
      return plainFix(for: subject.container, knowsPort: targets.contains { $0 != nil })
    }
    return """
      Add a readinessProbe to the container that listens on the Service's port. No container \
      declares that port, so check which one it is.
      """
  }

  /// Whether a rolling update starts a second pod that may not get the volume of the first.
  static func waitsForVolume(_ workload: Workload, in cluster: Cluster) -> Bool {
    guard cluster.declaredReplicas(of: workload) == 1,
      cluster.strategy(of: workload)?.extraPods(for: 1) == 1
    else { return false }
    return workload.template.volumes.contains { volume in
      if volume.isDisk { return true }
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text else { return false }
      guard let claim = cluster.referenced("PersistentVolumeClaim", name, from: workload.object)
      else { return workload.keepsData }
      let modes = claim.spec["accessModes"].items.compactMap(\.text)
      return workload.keepsData
        || !modes.isEmpty && !modes.contains { $0.hasSuffix("Many") } && !cluster.isNodeLocal(claim)
          && !cluster.isOnFileShare(claim)
    }
  }

  static let fixForVolumes: Fix = """
    Set strategy: {type: Recreate}, then add a readinessProbe that fails while the container \
    cannot serve requests. With Recreate, the pod is down during each update; without it, updates \
    can hang on the volume. \(Fix.patchForRecreate)
    """

  /// Pods that find each other through a headless Service would wait for each other to be ready.
  static func fixForPeers(of workload: Workload, in cluster: Cluster) -> Fix? {
    let service = cluster.services(of: workload).first { service in
      service.isHeadless && service.object.spec["publishNotReadyAddresses"]?.bool != true
        && (workload.keepsData || cluster.traffic.entrances(of: service).isEmpty)
    }
    guard let service, workload.kind == "StatefulSet" || workload.keepsData,
      workload.declaredReplicas ?? 2 > 1
    else { return nil }
    return Fix(
      "If the pods find each other through the Service \(service.name), first set "
        + "publishNotReadyAddresses: true on it. Then add a readinessProbe that fails while the container cannot "
        + "serve requests. If the probe needs a quorum to pass, podManagementPolicy must be "
        + "Parallel. To change that, delete the StatefulSet with --cascade=orphan, and create it "
        + "again."
    )
  }

  /// Mentions the livenessProbe only if the container has one, or is not known.
  static func plainFix(for container: Container?, knowsPort: Bool = false) -> Fix {
    let ports: [Node] = container?.ports ?? []
    let isUDP = !ports.isEmpty && ports.allSatisfy { $0["protocol"]?.text == "UDP" }
    // developer.hashicorp.com/vault/api-docs/system/health
    if ["vault", "openbao"].contains(container?.image?.baseName) {
      return
        "Add a readinessProbe with httpGet on /v1/sys/health?standbyok=true, and scheme: HTTPS unless TLS is disabled. If you unseal the server through its Service, add &sealedcode=204&uninitcode=204."
    }
    // GoogleCloudPlatform/cloud-sql-proxy, `examples/k8s-health-check`
    if ["gce-proxy", "cloud-sql-proxy"].contains(container?.image?.baseName) {
      return
        "Turn on the proxy's health checks with --health-check and --http-address=0.0.0.0, and add a readinessProbe with httpGet on /startup, port 9090. Version 1.25 and later 1.x use -use_http_health_check and port 8090. A tcpSocket probe would open a database connection each time."
    }
    let other = isUDP ? "exec" : "tcpSocket"
    let fix = Fix(
      """
      Add a readinessProbe that fails while the container cannot serve requests, such as httpGet on \
      a health endpoint, or \(other) if there is no such endpoint.
      """
    ).adding(
      container != nil && ports.isEmpty && !knowsPort
        ? "The container declares no port, so first find out which one it listens on." : nil)
    if let container, container.livenessProbe == nil { return fix }
    if container?.livenessProbe["failureThreshold"]?.int == 1 {
      return fix.adding(
        "Also raise the livenessProbe's failureThreshold, so that traffic stops before a restart.")
    }
    return fix.adding(
      "If the livenessProbe makes the same request, give the new readinessProbe a lower failureThreshold."
    )
  }
}
