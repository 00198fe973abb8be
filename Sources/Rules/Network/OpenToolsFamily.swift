import Inventory
import Kubernetes
import Text
import YAML

/// A tool that gives full access to its data unless a login is configured.
struct OpenTool {
  /// The repositories of its image.
  let images: [String]
  let port: Int
  /// Parts of the names of the settings that can require a login or forbid changes.
  let signs: [String]
  /// As it reads after "accepts external requests and".
  let message: String
  let fix: Fix

  /// Sources: distribution.github.io, "Configuring a registry"; the READMEs of mongo-express-docker and
  /// redis-commander.
  static let all = [
    // qdrant.tech, "Security"
    OpenTool(
      images: ["qdrant/qdrant"], port: 6333, signs: ["api_key", "verify_https_client"],
      message: "lets anyone read and delete its collections without an API key",
      fix: """
        Give all clients an API key. Then set QDRANT__SERVICE__API_KEY to it from a Secret. If only \
        pods use Qdrant, remove the route or external address instead.
        """),
    OpenTool(
      images: ["registry", "distribution/distribution"],
      port: 5000,
      signs: [
        "auth", "registry_proxy", "maintenance_readonly", "storage_maintenance=", "clientcas",
        "configuration_path",
      ],
      message: "lets anyone overwrite its images without a login",
      fix: """
        Give every pipeline that pushes a password, and every pod that pulls an imagePullSecret. Only \
        then require a login (REGISTRY_AUTH=htpasswd), which needs TLS on the server or its route. \
        Until then, limit the address to your nodes and pipelines.
        """),
    OpenTool(
      images: ["mongo-express"], port: 8081, signs: ["basicauth_", "oidc", "readonly"],
      message: "lets anyone change the database, with no login or the default one",
      fix: """
        Remove the route or external address, and use kubectl port-forward. Or set \
        ME_CONFIG_BASICAUTH=true, with ME_CONFIG_BASICAUTH_USERNAME and ME_CONFIG_BASICAUTH_PASSWORD \
        from a Secret.
        """),
    OpenTool(
      images: ["rediscommander/redis-commander", "joeferner/redis-commander"],
      port: 8081,
      signs: [
        "read_only", "read-only", "http_user", "http_password", "http-", "sso", "node_config",
      ],
      message: "lets anyone read and change the data in Redis without a login",
      fix: """
        Remove the route or external address, and use kubectl port-forward. Or set HTTP_USER and \
        HTTP_PASSWORD from a Secret.
        """),
  ]
}

extension OpenTool {
  init?(_ container: Container) {
    guard let image = container.image,
      let tool = Self.all.first(where: { $0.images.contains(image.officialName ?? image.upstream) })
    else { return nil }
    self = tool
  }

  /// Not assessed if a setting may ask for a login.
  func verdict(on container: Container, of exposed: ExposedWorkload, in cluster: Cluster) -> Verdict
  {
    let matches = exposed.entry.spec["rules"].items.flatMap { $0["matches"].items }
    let onlyReads =
      !matches.isEmpty && matches.allSatisfy { ["GET", "HEAD"].contains($0["method"]?.text) }
    if !cluster.service(exposed.service, leadsTo: [port], of: exposed.workload) || onlyReads
      || cluster.mayConfigure(signs, of: container, in: exposed.workload)
    {
      return Network.mayHaveLogin
    }
    if exposed.entry.kind != "Service" {
      let route = RoutedConsole(.traefik, route: exposed.entry, in: cluster)
      if route.mayBeGuarded || route.isPrivate || cluster.mayGuardAllRoutes {
        return Network.mayHaveLogin
      }
    }
    return Verdict.fails(
      "\(exposed.exposure) and \(message)", at: container.imageLocation,
      related: [Related("the \(exposed.entry.kind) that exposes it", at: exposed.entry.location)],
      fix: fix
    ).mitigated(by: exposed.mitigation)
      .mitigated(by: cluster.inputs.isHomeLab ? "the README describes a home lab" : nil)
      .mitigated(
        by: Network.hasLimitedClients(exposed, in: cluster) && exposed.entry.kind == "Service"
          ? "a NetworkPolicy limits its clients" : nil)
  }
}

extension Cluster {
  /// Whether a Service leads to one of these default ports, or to the port that replaces it.
  func service(_ service: Service, leadsTo ports: [Int?], of workload: Workload) -> Bool {
    let address = variables(of: workload).last {
      ["REGISTRY_HTTP_ADDR", "OLLAMA_HOST"].contains($0.name)
    }?.value?.text
    let own: Int? =
      workload.template.running.count == 1 ? address.flatMap { Int($0.lastPiece(":")) } : nil
    return service.ports.contains {
      (own.map { [$0] } ?? ports).contains(traffic.target(of: $0, in: workload).number)
    }
  }

  /// Whether a variable or an argument of the container has one of the words, in any case, or a source
  /// that is not read may have it: `envFrom`, a script, or a file of settings.
  func mayConfigure(_ words: [String], of container: Container, in workload: Workload) -> Bool {
    let variables = variables(of: container, in: workload)
    let texts: [String] =
      variables.all.filter { $0.value?.text != "false" }.map { $0.name + "=" }
      + container.arguments.compactMap(\.text)
    let signs: [String] = words + [".sh", "--conf", ".yml", ".yaml"]
    return variables.isPartial || texts.contains { signs.contains(where: $0.lowercased().contains) }
      || container.volumeMounts.contains { mount in
        let volume = workload.template.volume(named: mount["name"]?.text)
        let path: String = mount["mountPath"]?.text ?? ""
        return path.hasPrefix("/etc/") && !["time", "/ssl"].contains(where: path.holds)
          || path.holds("config")
          || ["configMap", "secret", "projected", "csi"].contains { volume[$0] != nil }
      }
  }
}
