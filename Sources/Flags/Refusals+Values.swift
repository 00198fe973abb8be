import Text

/// Texts that a component cannot parse. Kubernetes 1.34 and etcd 3.4 exit with each of them; values
/// that only other versions accept are allowed too.
extension Options {
  var malformedValues: [CommandLine.Problem] {
    // An installer may translate what it is given.
    settings.filter { $0.origin != .installer }.map(\.name).deduplicated.compactMap { name in
      let option = self[name]
      guard let form = form(of: option.name) else { return nil }
      guard option.isSet, !option.isUnknown, let text = option.value, Self.isFinal(text),
        let wrong = items(of: option).first(where: { !$0.isEmpty && !form.accepts($0) })
      else { return nil }
      // `--log-level=LOGLEVEL` is filled in later.
      if wrong == option.name.replacing("-", with: "").uppercased() { return nil }
      return problem("\(name) has '\(wrong)', but needs \(form.words)", option)
    }
  }

  /// Gates, plugins and controllers that are one letter away from a known one. Other unknown names may be those
  /// of a distribution or of a newer release.
  var misspelledNames: [CommandLine.Problem] {
    guard program != .etcd, program != .cloudControllerManager, !isSet("openshift-config"),
      version?.minor ?? 0 <= 36
    else { return [] }
    var problems: [CommandLine.Problem] = []
    for flag in [
      "feature-gates", "enable-admission-plugins", "disable-admission-plugins", "controllers",
    ] where isSet(flag) {
      let (option, isGate) = (self[flag], flag == "feature-gates")
      let known =
        isGate
        ? FeatureGates.names : flag == "controllers" ? Self.controllers : AdmissionPlugins.names
      let names =
        isGate ? option.map.keys.sorted() : option.list.map { String($0.drop { $0 == "-" }) }
      for name in names.prefix(200) where !known.contains(name) {
        let near = known.filter {
          $0.utf8.first == name.utf8.first && areOneEditApart(name[...], $0[...])
        }
        guard let meant = near.min() else { continue }
        problems.append(problem("\(flag) has '\(name)' instead of \(meant)", option))
      }
    }
    return problems
  }

  /// Those that people turn on or off (cmd/kube-controller-manager/names, and their older aliases).
  private static let controllers = [
    "bootstrapsigner", "bootstrap-signer-controller", "tokencleaner", "token-cleaner-controller",
    "nodeipam", "node-ipam-controller", "nodelifecycle", "node-lifecycle-controller",
    "csrapproving", "csrsigning",
  ]

  /// Of an option that holds one value, only the last use counts.
  private func items(of option: Option) -> [String] {
    if option.name == "runtime-config" {
      // The values are checked once they are in a map (component-base, cli/flag, ConfigurationMap).
      var last: [String: String] = [:]
      for item in option.list { last[GoValue.pairs(item).first?.key ?? item] = item }
      let kept: Set<String> = Set(last.values)
      return option.list.filter { kept.contains($0) }
    }
    return [.list, .map, nil].contains(kind(of: option.name))
      ? option.list : option.value.map(GoValue.list) ?? []
  }

  /// Whether nothing in it is filled in later, by a shell, systemd, Cluster API or a person.
  static func isFinal(_ text: String) -> Bool {
    !text.utf8.contains(where: "${\"'`@".utf8.contains) && !text.holds("%H")
      && !hasPlaceholder(text)
  }

