import Text
import YAML

/// What a workload runs, as the names of its images tell.
extension Workload {
  /// Whether a container runs an image of one of the names (the last part of its repository).
  public func runs(_ names: Set<String>) -> Bool {
    template.containers.contains { container in
      container.image.map { names.contains($0.baseName) } ?? false
    }
  }

  /// The container for which the pod exists: the one that has the name of the workload, or else the first
  /// that is not a common sidecar.
  public var mainContainer: Container? {
    if template.running.count == 1, let only = template.running.first, only.role == .main {
      return only
    }
    let all = template.running.filter { $0.role == .main }
    if let named = all.first(where: { $0.name == name }) { return named }
    func runs(_ container: Container, noneOf names: [StaticString]) -> Bool {
      container.image.map { !names.contains(where: $0.baseName.holds) } ?? false
    }
    let others = all.filter { runs($0, noneOf: Self.helpers) }
    // These run both alone and beside an application.
    let collectors: [StaticString] = ["opentelemetry-collector", "thanos", "jaeger", "swagger-ui"]
    return others.first { runs($0, noneOf: collectors) } ?? others.first ?? all.first
  }

  /// The image of `mainContainer`.
  public var program: ImageReference? { mainContainer?.image }

  private static let helpers: [StaticString] = [
    "-proxy", "proxyv2", "reload", "exporter", "sidecar", "git-sync", "fluent-bit", "busybox",
    "service-discovery",
  ]

  /// Whether the program must run only once, because a second pod would do harm.
  ///
  /// - prometheus-operator elects no leader (prometheus-operator#2791, helm-charts#3836).
  /// - Dex in Argo CD keeps its data in memory (argo-cd, operator-manual high_availability.md).
  /// - A second exporter exports every metric twice; kube-state-metrics splits its work only when
  ///   it is sharded (its alert KubeStateMetricsShardingMismatch).
  /// - A second load generator doubles the load, and a second Heapster writes every metric twice.
  /// - Two instances of Cruise Control would move the same partitions of Kafka.
  /// - Of Flux's controllers only the leader works, and of source-controller only the leader becomes
  ///   ready, so that a rollout with two never ends (source-controller, main.go).
  /// - Each sealed-secrets-controller renews its keys without the others (no leader election).
  /// - The Pushgateway keeps the metrics of each push in one pod (prometheus/pushgateway#359).
  /// - Only the Enterprise Edition of Neo4j forms clusters (neo4j.com/docs, Introduction, "Neo4j
  ///   editions").
  /// - A hub of Selenium keeps its sessions in memory.
  /// - Trident has no leader election (NetApp/trident#1015).
  /// - Vaultwarden keeps in memory which clients to tell of changes (dani-garcia/vaultwarden#6305).
  /// - Prow's tide, horologium, crier, status-reconciler and ghproxy, Boskos and kube-applier elect no
  ///   leader.
  /// - Atlantis keeps its locks and plans on its disk (runatlantis.io/docs/faq).
  /// - Only one compactor of Thanos may work on a stream of blocks (thanos.io, "Compactor").
  /// - A server of Minecraft (port 25565) is one world.
  /// - Velero (velero-io/velero#9062) and ExternalDNS elect no leader.
  /// - ntfy keeps its subscribers in memory (binwiederhier/ntfy#1114).
  /// - Longhorn's driver deployer only installs the CSI driver.
  /// - Programs for the home keep their state in SQLite or in memory, and act on devices.
  public var runsOnce: Bool { knownToRunOnce.value { runsSingleton } }

