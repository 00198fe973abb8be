import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let narrowLoadBalancers = Rule(
    "network/narrow-load-balancers",
    title: "Load balancers do not expose databases or admin ports to the internet",
    problem: "Load balancer exposes a sensitive port",
    severity: .high,
    why: """
      Scanners find a public database or admin port within minutes, and most clouds give a \
      LoadBalancer Service a public address.
      """,
    fix: """
      Set loadBalancerSourceRanges to the client networks, or use the cloud's annotation for an \
      internal load balancer, which changes the address. If only pods use the Service, set \
      type: ClusterIP, and remove nodePort, externalTrafficPolicy and loadBalancerSourceRanges.
      """,
    aliases: ["POP-1103", "restrict-loadbalancer", "C-0256", "exposed-services", "NET002"],
    // Comments beside a port explain its number, not why it is public.
    traits: [.ignoresComments],
    examples: """
      # fails
      -- Service db --
      spec.type: LoadBalancer
      spec.ports: [{port: ↓5432}]
      # passes
      -- Service db --
      spec.type: LoadBalancer
      spec.loadBalancerSourceRanges: [10.0.0.0/8]
      spec.ports: [{port: 5432}]
      """,
    further: """
      # fails, mitigated
      -- Deployment --
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: ↓5432}]
      -- NetworkPolicy --
      spec.ingress: [{from: [{podSelector: {}}]}]
      # passes: SFTP is what its users come for
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{name: sftp, port: 22}]
      # passes
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 443}]
      # fails: the database is behind another port
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: ↓30036, targetPort: 3306}]
      # fails
      -- Service db --
      spec.type: LoadBalancer
      spec.loadBalancerSourceRanges: [0.0.0.0/0]
      spec.ports: [{port: ↓5432}]
      # passes
      -- Service db --
      metadata.annotations: {networking.gke.io/load-balancer-type: Internal}
      spec.type: LoadBalancer
      spec.ports: [{port: 5432}]
      # not applicable
      -- Service db --
      spec.ports: [{port: 5432}]
      # fails: MetalLB gives it a public address
      -- Service --
      metadata.annotations: {metallb.io/loadBalancerIPs: 203.0.113.7}
      spec: {type: LoadBalancer, ports: [{port: ↓5432}]}
      # passes: MetalLB has only private addresses
      -- Service --
      spec: {type: LoadBalancer, ports: [{port: 22}]}
      -- pool.yaml --
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan}
      spec: {addresses: [192.168.10.20-192.168.10.40]}
      # passes: Git over SSH is for everybody
      -- Deployment --
      spec.template.spec.containers: [{name: git, image: "codeberg.org/forgejo/forgejo:11"}]
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 22}]
      # fails: the image tells what listens there
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "postgres:17"}]
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: ↓8008}]
      # fails: only the way from the load balancer to the nodes is private
      -- Service --
      metadata.annotations: {load-balancer.hetzner.cloud/use-private-ip: "true"}
      spec: {type: LoadBalancer, ports: [{port: ↓5432}]}
      # passes: an internal load balancer of DigitalOcean
      -- Service --
      metadata.annotations: {service.beta.kubernetes.io/do-loadbalancer-network: INTERNAL}
      spec: {type: LoadBalancer, ports: [{port: 5432}]}
      # fails: the operator makes the Service
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db}
      spec:
        managed:
          services:
            additional:
            - selectorType: rw
              serviceTemplate: {metadata: {name: db-public}, spec: {type: ↓LoadBalancer}}
      # fails: Loki has no login
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "grafana/loki:3.5.0"}]
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: ↓3100}]
      # passes: without a scheme, the AWS Load Balancer Controller makes it internal
      -- Service --
      spec: {type: LoadBalancer, loadBalancerClass: service.k8s.aws/nlb, ports: [{port: 5432}]}
      """,
    judging: \.exposingServices
  ) { service, cluster in
    guard service.type == "LoadBalancer" else { return .notApplicable }
    if cluster.traffic.isPrivate(service) || service.object.admitsOnlyKnownClients {
      return .passes
    }
    // `${ADDRESS}` may be a private one.
    if hasPlaceholder(service.object.spec["loadBalancerIP"]?.text ?? "") {
      return .notAssessed(missing: .finalValues)
    }
    var first: Verdict?
    var open: [String] = []
    var settings: [Node?] = []
    if service.getsPortOfPostgres {
      open.append("port 5432")
      settings.append(service.object.spec["type"])
      first = Verdict.fails(
        "exposes port 5432 (PostgreSQL) to all IP addresses",
        at: service.object.spec["type"]?.location)
    }
    for port in service.ports {
      guard let number = port["port"]?.int else { continue }
      if hasOtherProgram(at: number, of: service, in: cluster) { continue }
      if number == 22, port["name"]?.text == "sftp" { continue }
      if number == 22, cluster.workloads(of: service).contains(where: offersSSH) { continue }
      let target = port["targetPort"]?.int.flatMap { databasePorts[$0] }
      guard
        let name = guarded[number] ?? databasePorts[number] ?? target
          ?? database(at: port, of: service, in: cluster)
          ?? loki(at: port, of: service, in: cluster)
      else { continue }
      open.append("port \(number)")
      settings.append(port["port"])
      if first != nil { continue }
      if hasCloudFirewall(service) {
        return .notAssessed(missing: .other("the firewall rules of the cloud"))
      }
      first = Verdict.fails(
        "exposes port \(number) (\(name)) to all IP addresses", at: port["port"]?.location,
        fix: fix(forPort: number, of: service)
      ).relying(on: scopes(of: service))
    }
    if let first {
      return first.listing(open).covering(places: settings.compactMap { $0?.location }).mitigated(
        by: admitsOnlyPods(service, in: cluster) ? "NetworkPolicies let only pods connect" : nil)
    }
    return .passing(on: service.ports.map { $0["port"] })
  }

  /// Whether policies keep all addresses outside the cluster from its pods. With a class, and in k3s, the
  /// load balancer may itself be a pod, in another namespace.
  private static func admitsOnlyPods(_ service: Service, in cluster: Cluster) -> Bool {
    let servers = cluster.workloads(of: service)
    return !servers.isEmpty
      && servers.allSatisfy { server in
        let reach = cluster.traffic.networkReach(of: server)
        let targets = service.ports.map { cluster.traffic.target(of: $0, in: server) }
        let openings = reach.openings(.ingress).filter {
          $0.isForMesh || targets.contains(where: $0.allows)
        }
        return !server.template.hostNetwork && !reach.limits(.ingress).isEmpty
          && !cluster.traffic.mayObeyPlugin(server, .ingress)
          && !openings.contains { opening in
            opening.admitsOutside || opening.peers.contains { $0["namespaceSelector"] != nil }
          }
      }
  }

  /// The annotations that can make a load balancer an internal one.
  private static func scopes(of service: Service) -> [Node?] {
    service.object.metadata["annotations"].entries.filter {
      ["internal", "scheme", "type", "network"].contains($0.key.lastPiece("-"))
    }.map(\.value)
  }

  /// The NLB of the AWS cloud provider ignores security groups (cloud-provider-aws#109).
  private static func hasCloudFirewall(_ service: Service) -> Bool {
    func value(_ key: String) -> String? {
      service.object.annotations["service.beta.kubernetes.io/" + key]
    }
    return value("aws-load-balancer-security-groups") != nil
      && value("aws-load-balancer-type") != "nlb"
      || value("azure-allowed-service-tags")?.holds("Internet") == false
  }

  /// Source ranges hold for all ports of a Service. nil if it has no others that may be public.
  private static func fix(forPort number: Int, of service: Service) -> Fix? {
    let others = service.ports.filter {
      $0["name"]?.text?.holds("metrics") != true && databasePorts[$0["targetPort"]?.int ?? 0] == nil
    }
    .compactMap { $0["port"]?.int }
    .filter { $0 != number && guarded[$0] == nil && databasePorts[$0] == nil }
    // rpcbind and mountd belong to NFS, and are no more for the public than it is.
    .filter { $0 != 111 && $0 != 20048 }
    if others.contains(80) || others.contains(443) { return fixBesideWeb }
    guard let other = others.first else { return nil }
    return Fix(
      """
      If port \(other) or another port of this Service is meant for everyone, move port \(number) to \
      a separate Service. That Service has a different address, so migrate the clients before you \
      remove the old port. On the Service that exposes port \(number), set \
      loadBalancerSourceRanges to the client networks.
      """)
  }

  /// The database that listens behind a port; brokers and object stores are often meant to be public.
  private static func database(at port: Node, of service: Service, in cluster: Cluster) -> String? {
    let containers = cluster.workloads(of: service).flatMap(\.template.running)
    let target = port.targetPort?.text ?? ""
    let listening = containers.filter { $0.declares(target) }
    let others = containers.filter { $0.image?.baseName.hasSuffix("exporter") != true }
    let images = (listening.isEmpty ? others : listening).compactMap(\.image)
    let areClosed = images.allSatisfy {
      $0.isDatabase
        && !["minio", "rabbitmq", "kafka", "influxdb"].contains(where: $0.baseName.holds)
    }
    return areClosed ? images.first?.baseName : nil
  }

  /// Loki has no login, but can ask for certificates (grafana.com/docs/loki, "Authentication").
  private static func loki(at port: Node, of service: Service, in cluster: Cluster) -> String? {
    let target = port.targetPort?.text
    let isOpen = cluster.workloads(of: service).filter { $0.runs(["loki"]) }.contains { workload in
      let named = workload.template.running.flatMap(\.ports).first { $0["name"]?.text == target }
      guard named?["containerPort"]?.text ?? target == "3100" else { return false }
      let settings =
        workload.template.running.flatMap(\.arguments).compactMap(\.text)
        + cluster.mountedTexts(of: workload)
      return !settings.contains { $0.holds("client-auth") || $0.holds("client_auth") }
    }
    return isOpen ? "Loki" : nil
  }

  /// Whether SSH is what its users come for, as for Git and SFTP, or an ingress controller passes it on.
  private static func offersSSH(_ workload: Workload) -> Bool {
    workload.isIngressController
      || workload.runs([
        "gitea", "forgejo", "gogs", "gerrit", "gitlab-shell", "gitlab-ce", "sftpgo", "gitlab-ee",
        "sftp",
      ])
  }

  private static let fixBesideWeb: Fix = """
    Move the port to a separate Service, and set loadBalancerSourceRanges there. On this Service, \
    the ranges would also lock out HTTP and HTTPS users. The new Service has a different address, \
    so migrate the clients before you remove the old port.
    """

  private static let guarded = [
    22: "SSH", 2375: "Docker", 3389: "RDP", 5900: "VNC", 6443: "Kubernetes API", 9090: "Prometheus",
    10250: "kubelet", 15672: "RabbitMQ management", 8545: "Ethereum JSON-RPC",
    9229: "Node.js debugger", 10255: "kubelet", 44134: "Tiller", 2049: "NFS",
    26379: "Redis Sentinel",
  ]

  /// Many programs listen on the port of Prometheus, and Keel on the transport port of Elasticsearch.
  static func hasOtherProgram(at port: Int, of service: Service, in cluster: Cluster) -> Bool {
    let workloads = port == 9090 || port == 9300 ? cluster.workloads(of: service) : []
    return !workloads.isEmpty
      && workloads.allSatisfy {
        port == 9090 ? !$0.runs(["prometheus", "thanos"]) : $0.runs(["keel"])
      }
  }

  /// Ports that nothing else uses, so that they tell of a database behind any other port too.
  static let databasePorts = [
    1433: "SQL Server", 1521: "Oracle", 2181: "ZooKeeper", 2379: "etcd", 3306: "MySQL",
    5432: "PostgreSQL", 5984: "CouchDB", 6379: "Redis", 7473: "Neo4j", 7474: "Neo4j", 7687: "Neo4j",
    9042: "Cassandra", 9200: "Elasticsearch", 9300: "Elasticsearch", 11211: "Memcached",
    26257: "CockroachDB", 27017: "MongoDB",
  ]
}