  private func form(of name: String) -> ValueForm? {
    switch (program, name) {
    case (.etcd, "listen-client-urls"), (.etcd, "listen-peer-urls"): .listener
    case (.etcd, "advertise-client-urls"), (.etcd, "initial-advertise-peer-urls"),
      (.etcd, "listen-metrics-urls"):
      .url
    case (.etcd, "initial-cluster-state"): .choice(["new", "existing"])
    case (.etcd, "auto-compaction-mode"): .choice(["periodic", "revision"])
    case (.etcd, "auto-compaction-retention"): .retention
    // Later releases may be built with a zap that accepts "warning" (uber-go/zap#1429).
    case (.etcd, "log-level")
    where version?.minor == 4 || version?.minor == 5 && version?.patch ?? 22 < 22: .logLevel
    case (.etcd, "cipher-suites"): .cipher(trims: true)
    case (_, "tls-cipher-suites"): .cipher(trims: false)
    case (.etcd, _): nil
    case (.kubeAPIServer, "storage-media-type"):
      .choice(["application/json", "application/yaml", "application/vnd.kubernetes.protobuf"])
    case (.kubeAPIServer, "watch-cache-sizes") where self["watch-cache"].bool != false: .cacheSize
    case (.kubelet, "reserved-cpus"): .processors
    case (.kubeProxy, "ipvs-exclude-cidrs") where self["mode"].value == "ipvs",
      (.kubeProxy, "ipvs.excludeCIDRs") where self["mode"].value == "ipvs":
      .network
    case (_, "bind-address"), (_, "advertise-address"), (.kubelet, "address"): .address
    case (.kubeAPIServer, "service-cluster-ip-range"): .network
    case (_, "cluster-cidr") where readsClusterRange:
      .network
    case (.kubeProxy, "metrics-bind-address"), (.kubeProxy, "healthz-bind-address"):
      .addressWithPort
    case (.kubeAPIServer, "enable-admission-plugins"),
      (.kubeAPIServer, "disable-admission-plugins"):
      .plugin
    // Since 1.37, there are three keywords, which can be combined with each other and with ranges.
    case (.kubeProxy, "nodeport-addresses") where version?.minor ?? 37 >= 37: .nodeAddresses
    case (.kubeProxy, "nodeport-addresses") where self[name].value != "primary": .network
    case (_, "feature-gates") where self[name].origin == .flag: .gate
    case (.kubeAPIServer, "storage-backend") where version?.minor ?? 0 >= 13: .choice(["etcd3"])
    case (.kubeAPIServer, "oidc-signing-algs") where isSet("oidc-issuer-url"):
      .choice(["RS", "ES", "PS"].flatMap { [$0 + "256", $0 + "384", $0 + "512"] })
    case (.kubelet, "register-with-taints") where self[name].origin == .flag: .taint
    case (_, "leader-elect-resource-lock")
    where program != .cloudControllerManager && version?.minor ?? 0 >= 28
      && self[name].origin == .flag && self["leader-elect"].bool != false:
      .choice(["leases"])
    case (_, "service-node-port-range"): .ports
    case (_, "tls-min-version") where self["secure-port"].int != 0:
      .choice(["VersionTLS10", "VersionTLS11", "VersionTLS12", "VersionTLS13"])
    case (_, "logging-format"), (_, "logging.format"): .choice(["text", "json"])
    case (_, "audit-log-format") where self["audit-log-path"].value?.isEmpty == false:
      .choice(["json", "legacy"])
    case (_, "audit-log-mode") where self["audit-log-path"].value?.isEmpty == false:
      .choice(["batch", "blocking", "blocking-strict"])
    case (_, "audit-webhook-mode") where self["audit-webhook-config-file"].value?.isEmpty == false:
      .choice(["batch", "blocking", "blocking-strict"])
    case (_, "audit-log-version")
    where version?.minor ?? 0 >= 25 && self["audit-log-path"].value?.isEmpty == false:
      .choice(["audit.k8s.io/v1"])
    case (.kubeAPIServer, "authentication-token-webhook-version")
    where self["authentication-token-webhook-config-file"].value?.isEmpty == false:
      .choice(["v1", "v1beta1"])
    case (.kubeAPIServer, "etcd-servers-overrides"): .resourceServers
    case (.kubeAPIServer, "runtime-config") where version?.minor ?? 0 >= 20: .apiSwitch
    case (.kubeAPIServer, "cors-allowed-origins") where version?.minor ?? 0 >= 31: .origin
    case (_, "endpoint-reconciler-type"): .choice(["lease", "master-count", "none"])
    case (_, "oidc-issuer-url"), (_, "service-account-jwks-uri"): .https
    case (.kubeAPIServer, "authorization-mode") where !isSet("openshift-config"):
      .choice(["Node", "RBAC", "Webhook", "ABAC", "AlwaysAllow", "AlwaysDeny"])
    case (.kubelet, "authorization-mode"): .choice(["Webhook", "AlwaysAllow"])
    case (.kubelet, "kube-reserved"), (.kubelet, "system-reserved"), (.kubelet, "eviction-hard"),
      (.kubelet, "eviction-soft"), (.kubelet, "eviction-minimum-reclaim"),
      (.kubelet, "container-log-max-size"):
      .quantity
    // The kubelet of OpenShift accepts roles.
    case (.kubelet, "node-labels")
    where version?.minor ?? 0 >= 16 && self[name].value?.holds("openshift") != true: .ownLabel
    default: nil
    }
  }
}

/// What a value, or each item of a list, has to look like.
private enum ValueForm {
  case address, network, ports, url, listener, https, quantity, ownLabel
  case addressWithPort, plugin, taint, gate, cacheSize, processors, nodeAddresses
  case retention, resourceServers, apiSwitch, origin
  case logLevel
  /// Only etcd may ignore a space after a comma.
  case cipher(trims: Bool)
  case choice([String])

  var words: String {
    switch self {
    case .address: "an IP address"
    case .network, .nodeAddresses: "a range such as 10.96.0.0/12"
    case .ports: "a range such as 30000-32767"
    case .url: "an http or https URL with a port"
    case .listener: "an http or https URL with an IP address and a port"
    case .https: "a URL with https"
    case .cipher: "names that Go supports, such as TLS_AES_128_GCM_SHA256, without spaces"
    case .addressWithPort: "an IP address and a port, such as 0.0.0.0:10249"
    case .plugin: "names such as NodeRestriction, case-sensitive and without spaces"
    case .retention: "a number or a duration in s, m or h, such as 24h"
    case .resourceServers: "group/resource#URL;URL, such as /events#https://10.0.0.1:2379"
    case .apiSwitch: "pairs such as batch/v1=true or api/alpha=false"
    case .origin: "expressions that mark both ends of the host, such as //localhost(:|$)"
    case .logLevel: "one of debug, info, warn, error, panic, fatal"
    case .cacheSize: "pairs such as secrets#100"
    case .processors: "CPU numbers, such as 0-1,4"
    case .gate: "pairs such as Name=true"
    case .taint: "taints such as key=value:NoSchedule"
    case .quantity: "a quantity such as 500Mi"
    case .ownLabel: "labels that a node may set itself (set roles with kubectl label)"
    case .choice(let all): "one of \(all.joined(separator: ", "))"
    }
  }