  private var runsSingleton: Bool {
    isExporter || isLoadGenerator
      || template.running.contains { container in
        [
          "prometheus-operator", "heapster", "heapster-amd64", "app_protect_dos_arb",
          "cruise-control", "kafka-cruise-control", "home-assistant", "zigbee2mqtt", "frigate",
          "uptime-kuma", "jellyfin", "plex", "sonarr", "radarr", "lidarr", "prowlarr", "bazarr",
          "sealed-secrets-controller", "sealed-secrets", "pushgateway", "trident", "selenium-hub",
          "selenium-hub-debug", "wireguard", "wg-easy", "headscale", "minecraft-server",
          "minecraft-bedrock-server", "node-red", "qbittorrent", "syncthing", "kube-applier",
          "atlantis", "tide", "horologium", "ghproxy", "boskos",
          "crier", "status-reconciler", "gotosocial", "actual-server", "changedetection.io",
          "actual", "meilisearch", "pairdrop", "sablier", "velero", "external-dns", "teslamate",
          "hedgedoc", "codimd", "ntfy", "iperf3",
        ].contains(container.image?.baseName)
          || container.image.map { "/\($0.repository)".holds("/fluxcd/") } ?? false
          || container.declares("25565")
          || container.name == "longhorn-driver-deployer"
          || container.image?.baseName == "thanos" && container.arguments.first?.text == "compact"
          // Of n8n, only workers and webhook processors scale without an enterprise license.
          || container.image?.baseName == "n8n"
            && !container.arguments.contains { $0.text == "worker" || $0.text == "webhook" }
          || container.arguments.contains { $0.text?.holds("wg-quick") == true }
          || container.image.map { Self.vaults.contains($0.upstream) } ?? false
          || container.image.map { $0.baseName == "neo4j" && $0.tag?.holds("enterprise") != true }
            ?? false
          || (container.image?.baseName == "dex"
            && container.plainCommand.contains("rundex"))
      }
  }

  private static let vaults: Set<String> = ["vaultwarden/server", "bitwardenrs/server"]

  /// Whether it only writes objects from which an ingress controller is made, as Contour's
  /// `gateway-provisioner` does.
  public var isGatewayProvisioner: Bool {
    template.running.contains { container in
      container.image?.baseName == "contour"
        && container.arguments.contains { $0.text == "gateway-provisioner" }
    }
  }

  /// Whether it sends requests for a test, so that nobody misses it.
  public var isLoadGenerator: Bool {
    let names = [name] + template.running.compactMap { $0.image?.baseName }
    return names.contains { name in
      let plain = name.lowercased().filter { $0 != "-" && $0 != "_" }
      return ["loadgen", "loadtest", "locust"].contains(where: plain.hasPrefix)
        || plain.hasSuffix("loadgenerator") || plain == "k6"
    }
  }

  /// Whether only those who operate the cluster use it: the applications work without it.
  public var isConsole: Bool {
    template.labels["app.kubernetes.io/component"] == "dashboard"
      || name.hasSuffix("argocd-dex-server")
      || template.running.contains { $0.image?.upstream.hasPrefix("kubernetesui/") == true }
      || [
        "redpandadata/console", "temporalio/ui", "temporalio/web", "temporalio/admin-tools",
        "minio/console", "opens3/console",
      ]
      .contains(
        where: (program?.repository ?? "").hasSuffix)
      || Self.consoles.contains(program?.baseName ?? "") || name.hasSuffix("prisma-studio")
      || Self.echoes.contains(program?.baseName ?? "") || guardsConsole
  }

  /// Whether it only asks for a login in front of consoles, judging by the names of their Services.
  private var guardsConsole: Bool {
    guard template.running.count == 1, program?.baseName == "oauth2-proxy" else { return false }
    let names = [
      "prometheus", "alertmanager", "grafana", "kibana", "opensearch-dashboards",
      "longhorn-frontend", "hubble-ui",
    ]
    return !upstreams.isEmpty
      && upstreams.allSatisfy { upstream in
        let host = upstream.pieces(atAnyOf: ":/.").dropFirst().first ?? ""
        return names.contains(where: host.hasSuffix)
      }
  }

