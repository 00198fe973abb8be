public import Kubernetes
import Text
public import YAML

// What names, images and classes say about the role of a workload.
extension Object {
  /// A dashboard may be the product, unless its name says what it is about.
  var isNamedForAdministrators: Bool {
    name.pieces("-").contains {
      ["admin", "backoffice", "backstage", "bastion", "jumphost"].contains($0)
    }
      || ["admin-ui", "admin-console"].contains(labels["app.kubernetes.io/component"])
      || ["-ops-dashboard", "-cost-dashboard"].contains(where: name.hasSuffix)
  }

  /// Whether an entrance is limited to a VPN, or its class or gateway is called internal.
  public var isForStaff: Bool {
    let ways =
      kind == "Ingress"
      ? [ingressClass]
      : kind == "Service"
        ? [spec["loadBalancerClass"]?.text]
        : spec["parentRefs"].items.map { $0["name"]?.text }
          + spec["gateways"].items.filter { $0.text != "mesh" }.map {
            $0.text.map { String($0.lastPiece("/")) }
          }
    return !ways.isEmpty && annotations["tailscale.com/funnel"] != "true"
      && ways.allSatisfy { soundsPrivate($0 ?? "") }
  }

  /// Whether an Ingress or Service configures an Application Load Balancer of Google Cloud.
  public var isForGoogleLoadBalancer: Bool {
    if kind == "Ingress" {
      let prefixes = [
        "networking.gke.io/", "ingress.gcp.kubernetes.io/",
        "kubernetes.io/ingress.global-static-ip-name",
      ]
      // Without a class, GKE makes a load balancer for each Ingress.
      return ["gce", "gce-internal"].contains(ingressClass)
        || ingressClass.isEmpty
          && annotations.pairs.contains { prefixes.contains(where: $0.key.hasPrefix) }
    }
    return annotations["cloud.google.com/neg"]?.holds("exposed_ports") == true
  }
}

/// Whether it is a private address, or a name such as `nginx-internal`.
public func soundsPrivate(_ text: String) -> Bool {
  text == "ts" || TrafficFacts.isPrivate(address: text)
    || text.lowercased().pieces { !$0.isLetter }.contains { word in
      word == "lan" || ["internal", "private", "tailscale", "vpn"].contains(where: word.hasSuffix)
    }
}

/// Whether one of the annotations asks for a load balancer in a private network.
public func arePrivate(_ annotations: Node?) -> Bool {
  annotations.entries.contains {
    let value = $0.value.text ?? ""
    return soundsPrivate(value) || soundsPrivate($0.key) && value != "false"
  }
}

extension Workload {
  /// The word of its name that says what it is: `worker` of `mail-worker-deployment`.
  var noun: Substring {
    name.pieces("-").last {
      !["deployment", "deploy", "server", "prod", "production"].contains($0)
    } ?? ""
  }

  var isNamedAsSample: Bool {
    ["test", "example", "demo"].contains(noun) || name.hasPrefix("hello-")
      || ["test-service", "test-app", "demo-app"].contains(name)
  }

  /// Whether it is a graphical desktop, an editor or a notebook, whose session lives in one pod.
  public var isPersonal: Bool {
    let image = program?.baseName ?? ""
    return ["webtop", "code-server", "openvscode-server", "docker-android"].contains(
      where: image.hasPrefix) || image.hasSuffix("devenv")
      || image.pieces("-").contains { ["xfce", "lxde", "novnc"].contains($0) }
      || image.hasSuffix("-notebook") && program?.repository.holds("jupyter") == true
      || ["jupyter", "jupyterlab", "jupyternb", "jupyter-lab", "jupyter-notebook"].contains(name)
  }

  /// Whether it is a database for time series in the namespace or the folder of a tool.
  var storesMetricsOfTools: Bool {
    program?.baseName == "influxdb"
      && (Self.toolNamespaces.contains(namespace ?? "")
        || object.sourceFolder.lastPiece("/").hasPrefix("grafana"))
  }

  /// Whether its name says that it takes its work from a queue or a clock.
  public var isNamedAsWorker: Bool { Self.workers.contains(noun) }

  var isNamedForAdministrators: Bool { object.isNamedForAdministrators }

  private var isOfProw: Bool {
    program.map { $0.repository.holds("prow/") || $0.repository.holds("prow-images/") } ?? false
  }

  /// Whether it is a part of Prow that neither GitHub nor people call.
  var isBackOfProw: Bool { isOfProw && !["hook", "deck"].contains(program?.baseName) }

