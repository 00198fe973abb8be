import Inventory
import Kubernetes
import Text
import YAML

// The settings that decide whether a known server asks for a login.
extension ExposedServer {
  /// argo-workflows, docs/argo-server-auth-mode.md
  var accessToArgo: KnownServer.Access {
    let words = container.plainWords
    guard words.contains(where: { $0.text == "server" }) else { return .closed }
    for (index, word) in words.enumerated() where word.text.hasPrefix("--auth-mode") {
      let next = index + 1 < words.count ? words[index + 1].text : nil
      let mode =
        word.text == "--auth-mode" ? next : String(word.text.dropFirst("--auth-mode=".count))
      if mode == "server" {
        return .open("requires no login (auth mode server)", at: word.node.location)
      }
    }
    let isSet = words.contains { $0.text.hasPrefix("--auth-mode") || $0.text.hasPrefix("$") }
    let isOld = ["2.", "v2."].contains { container.image?.tag?.hasPrefix($0) == true }
    return isOld && !isSet
      ? .open(
        "requires no login (the default before Argo Workflows 3.0)", at: container.imageLocation)
      : .closed
  }

  /// prometheus.io/docs/prometheus/latest: `querying/api` and `management_api`
  var accessToPrometheus: KnownServer.Access {
    let words = container.arguments
    func flag(_ name: Substring) -> Location? {
      words.first { ($0.text ?? "").pieces(atAnyOf: " \n").contains(name) }?.location
    }
    // That file can ask for a password or a certificate.
    if words.contains(where: { $0.text?.holds("--web.config.file") == true }) { return .closed }
    if let place = flag("--web.enable-admin-api") {
      return .open("lets anyone delete its data", at: place)
    }
    if let place = flag("--web.enable-remote-write-receiver") ?? flag("--web.enable-otlp-receiver")
    {
      return .open(
        "lets anyone write metrics, which can fill its memory", at: place,
        mitigation: "clients cannot delete stored data")
    }
    guard let place = flag("--web.enable-lifecycle") else { return .closed }
    return .open(
      "lets anyone stop it with /-/quit", at: place, mitigation: "the stored metrics stay intact")
  }

  /// coder/code-server, docs/guide.md
  var accessToCodeServer: KnownServer.Access {
    let words = container.arguments
    let pair = zip(words, words.dropFirst()).first { $0.0.text == "--auth" && $0.1.text == "none" }
    let joined = words.first {
      ($0.text ?? "").pieces("\n").contains { line in
        ["--auth=none", "--auth none"].contains(where: line.prefix { $0 != "#" }.holds)
      }
    }
    guard let word = pair?.1 ?? joined else { return .closed }
    return .open("gives anyone a shell (--auth none)", at: word.location)
  }

  /// kubernetes-sigs/headlamp, charts/headlamp/values.yaml
  var accessToHeadlamp: KnownServer.Access {
    let flag = "-unsafe-use-service-account-token"
    let word = container.arguments.first {
      [flag, flag + "=true"].contains(where: ($0.text ?? "").hasSuffix)
    }
    guard let word else { return .closed }
    return .open("gives anyone its service account's permissions", at: word.location)
  }

  /// The official image switches protected mode off (redis/docker-library-redis, Dockerfile).
  var accessToRedis: KnownServer.Access {
    if isClosedRedis { return .closed }
    let signs: [StaticString] = [
      "pass", "acl", "--user", ".conf", ".sh", "$", "tls", "mode yes", "include", "sentinel",
      "/data/",
    ]
    if container.image?.officialName != "redis"
      || container.node["lifecycle"]["postStart"].given != nil
      || container.arguments.contains(where: {
        signs.contains(where: ($0.text ?? "$").lowercased().holds)
      })
      || container.volumeMounts.contains(where: { $0["mountPath"]?.text?.plainPath != "/data" })
    {
      return .unknown
    }
    return .open(
      "lets anyone read and change its data without a password", at: container.imageLocation,
      mitigation: limitByPolicy)
  }

  private var isClosedRedis: Bool {
    let words = container.arguments
    let all = words.flatMap {
      $0.text?.isEmpty == true ? ["''"] : ($0.text ?? "$").pieces(atAnyOf: " \n")
    }
    func values(of flag: Substring) -> ArraySlice<Substring> {
      all.drop { $0 != flag }.dropFirst().prefix { !$0.hasPrefix("--") }
    }
    let addresses = values(of: "--bind")
    return container.rests
      || values(of: "--requirepass").first.map { $0 != "''" && $0 != "\"\"" } == true
      || values(of: "--protected-mode").first.map { $0 != "no" && $0 != "false" } == true
      || !addresses.isEmpty
        && addresses.allSatisfy {
          URLHost.isLoopback(String($0.dropFirst($0.hasPrefix("-") ? 1 : 0)))
        }
  }