  /// The names of their images.
  public static let consoles: Set<String> = [
    "kibana", "kibana-oss", "opensearch-dashboards", "grafana", "jaeger-query", "all-in-one",
    "jaeger", "zipkin", "zipkin-slim", "kiali", "headlamp", "dashboard", "dashboard-web",
    "kube-ops-view", "kube-web-view", "scope",
    "pgadmin4", "pgadmin", "phpmyadmin", "adminer", "mongo-express", "redis-commander",
    "redisinsight", "kafka-ui", "akhq", "kafdrop", "cerebro", "portainer", "rancher-dashboard",
    "postgres-operator-ui", "goldpinger", "polaris", "goldilocks", "heapster-grafana-amd64",
    "mailhog", "flower", "perfdash",
    "mailpit", "maildev", "mailcatcher", "opencost", "opencost-ui", "kubecost-cost-model",
    "karma", "cmak",
    "kafka-manager", "burrow", "skooner", "otel-lgtm", "swagger-ui", "redoc", "flower", "capacitor",
    "wego-app", "gatekeeper-policy-manager", "kubeview", "hubble-ui", "hubble-relay", "pgweb",
    "pghero", "apisix-dashboard", "headplane", "garage-webui",
    "jaeger-all-in-one", "tempo", "thanos", "loki", "mimir", "opentelemetry-collector",
    "opentelemetry-collector-contrib", "signoz-otel-collector", "proxy-wavefront",
    // They only say that there is nothing.
    "defaultbackend", "defaultbackend-amd64", "default-http-backend", "default_backend",
  ]

  /// Whether its pods are members of a quorum, judging by the image.
  public var votes: Bool {
    kind == "StatefulSet" && template.hasQuorumMember == true
  }

  /// Whether its pods answer for the names of Services, by the label that the Service of the cluster
  /// DNS selects or by their image.
  public var runsClusterDNS: Bool {
    guard namespace == nil || namespace == "kube-system" else { return false }
    if template.labels["k8s-app"] == "kube-dns" { return true }
    return template.containers.contains { $0.image?.baseName == "coredns" }
      && namespace == "kube-system"
  }

  /// Whether it is a controller that serves Ingresses or Gateways.
  public var isIngressController: Bool {
    // The chart of the Dashboard has a Kong for itself.
    if isGatewayProvisioner || name == "kubernetes-dashboard-kong" { return false }
    if template.labels["app.kubernetes.io/component"] == "ingress-controller"
      || name == "ingress-controller"
    {
      return true
    }
    return template.running.compactMap(\.image).contains { image in
      guard Self.ingressControllers.contains(image.baseName) else { return false }
      // Beside an application, Envoy is the sidecar of a service mesh.
      let isMesh = ["envoy", "proxyv2"].contains(image.baseName)
      if isMesh, template.running.count > 1 { return false }
      // `auth-proxy` is a proxy with settings of its own.
      if image.baseName == "envoy" {
        return ["envoy", "ingress", "gateway", "edge"].contains(where: name.holds)
      }
      return image.baseName != "controller" || image.upstream.contains("ingress")
    }
  }

  private static let ingressControllers: Set<String> = [
    "controller", "nginx-ingress", "nginx-plus-ingress", "nginx-ingress-controller",
    "ingress-nginx-controller",
    "traefik", "kubernetes-ingress", "haproxy-ingress", "contour", "envoy", "kong",
    "kong-gateway", "ingress-controller", "proxyv2", "emissary", "apisix", "skipper", "pomerium",
  ]
}

extension Container {
  /// Whether it does nothing, so that its pod stays and somebody can work in it.
  public var rests: Bool { !isPrivileged && onlyWaits }