  /// Whether it helps a tool whose own work is retried: a plugin of Prow, a solver of cert-manager,
  /// a receiver of Alertmanager, a log collector.
  var isPartOfTool: Bool {
    if Self.logCollectors.contains(program?.baseName ?? "") { return true }
    let flags = template.running.flatMap(\.settings).map(\.name)
    return isBackOfProw || name.hasPrefix("cert-manager-webhook-")
      || program?.baseName.hasPrefix("alertmanager-") == true
      || name.hasPrefix("alertmanager-")
        && ["bridge", "webhook", "relay", "adapter"].contains(noun)
      || ["argocd", "argocli", "argo-events", "buildkit", "ghproxy"].contains(
        program?.baseName ?? "")
      || flags.contains { $0 == "github-endpoint" }
        && flags.contains { $0.hasPrefix("github-") && $0.hasSuffix("-path") }
  }

  var roleByName: SideRole? {
    let image = program?.baseName ?? ""
    if Self.toolNamespaces.contains(namespace ?? "") && !keepsData
      || Self.tools.contains(image) || ["argocd-server", "argocd-repo-server"].contains(name)
      || isOfProw
    {
      return .tooling
    }
    // The samples in the documentation of Istio and Kubernetes.
    let samples: [StaticString] = [
      "istio/examples-", "e2e-test-images/", "hpa-example", "hello-world",
    ]
    if !keepsData, samples.contains(where: (program?.repository ?? "").holds) { return .accessory }
    if ["tools", "toolbox", "debug"].contains(noun), !keepsData,
      template.running.allSatisfy(\.ports.isEmpty)
    {
      return .administration
    }
    if name.hasPrefix("not-available") || noun == "status" && name.hasPrefix("status")
      || !keepsData && ["mcp-", "console-plugin-"].contains(where: name.hasPrefix)
        && !["backend", "frontend"].contains(noun)
    {
      return .accessory
    }
    if program?.officialName == "nginx", ["-403-", "-404-"].contains(where: name.holds),
      ["landing", "error", "page"].contains(where: name.holds)
    {
      return .accessory
    }
    if program?.officialName == "nginx", namespace?.hasSuffix("-test") == true { return .accessory }
    return !keepsData && [noun, name[...], image[...]].contains(where: Self.accessories.contains)
      ? .accessory : nil
  }

  private static let workers: Set<Substring> = [
    "worker", "workers", "cron", "scheduler", "consumer", "notifier", "indexer", "importer",
    "crawler",
    "scraper", "sync", "syncer", "updater", "sidekiq", "celery", "beat", "jobs", "bot",
  ]
  private static let accessories: Set<Substring> = [
    "docs", "documentation", "maint", "unavailable", "azurite", "403", "404", "404-page",
    "event-display", "swagger",
    "storybook", "errors", "robots-txt", "security-txt",
    "maintenance", "maintenance-page", "status-page", "statuspage", "purger", "nginx-errors",
    "custom-error-pages",
    "error-pages", "speedtest", "librespeed", "iperf3", "it-tools", "cyberchef",
    "mcp", "exporter", "flower", "maintenance-sign", "pattern-library", "default-backend",
    "default-nginx-backend",
    "chrome", "chromium", "gotenberg", "tika", "sockpuppetbrowser", "flaresolverr",
    "grafana-image-renderer", "longhorn-ui",
    "graphiql", "pushgateway", "pushgateway-proxy", "mock", "mockup", "wiremock", "unleash-server",
    "metabase", "umami", "lhci-server", "redash", "superset", "headscale-ui", "headscale-admin",
    "wireguard-ui", "rollouts-demo", "homer", "dashy", "homarr",
    "sonarr", "radarr", "lidarr", "prowlarr", "bazarr", "qbittorrent", "sabnzbd",
  ]
  private static let tools: Set<String> = [
    "argocd", "argocli", "keel", "gcsweb", "boskos", "parca", "librenms", "backstage", "atlantis",
    "prometheus", "alertmanager", "triage-party", "jenkins", "policy-bot", "sonarqube", "trivy",
    "target-allocator", "opentelemetry-target-allocator",
  ]
  private static let logCollectors: Set<String> = [
    "vector", "fluent-bit", "fluentd", "promtail", "filebeat", "logstash", "otelcontribcol",
    "opentelemetry-collector", "opentelemetry-collector-contrib", "opentelemetry-collector-k8s",
  ]
  private static let toolNamespaces: Set<String> = [
    "monitoring", "observability", "perf-tests", "linkerd-viz", "argocd", "argo-cd",
    "flux-system", "prow",
    "prow-monitoring", "tekton-pipelines", "tekton-ci", "renovate", "falco", "kubernetes-dashboard",
    "dependencytrack", "dependency-track", "chaos-mesh", "kubechecks", "atlantis", "jx",
  ]

  /// Whether it is the official image of nginx without files or settings.
  var servesWelcomePage: Bool {
    guard name.holds("nginx") || isNamedAsSample, let only = template.containers.first,
      template.containers.count == 1
    else { return false }
    return ["nginx", "library/nginx"].contains(only.image?.repository)
      && only.image?.registry == "docker.io" && only.volumeMounts.isEmpty
      && only.arguments.isEmpty
  }
}
