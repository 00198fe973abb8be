import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let notScaledToZero = Rule(
    "workloads/not-scaled-to-zero",
    title: "Workloads that the cluster or a route depends on have replicas",
    problem: "Needed workload is scaled to zero",
    severity: .high, urgency: .broken,
    why: """
      A workload that was scaled to zero for maintenance is easily forgotten: it has no failing pods, \
      and counts as available. A HorizontalPodAutoscaler does not scale it up again.
      """,
    fix: """
      Find out why it was scaled down, and then restore its replicas. If it is no longer needed, \
      remove it together with the objects that depend on it.
      """,
    needs: [.manifests],
    traits: [.availability],
    examples: """
      -- schedule.yaml --
      {apiVersion: velero.io/v1, kind: Schedule, metadata: {name: daily}, spec: {schedule: "0 3 * * *"}}
      # passes, complete
      -- Deployment velero --
      spec.template.spec.containers: [{name: velero, image: "velero/velero:v1.17.0"}]
      # fails, complete
      -- Deployment velero --
      spec.replicas: ↓0
      spec.template.spec.containers: [{name: velero, image: "velero/velero:v1.17.0"}]
      # fails, mitigated, complete: an application may be switched off on purpose
      -- Deployment --
      spec.replicas: ↓0
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      """,
    further: """
      # not applicable: an overlay or a pipeline may set the number
      -- Deployment velero --
      spec.replicas: 0
      spec.template.spec.containers: [{name: velero, image: "velero/velero:v1.17.0"}]
      # fails, complete
      -- Deployment edge --
      spec.replicas: ↓0
      spec.template.spec.containers: [{name: a, image: "traefik:v3.5.0"}]
      -- Ingress --
      spec.ingressClassName: traefik
      # not applicable, complete: another controller has taken over
      -- Deployment edge --
      spec.replicas: 0
      spec.template.spec.containers: [{name: a, image: "registry.k8s.io/ingress-nginx/controller:v1.13.0"}]
      -- Ingress --
      spec.ingressClassName: alb
      # passes, complete: KEDA scales it up
      -- Deployment --
      spec.replicas: 0
      -- Service --
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
      -- HorizontalPodAutoscaler --
      metadata.ownerReferences: [{kind: ScaledObject, name: web, uid: "7"}]
      # fails, complete
      -- Deployment --
      spec.replicas: ↓0
      -- Service --
      spec.ports: [{port: 443}]
      -- ValidatingWebhookConfiguration guard --
      webhooks: [{name: guard.example.com, clientConfig: {service: {name: web, namespace: shop}}}]
      # passes, complete: the other version serves the route
      -- Deployment blue --
      spec.replicas: 0
      spec.template.metadata.labels: {app: web}
      -- Deployment green --
      spec.template.metadata.labels: {app: web}
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # not applicable, complete: nothing depends on it
      -- Deployment --
      spec.replicas: 0
      """,
    judging: dependencies
  ) { dependency, _ in
    guard dependency.isStopped else { return .passes }
    return .fails(
      "is scaled to zero, so \(dependency.effect)", at: dependency.object.spec["replicas"]?.location
    ).mitigated(by: dependency.isApplication ? "it may be switched off on purpose" : nil)
  }

  /// A workload of a running cluster, and what fails without it.
  private struct Dependency: ObjectSubject {
    let object: Object
    let effect: String
    let isApplication: Bool
    /// Whether all workloads that could do its work are scaled to zero.
    let isStopped: Bool
  }

  private static func dependencies(_ cluster: Cluster) -> [Dependency] {
    let all = cluster.workloads
    guard cluster.isWhole || all.contains(where: \.object.wasStored) else { return [] }
    var found: [Dependency] = []
    var seen: Set<ObjectIdentifier> = []
    func add(_ workloads: [Workload], _ effect: String, isApplication: Bool = false) {
      let isStopped = workloads.allSatisfy(cluster.isParked)
      for workload in workloads where ["Deployment", "StatefulSet"].contains(workload.kind) {
        let object = workload.object
        guard cluster.isWhole || object.wasStored && cluster.hasCurrentStatus(object),
          seen.insert(ObjectIdentifier(object)).inserted
        else { continue }
        found.append(
          Dependency(
            object: object, effect: effect, isApplication: isApplication, isStopped: isStopped))
      }
    }
    let controllers = all.filter(\.isIngressController)
    for product in usedIngressControllers(cluster) {
      let own = controllers.filter { $0.program?.upstream.contains(product) == true }
      add(own, "the Ingresses of its class are not served")
    }
    if cluster.veleroSchedules.contains(where: { $0.spec["paused"]?.bool != true }) {
      add(all.filter { !$0.isDaemon && $0.runs(["velero"]) }, "no backup Schedule runs")
    }
    if !cluster.objects("Certificate", group: "cert-manager.io").isEmpty {
      add(all.filter { $0.runs(["cert-manager-controller"]) }, "no Certificate is renewed")
    }
    let namespaces = Set(all.compactMap(\.namespace))
    for webhook in cluster.traffic.admissionWebhooks
    where webhook.refusesWhenDown && webhook.selects(Labels(nil))
      && namespaces.contains(where: { cluster.traffic.isSent(to: webhook, from: $0) == true })
    {
      add(cluster.traffic.backends(of: webhook), "its admission webhook rejects requests")
    }
    for service in cluster.services where !cluster.traffic.entrances(of: service).isEmpty {
      add(
        cluster.workloads(of: service), "external requests to Service \(service.name) fail",
        isApplication: true)
    }
    return found
  }

  /// The products that the classes of the Ingresses name, or else the controllers of these classes.
  private static func usedIngressControllers(_ cluster: Cluster) -> [String] {
    let names: [String] = Set(cluster.traffic.ingresses.map(\.ingressClass)).map { name in
      cluster.objects("IngressClass", named: name).first?.spec["controller"]?.text ?? name
    }
    return ["nginx", "traefik", "haproxy", "kong", "contour"].filter { product in
      names.contains { $0.contains(product) }
    }
  }
}