  /// The same, whatever privileges it has.
  public var onlyWaits: Bool {
    if image?.baseName.hasPrefix("pause") == true { return true }
    if node["stdin"]?.bool == true || node["tty"]?.bool == true, node["command"].items.count == 1,
      arguments.count == 1,
      ["sh", "bash"].contains(arguments[0].text?.lastPiece("/"))
    {
      return true
    }
    if arguments.last?.text?.hasSuffix("/dev/null") == true {
      let words = arguments.compactMap(\.text).flatMap { $0.pieces(" ") }.map { $0.lastPiece("/") }
      if Array(words.drop { ["sh", "bash", "-c", "exec"].contains($0) }) == ["tail", "-f", "null"] {
        return true
      }
    }
    guard arguments.contains(where: { $0.text?.holds("sleep") == true }) else { return false }
    // What it prints first is no work.
    let words = arguments.compactMap(\.text).flatMap { $0.pieces(atAnyOf: ";\n") }
      .filter { !($0.hasPrefix("echo ") && !$0.contains(where: "$`>|&".contains)) }
      .flatMap { $0.pieces(atAnyOf: " ()\"'") }
    return words.contains("sleep")
      && words.allSatisfy { word in Self.idleWords.contains(word) || word.first?.isNumber == true }
  }

  /// Whether it votes in Elasticsearch or OpenSearch (elastic.co/docs, "Voting configurations").
  fileprivate var isSearchMaster: Bool {
    var formsCluster = false
    for setting in settings {
      switch setting.name {
      case "node.roles", "ELASTICSEARCH_NODE_ROLES":
        let roles = String(setting.value)
        return roles.holds("master") || roles.holds("cluster_manager")
      case "node.master": return setting.value == "true"
      case "cluster.initial_master_nodes", "cluster.initial_cluster_manager_nodes":
        formsCluster = true
      default: break
      }
    }
    // By default, a node has every role.
    return formsCluster
  }

  /// Whether it sets up the kernel with a script, and then only keeps its pod alive.
  var restsAfterWork: Bool {
    let script = arguments.last?.text ?? ""
    guard script.pieces(atAnyOf: " ;\n/'\"").suffix(2) == ["sleep", "infinity"] else {
      return false
    }
    // multiarch/qemu-user-static `containers/latest/register.sh` writes to /proc/sys/fs/binfmt_misc.
    return image?.baseName == "qemu-user-static" && script.holds("register")
      || [
        "sysctl", "modprobe", "/proc/sys/", "/sys/kernel/", "/sys/fs/cgroup", "ip route ",
        "ip rule ", "iptables ",
      ]
      .contains(where: script.holds)
  }

  private static let idleWords: Set<Substring> = [
    "sh", "/bin/sh", "bash", "/bin/bash", "-c", "while", "true", ":", "do", "done", "sleep",
    "infinity", "inf", "exec", "--", "trap", "TERM", "INT", "&", "wait", "exit", "kill", "PID=$!",
    "$PID", "$!",
  ]
}

extension PodTemplate {
  /// Whether no container or hook does any work, as in a pod for debugging.
  var onlyWaits: Bool {
    !containers.isEmpty
      && containers.allSatisfy { $0.onlyWaits && $0.node["lifecycle"].entries.isEmpty }
  }

  /// Whether a container runs a program that needs more than half of its members.
  ///
  /// nil if other workloads often have votes too: the arbiters of MongoDB and Galera, and other
  /// pools of Kafka controllers or Elasticsearch masters.
  public var hasQuorumMember: Bool? {
    var mayVote = labels["strimzi.io/controller-role"] == "true"
    if labels["elasticsearch.k8s.elastic.co/node-master"] == "true" { mayVote = true }
    for container in running {
      let name = container.image?.baseName ?? ""
      if ["etcd", "zookeeper", "consul", "rabbitmq", "vault-raft"].contains(name) { return true }
      if name.hasSuffix("galera") || name == "percona-xtradb-cluster" { mayVote = true }
      if container.isSearchMaster { mayVote = true }
      for setting in container.settings {
        switch setting.name {
        case "replSet", "MONGODB_REPLICA_SET_NAME": mayVote = true
        case "KAFKA_PROCESS_ROLES", "KAFKA_CFG_PROCESS_ROLES":
          if String(setting.value).holds("controller") { mayVote = true }
        default: break
        }
      }
    }
    return mayVote ? nil : false
  }
}

extension ImageReference {
  /// Whether it is Docker in Docker.
  public var isDockerDaemon: Bool {
    baseName == "dind" || baseName == "docker" && tag?.holds("dind") == true
  }
}