  func accepts(_ item: String) -> Bool {
    let text = item.drop { $0 == " " }
    // `NODE_IP` is filled in later; names of cipher suites look the same.
    if !text.hasPrefix("TLS"), !text.holds("_WITH_"), hasCapitalPlaceholder(text) { return true }
    switch self {
    case .address: return IPAddress(text) != nil
    case .network: return CIDR(CIDR.withoutLeadingZeros(text.filter { $0 != " " })) != nil
    case .nodeAddresses:
      return ["primary", "localhost", "all"].contains(item) || ValueForm.network.accepts(item)
    case .addressWithPort:
      let port = text.lastPiece(":")
      return IPAddress(text) != nil || text.hasPrefix("[")
        || IPAddress(text.dropLast(port.count + 1)) != nil && UInt16(port) != nil
    case .plugin:
      // Distributions have plugins of their own.
      return !AdmissionPlugins.names.contains {
        $0 != item && $0.utf8.count == text.utf8.count && $0.lowercased() == text.lowercased()
      }
    case .retention: return Int(text) != nil || GoValue.seconds(item) != nil
    case .resourceServers: return text.holds("#") && text.prefix(while: { $0 != "#" }).holds("/")
    case .apiSwitch:
      // apiserver's pkg/server/resourceconfig, MergeAPIResourceConfigs.
      guard Options.isFinal(item), let (api, value) = GoValue.pairs(item).first else { return true }
      if Option.setsOfAPIs.contains(api) { return value == "true" || value == "false" }
      return api == "api/legacy"
        || (api == "v1" || api.holds("/")) && (value.isEmpty || GoValue.bool(value) != nil)
    case .origin:
      // apiserver's pkg/server/options, validateCorsAllowedOriginList. A leading * has its own message.
      return !Options.isFinal(item) || item.hasPrefix("*")
        || (item.holds("^") || item.holds("//")) && (item.holds(":") || item.holds("$"))
    case .logLevel:
      return ["debug", "info", "warn", "error", "dpanic", "panic", "fatal"].contains(
        item.lowercased())
    case .cacheSize: return text.holds("#")
    case .processors:
      let ends = text.pieces("-", keepingEmpty: true).map { UInt16($0) }
      return ends.count <= 2 && !ends.contains(nil)
        && ends.compactMap(\.self) == ends.compactMap(\.self).sorted()
    case .gate: return GoValue.bool(text.lastPiece("=").filter { !$0.isWhitespace }) != nil
    case .taint:
      return ["NoSchedule", "PreferNoSchedule", "NoExecute"].contains(text.lastPiece(":"))
    case .ports:
      let ends = text.pieces(atAnyOf: "-+").map { UInt16($0) }
      return !ends.contains(nil)
        && (text.holds("+") || ends.count != 2 || ends[0] ?? 0 <= ends[1] ?? 0)
    case .url:
      let scheme = String(text.prefix { $0 != ":" })
      // `SCHEME` and `%s` are filled in later.
      let mayBeHTTP: Bool =
        ["http", "https"].contains(scheme) || !scheme.allSatisfy { $0.isLowercase }
      return text.hasPrefix("unix")
        || mayBeHTTP && text.holds("://")
          && Int(text.lastPiece(":")) != nil
    case .listener:
      let host = text.lastPiece("/").prefix { $0 != ":" }
      return ValueForm.url.accepts(item)
        && (text.hasPrefix("unix") || host.hasPrefix("[") || host == "localhost"
          || IPAddress(host) != nil)
    case .https: return text.lowercased().hasPrefix("https://")
    case .cipher(let trims):
      // Lists for OpenSSL often have these, which Go lacks.
      if item.holds("_DHE_") || item.holds("_256_CBC_SHA256") || item.holds("_CBC_SHA384")
        || item.holds("_256_GCM_SHA256")
      {
        return false
      }
      return (trims ? text : item[...]).hasPrefix("TLS_") && !item.holds(",")
    case .quantity: return !["B", "b", "K", "gi", "mi", "g"].contains(where: text.hasSuffix)
    case .ownLabel:
      // k8s.io/kubelet, pkg/apis/well_known_labels.go, IsKubeletLabel.
      let key = "." + String(text.prefix { $0 != "=" })
      return !(key.holds(".kubernetes.io/") || key.holds(".k8s.io/"))
        || key.holds(".node.kubernetes.io/") || key.holds(".kubelet.kubernetes.io/")
        || ["arch", "os", "hostname", "instance-type", "region", "zone"].contains(
          key.lastPiece("/"))
    case .choice(let all): return all.contains(item)
    }
  }
}