  /// solr.apache.org, "Securing Solr": the login is set in security.json, on disk or in ZooKeeper.
  var accessToSolr: KnownServer.Access {
    let variables = variables
    let texts: [String] =
      variables.all.map(\.name) + container.arguments.compactMap(\.text)
      + container.volumeMounts.compactMap { $0["mountPath"]?.text }
    let signs: [StaticString] = ["auth", "security", "password", "solr_ip_", "exporter"]
    if variables.isPartial
      || texts.contains(where: { signs.contains(where: $0.lowercased().holds) })
    {
      return .unknown
    }
    return .open(
      "by default lets anyone read and delete its indices", at: container.imageLocation,
      mitigation: "a security.json may require a login")
  }

  /// elastic.co, "Enable Elasticsearch security features" (7.3); docs.opensearch.org, "Installation
  /// quickstart".
  var accessToSearch: KnownServer.Access {
    let variables = variables
    let message = "lets anyone read and delete its indices"
    let doubt: String? =
      container.isCustomElasticsearch ? "its custom image may require a login" : nil
    if let off = variables.disablingSearchSecurity?.value {
      return .open(message, at: off.location, mitigation: doubt)
    }
    if variables["xpack.security.enabled"]?.value?.text == "true" { return .closed }
    // A file, another variable or an argument may decide about the login.
    if variables.isPartial || !container.arguments.isEmpty
      || container.volumeMounts.contains(where: { $0["mountPath"]?.text?.holds("config") == true })
      || variables.all.contains(where: { $0.name.lowercased().holds("security") })
    {
      return .unknown
    }
    guard container.isBeforeEight else { return .closed }
    let repository = "/" + (container.image?.repository ?? "")
    let isOfficial =
      repository == "/elasticsearch"
      || ["/library/elasticsearch", "/elasticsearch/elasticsearch"].contains(
        where: repository.hasSuffix)
    guard isOfficial || doubt != nil else { return .unknown }
    return .open(
      "\(message), the default with the free license before 8.0", at: container.imageLocation,
      mitigation: doubt)
  }

  /// mosquitto.conf(5), "Authentication". Unknown if anything may limit anonymous clients, or only some
  /// listeners may admit them.
  var accessToMosquitto: KnownServer.Access {
    guard let (lines, location) = settingsOfMosquitto else { return .unknown }
    let isPerListener = lines.contains(["per_listener_settings", "true"])
    let admitting = lines.count { $0 == ["allow_anonymous", "true"] }
    if lines.contains(["allow_anonymous", "false"]) {
      return admitting == 0 && !isPerListener ? .closed : .unknown
    }
    let listeners = lines.filter { $0.first == "listener" }
    let isLimited = lines.contains { line in
      ["acl_file", "plugin", "auth_plugin", "global_plugin", "psk_hint", "bind_address"].contains(
        line.first) || line == ["require_certificate", "true"]
    }
    guard !isLimited, listeners.contains(where: { $0.count == 2 || $0.last == "0.0.0.0" }),
      admitting >= (isPerListener ? listeners.count : 1)
    else { return .unknown }
    return .open(
      "lets anyone read and publish all MQTT messages (allow_anonymous true)", at: location,
      mitigation: limitByPolicy)
  }

  /// The options in the configuration file, and where the file is; nil if it is not in the input.
  private var settingsOfMosquitto: (lines: [[Substring]], location: Location)? {
    // eclipse-mosquitto/mosquitto, docker/2.0-openssl
    let named = container.plainWords.first { $0.text.hasSuffix(".conf") }
    if let named, named.text == "/mosquitto-no-auth.conf" {
      return ([["listener", "1883"], ["allow_anonymous", "true"]], named.node.location)
    }
    let path: String = named?.text ?? "/mosquitto/config/mosquitto.conf"
    let files = cluster.mountedEntries(of: container, in: exposed.workload)
    guard let file = files.first(where: { $0.path == path })?.value, let text = file.text else {
      return nil
    }
    let lines = text.pieces("\n").map { $0.pieces(atAnyOf: " \t\r") }
    return lines.contains { ["include_dir", "listener_allow_anonymous"].contains($0.first) }
      ? nil : (lines, file.location)
  }
}

extension Container {
  /// Whether the image has a name of its own, but the version and the variables of an old Elasticsearch.
  var isCustomElasticsearch: Bool {
    guard let name = image?.baseName, name != "elasticsearch", name.holds("elasticsearch")
    else { return false }
    return isBeforeEight && environment.contains { $0["name"]?.text == "discovery.type" }
  }

  fileprivate var isBeforeEight: Bool {
    ["6.", "7."].contains { image?.tag?.hasPrefix($0) == true }
  }
}
