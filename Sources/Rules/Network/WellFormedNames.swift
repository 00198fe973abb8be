import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let wellFormedNames = Rule(
    "network/well-formed-names",
    title: "Names in the cluster domain have a form that cluster DNS resolves",
    problem: "Malformed cluster DNS name",
    severity: .high, urgency: .broken,
    why: """
      The full name of a Service is NAME.NAMESPACE.svc.cluster.local. The cluster DNS answers \
      other names in its domain with an error, so every connection fails.
      """,
    fix: """
      Use NAME.NAMESPACE.svc.cluster.local. If the application no longer reads the setting, \
      remove it.
      """,
    needs: [.manifests],
    examples: """
      -- Service orders --
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_URL, value: "http://orders.shop.svc.cluster.local"}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_URL, value: ↓"http://orders.shop.cluster.local"}]}
      """,
    further: """
      # fails: the namespace is missing
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_HOST, value: ↓orders.svc.cluster.local}]}
      # passes: a list of exceptions has endings of names
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: NO_PROXY, value: "localhost,shop.svc.cluster.local"}]}
      # not applicable: the variable may be meant for the other program
      -- ConfigMap common --
      data: {ORDERS_URL: "http://orders.shop.cluster.local"}
      -- Deployment web-{1..2} --
      spec.template.spec.containers: [{name: web, envFrom: [{configMapRef: {name: common}}]}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_URL, value: ↓"http://orders.shop.shop.svc.cluster.local"}]}
      # passes: a pod of the Service shop
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_URL, value: "http://db-0.shop.shop.svc.cluster.local"}]}
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let settings = cluster.settings(of: subject.container, in: subject.workload).filter {
      $0.value.holds(".cluster.local")
    }
    if settings.isEmpty || subject.workload.template.spec["hostAliases"].given != nil {
      return .notApplicable
    }
    var faults = Faults()
    for setting in settings where TrafficFacts.namesServer(setting.name) {
      guard !setting.value.holds(" "), let host = Endpoint(String(setting.value))?.host,
        host.hasSuffix(".cluster.local")
      else { continue }
      let labels = host.pieces(".").dropLast(2).map(String.init)
      if repeatsNamespace(labels, in: cluster) {
        faults.add(
          Verdict.fails(
            "connects to \(host), which has the namespace twice", at: setting.node.location),
          as: "host", in: subject.container.name)
      }
      guard labels.count == 2 else { continue }
      guard !host.hasPrefix("."),
        isMeant(
          labels, isURL: setting.value.holds(":") || setting.name.hasSuffix("HOST"), in: cluster)
      else { continue }
      faults.add(
        Verdict.fails(
          "connects to \(host), which lacks \(labels[1] == "svc" ? "the namespace" : "svc after the namespace")",
          at: setting.node.location), as: "host", in: subject.container.name)
    }
    return faults.verdict ?? .passes
  }

  /// Only the name of a known Service tells its address from a domain or from the host of an Ingress.
  private static func isMeant(_ labels: [String], isURL: Bool, in cluster: Cluster) -> Bool {
    let services = cluster.objects("Service", named: labels[0])
    if labels[1] == "svc" { return isURL && !services.isEmpty }
    return services.contains {
      $0.namespace == labels[1]
        && cluster.traffic.service($0.name, in: $0.namespace).map(cluster.traffic.entrances)?
          .isEmpty != false
    }
  }

  /// `db-0.shop.shop.svc` is valid: it is a pod of a Service that has the name of its namespace.
  private static func repeatsNamespace(_ labels: [String], in cluster: Cluster) -> Bool {
    guard labels.count == 4, labels[3] == "svc", labels[1] == labels[2],
      labels[0].last?.isLetter == true, cluster.objects("Service", named: labels[1]).isEmpty
    else { return false }
    return !cluster.objects("Service", named: labels[0]).isEmpty
  }
}
