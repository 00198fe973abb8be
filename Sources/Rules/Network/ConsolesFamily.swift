import Inventory
import Kubernetes
import Text
import YAML

/// A web interface without a login in its default settings.
///
/// Sources: longhorn.io, "Create an Ingress with Basic Authentication"; prometheus.io, "Security model";
/// the README of Kafdrop; tektoncd/dashboard, `docs/install.md`; the values of the charts.
struct WebConsole {
  let name: String
  /// As it reads after "its visitors can".
  let power: String
  let image: String
  /// The names that charts and operators give its Service.
  let services: [String]
  /// The ports of its web interface by default.
  var ports: [Int?] = []
  /// Charts, with the path of the Ingress in their values.
  var ingresses: [(chart: String, path: String)] = []
  /// Parts of the names of its options for a login. Unless it is nil, the Service must also
  /// lead to one of `ports`: these programs run as sidecars, or share their name with others.
  var loginOptions: [String]?

  static let traefik = WebConsole(
    name: "the Traefik dashboard", power: "read all routes and middlewares", image: "",
    services: [])

  static let all = [
    WebConsole(
      name: "Longhorn", power: "delete volumes and backups", image: "longhorn-ui",
      services: ["longhorn-frontend"], ports: [8000], ingresses: [("longhorn", "ingress")]),
    WebConsole(
      name: "Alertmanager", power: "silence all alerts", image: "alertmanager",
      services: ["alertmanager-operated", "kube-prometheus-stack-alertmanager"], ports: [9093],
      ingresses: [("kube-prometheus-stack", "alertmanager.ingress")]),
    WebConsole(
      name: "Prometheus", power: "read all metrics and targets", image: "prometheus",
      services: ["prometheus-operated", "kube-prometheus-stack-prometheus"], ports: [9090],
      ingresses: [("kube-prometheus-stack", "prometheus.ingress")]),
    WebConsole(
      name: "Hubble", power: "watch the traffic of all pods", image: "hubble-ui",
      services: ["hubble-ui"], ports: [8081], ingresses: [("cilium", "hubble.ui.ingress")]),
    WebConsole(
      name: "the Pushgateway", power: "write and delete metrics", image: "pushgateway",
      services: [], ports: [9091]
    ),
    // redis/RedisInsight issue 3034.
    WebConsole(
      name: "Redis Insight", power: "use every database that was added to it",
      image: "redisinsight", services: [], ports: [5540, 8001]),
    WebConsole(
      name: "Jaeger", power: "read all traces", image: "jaeger-query", services: [], ports: [16686]),
    WebConsole(
      name: "Kiali", power: "read the mesh configuration and pod logs", image: "kiali",
      services: [], ports: [20001]
    ),
    WebConsole(
      name: "Kafdrop", power: "read all messages", image: "kafdrop", services: [], ports: [9000]),
    WebConsole(
      name: "Kafka UI", power: "read all messages", image: "kafka-ui", services: [], ports: [8080]),
    // grafana.com/docs/loki, "Manage authentication": `auth_enabled` only separates tenants.
    WebConsole(
      name: "Loki", power: "read or write logs", image: "loki", services: [], ports: [3100],
      loginOptions: []),
    WebConsole(
      name: "Ollama", power: "run, download and delete models", image: "ollama", services: [],
      ports: [11434], loginOptions: []),
    WebConsole(
      name: "Flower", power: "read the arguments of all tasks", image: "flower", services: [],
      ports: [5555], loginOptions: ["auth"]),
    WebConsole(
      name: "Mailpit", power: "read all mail", image: "mailpit", services: [], ports: [8025],
      loginOptions: ["ui_auth", "ui-auth"]),
    WebConsole(
      name: "MailHog", power: "read all mail", image: "mailhog", services: [], ports: [8025],
      loginOptions: ["auth"]),
    WebConsole(
      name: "the Tekton Dashboard", power: "read the logs of all pipelines", image: "",
      services: ["tekton-dashboard"]),
  ]
}

extension WebConsole {
  /// nil also if the pods have a sidecar or a setting that may ask for a login.
  init?(behind target: RouteTarget, in cluster: Cluster) {
    self.init(behind: cluster.traffic.service(of: target), named: target.name, in: cluster)
  }

  init?(behind service: Service?, named name: String, in cluster: Cluster) {
    let workload = service.flatMap { cluster.workloads(of: $0).first }
    let containers = workload?.template.running ?? []
    let known = Self.all.first { console in
      console.services.contains(name)
        || containers.contains { $0.image?.baseName == console.image }
    }
    guard let known else { return nil }
    let mayAsk = containers.contains { container in
      RouteProtection.mayCheck(container.name + (container.image?.baseName ?? ""))
        || container.arguments.contains { $0.text?.holds("--web.config") == true }
    }
    if mayAsk { return nil }
    // kiali.io, "Authentication Strategies": by default, it asks for a token.
    if known.image == "kiali" {
      let texts: [String] = workload.map(cluster.mountedTexts) ?? []
      guard texts.contains(where: Kiali.isAnonymous) else { return nil }
    }
    if known.image == "kafka-ui", containers.contains(where: Self.mayConfigureLogin) { return nil }
    if let options = known.loginOptions, let workload, let service {
      guard cluster.service(service, leadsTo: known.ports, of: workload),
        options.isEmpty
          || !containers.contains(where: { cluster.mayConfigure(options, of: $0, in: workload) })
      else { return nil }
    }
    self = known
  }

  /// Kafka UI asks for a login only with `auth.type`, which a variable, a file or an argument can set.
  private static func mayConfigureLogin(_ container: Container) -> Bool {
    let harmless = ["KAFKA_", "SERVER_", "DYNAMIC_CONFIG_", "LOGGING_", "MANAGEMENT_"]
    return !container.arguments.isEmpty || !container.volumeMounts.isEmpty
      || container.node["envFrom"].given != nil
      || container.environment.contains { variable in
        !harmless.contains(where: (variable["name"]?.text ?? "").hasPrefix)
      }
  }

  /// The names and namespaces of those to whose pods the operator of Prometheus adds a container that may
  /// ask for a login.
  static func behindSidecars(in cluster: Cluster) -> Set<[String?]> {
    func mayAsk(_ containers: Node?) -> Bool {
      containers.items.contains {
        RouteProtection.mayCheck(($0["name"]?.text ?? "") + ($0["image"]?.text ?? ""))
      }
    }
    var found: Set<[String?]> = []
    for name in ["Prometheus", "Alertmanager"] {
      for object in cluster.objects(name) where mayAsk(object.spec["containers"]) {
        found.insert([name, object.namespace])
      }
      let key = name.lowercased()
      for release in cluster.releases(ofChart: "kube-prometheus-stack")
      where mayAsk(release.values[key][key + "Spec"]["containers"].node) {
        found.insert([name, release.targetNamespace])
      }
    }
    return found
  }
}

/// A route or Service that leads to a console, or the values of a chart that make one.
struct RoutedConsole: ObjectSubject {
  let object: Object
  let console: WebConsole
  var place: Location?
  var protection: RouteProtection
}
