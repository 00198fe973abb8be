import Text

/// Combinations of options that keep a component from starting.
extension Options {
  /// Options that conflict with each other or that require another option.
  ///
  /// `isComplete` is whether the whole command line is known. Otherwise no flag counts as missing.
  public func refusals(isComplete: Bool) -> [CommandLine.Problem] {
    let found =
      conflicts(isComplete: isComplete) + malformedValues + repeatedFamilies + publicFilesAsKeys
      + misspelledNames
    // What is missing may stand in a drop-in, or come from a template.
    guard isComplete, configFileIsRead, !isSet("config-dir"),
      settings.first(where: { $0.origin == .configFile })?.location.file.bytes.holds("{{") != true
    else { return found }
    return found + unfitCiphers + missingCompanions
      + (program == .kubelet ? missingForKubelet : program == .etcd ? missingForEtcd : [])
  }

  private func conflicts(isComplete: Bool) -> [CommandLine.Problem] {
    switch program {
    case .etcd: shadowed + refusedByEtcd + refusedTiming(trustingDefaults: isComplete)
    case .kubeAPIServer: excluded + impossible + refusedByAPIServer + (isComplete ? missing : [])
    case .kubelet: refusedByKubelet
    case .kubeControllerManager: nodeMasks + refusedByControllerManager(isComplete: isComplete)
    case .kubeProxy: refusedByProxy + gatedMode(isComplete: isComplete)
    default: []
    }
  }

  /// golang.org/x/net/http2, ConfigureServer. With TLS 1.3 the list does not count.
  private var unfitCiphers: [CommandLine.Problem] {
    guard program != .etcd, program != .kubeProxy, isSet("tls-cipher-suites") else { return [] }
    let (option, least) = (self["tls-cipher-suites"], self["tls-min-version"])
    let names = option.list.filter { !$0.isEmpty }
    guard !names.isEmpty, names.allSatisfy({ $0.hasPrefix("TLS_") }), !least.isUnknown,
      least.value != "VersionTLS13", Self.isFinal(least.value ?? ""),
      self["enableServer"].bool != false,
      self["disable-http2-serving"].bool != true, self["secure-port"].int != 0,
      !names.contains(where: {
        $0.hasPrefix("TLS_ECDHE_") && $0.hasSuffix("_WITH_AES_128_GCM_SHA256")
      })
    else { return [] }
    return [
      problem(
        "HTTP/2 requires TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 or TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 among the cipher suites",
        option)
    ]
  }

  /// Outside a pod with a ServiceAccount, a scheduler or controller manager exits unless it is told where
  /// the API server is. With `--config`, the scheduler ignores `--kubeconfig`. Before 1.20, the API server
  /// could have a local port that needed neither.
  public var missingKubeconfig: [CommandLine.Problem] {
    guard program == .kubeScheduler || program == .kubeControllerManager, !isSet("master"),
      configFileIsRead, argumentsAreRead, (version?.minor ?? .max) >= 20
    else {
      return []
    }
    if isSet("config"), self["config"].value?.isEmpty != false { return [] }
    let name = isSet("config") ? "clientConnection.kubeconfig" : "kubeconfig"
    if settings.contains(where: { $0.name == name }) { return [] }
    let needed = isSet("config") ? "\(name) in the file of --config" : "--kubeconfig"
    return [problem("it needs \(needed) to reach the API server", self["config"])]
  }

  /// Flags that are useless without another one. A file that is not in the input may set that.
  private var missingCompanions: [CommandLine.Problem] {
    var pairs = [("tls-cert-file", "tls-private-key-file")]
    if program == .etcd {
      pairs = [("cert-file", "key-file"), ("peer-cert-file", "peer-key-file")]
    }
    pairs += pairs.map { ($1, $0) }
    func lacks(_ name: String) -> Bool { !self[name].isUnknown && (self[name].value ?? "").isEmpty }
    var needs = pairs.filter { one, _ in
      // etcd opens the files only for a listener with TLS, and the kubelet has its own checks.
      let listeners = self[one.hasPrefix("peer") ? "listen-peer-urls" : "listen-client-urls"]
      let isUsed =
        program == .etcd ? listeners.value?.holds("https") == true : self["secure-port"].int != 0
      return program != .kubelet && isSet(one) && self[one].value != "" && isUsed
    }.map { (reason: "--\($0)", needed: $1, place: self[$0]) }
    // plugin/pkg/admission/eventratelimit and imagepolicy: these plugins have no defaults.
    if program == .kubeAPIServer, !isSet("openshift-config"),
      let plugin = self["enable-admission-plugins"].list.first(where: {
        $0 == "EventRateLimit" || $0 == "ImagePolicyWebhook"
      })
    {
      needs.append(
        (
          "the admission plugin \(plugin)", "admission-control-config-file",
          self["enable-admission-plugins"]
        ))
    }
    return needs.filter { lacks($0.needed) }.map {
      problem("\($0.reason) requires --\($0.needed)", $0.place)
    }
  }

  /// Whether the component has a use for `--cluster-cidr`.
  var readsClusterRange: Bool {
    program == .kubeProxy
      ? ["", "ClusterCIDR", nil].contains(self["detectLocalMode"].value)
      : program == .kubeControllerManager && self["allocate-node-cidrs"].bool == true
  }

  /// A list of ranges is one of IPv4, one of IPv6, or one of each.
  private var repeatedFamilies: [CommandLine.Problem] {
    let name = program == .kubeAPIServer ? "service-cluster-ip-range" : "cluster-cidr"
    guard isSet(name), program == .kubeAPIServer || readsClusterRange
    else { return [] }
    let families = GoValue.list(self[name].value ?? "").compactMap { CIDR($0)?.isIPv4 }
    guard Set(families).count < families.count else { return [] }
    return [problem("\(name) has two ranges of the same address family", self[name])]
  }

  /// cmd/kube-controller-manager/app/core.go, setNodeCIDRMaskSizes.
  private var nodeMasks: [CommandLine.Problem] {
    let mask = self["node-cidr-mask-size"]
    guard self["allocate-node-cidrs"].bool == true, mask.isSet, mask.int ?? 0 > 0,
      version?.minor ?? 21 > 20,
      !self["controllers"].list.contains(where: { $0.hasPrefix("-node") })
    else { return [] }
    let hasOther = ["node-cidr-mask-size-ipv4", "node-cidr-mask-size-ipv6"].contains {
      isSet($0) && self[$0].int ?? 0 > 0
    }
    guard hasOther || self["cluster-cidr"].value?.holds(",") == true else { return [] }
    return [
      problem(
        "--node-cidr-mask-size cannot be used with two address families or their own mask sizes",
        mask)
    ]
  }

  private var shadowed: [CommandLine.Problem] {
    shadowedVariables.map { flag, variable in
      let name = "ETCD_" + variable.name.uppercased().replacingDashes
      return CommandLine.Problem(
        kind: .conflict,
        message: "--\(flag.name) conflicts with the environment variable \(name)",
        location: flag.location)
    }
  }

  /// Flags that the API server does not accept together.
  private var excluded: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    func exclude(_ name: String, by other: String) {
      let setting = settings.last { $0.name == name && $0.origin == .flag }
      guard let setting, let first = settings.last(where: { $0.name == other }) else { return }
      guard !first.value.isEmpty else { return }
      problems.append(
        .init(
          kind: .conflict, message: "--\(name) cannot be used together with --\(other)",
          location: setting.location))
    }
    // pkg/kubeapiserver/options/authorization.go, Validate.
    for name in settings.map(\.name).deduplicated
    where name == "authorization-mode" || name.hasPrefix("authorization-webhook-") {
      exclude(name, by: "authorization-config")
    }
    // pkg/kubeapiserver/options/authentication.go, Validate.
    for name in settings.map(\.name).deduplicated where name.hasPrefix("oidc-") {
      exclude(name, by: "authentication-config")
    }
    // cmd/kube-apiserver/app/options/completion.go: an external signer has its own keys.
    exclude("service-account-signing-key-file", by: "service-account-signing-endpoint")
    exclude("service-account-key-file", by: "service-account-signing-endpoint")
    // pkg/kubeapiserver/options/admission.go, Validate.
    exclude("enable-admission-plugins", by: "admission-control")
    exclude("disable-admission-plugins", by: "admission-control")
    return problems
  }

  /// Values that the API server does not accept together with its other flags.
  private var impossible: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    func add(_ message: String, _ option: Option) {
      problems.append(.init(kind: .conflict, message: message, location: option.location))
    }
    // staging/src/k8s.io/apiserver/pkg/server/options/admission.go, Validate.
    let (enabled, disabled) = (self["enable-admission-plugins"], self["disable-admission-plugins"])
    if enabled.isSet, disabled.isSet,
      let both = Set(enabled.list).intersection(disabled.list).sorted().first
    {
      add("admission plugin \(both) is both enabled and disabled", disabled)
    }
    // pkg/kubeapiserver/options/authorization.go, Validate.
    let modes = self["authorization-mode"]
    for (name, mode) in [
      ("authorization-policy-file", "ABAC"), ("authorization-webhook-config-file", "Webhook"),
    ] where modes.isSet && !modes.isUnknown && !modes.list.contains(mode) {
      let file = self[name]
      if file.isSet, file.value?.isEmpty == false {
        add("--\(name) requires \(mode) in --authorization-mode", file)
      }
    }
    if modes.isSet, Set(modes.list).count < modes.list.count {
      add("--authorization-mode names a mode twice", modes)
    }
    // staging/src/k8s.io/apiserver/pkg/server/options/server_run_options.go, Validate.
    let chance = self["goaway-chance"]
    if let value = chance.value.flatMap({ Double($0) }), value > 0.02 {
      add("--goaway-chance is above 0.02", chance)
    }
    let lifetime = self["service-account-max-token-expiration"]
    if let seconds = lifetime.seconds, seconds > 0, seconds < 3600 {
      add("--service-account-max-token-expiration is below one hour", lifetime)
    }
    // staging/src/k8s.io/apiserver/pkg/server/options/etcd.go, Validate.
    let reload = self["encryption-provider-config-automatic-reload"]
    let keys = self["encryption-provider-config"]
    if reload.bool == true, !keys.isUnknown, (keys.value ?? "").isEmpty {
      add(
        "--encryption-provider-config-automatic-reload requires --encryption-provider-config",
        reload)
    }
    return problems
  }

  /// Required flags that are not set; without them the API server exits.
  private var missing: [CommandLine.Problem] {
    var wanted = ["etcd-servers"]
    // Required since bound service account tokens are on by default: pkg/kubeapiserver/options/
    // authentication.go and cmd/kube-apiserver/app/options/validation.go, 1.20.
    if let version, version.release >= Version(major: 1, minor: 20) {
      wanted.append("service-account-issuer")
      if (self["service-account-signing-endpoint"].value ?? "").isEmpty {
        wanted.append("service-account-signing-key-file")
      }
    }
    let always = wanted
    if settings.contains(where: { $0.name.hasPrefix("oidc-") && !$0.value.isEmpty }),
      version?.minor ?? 0 >= 29
    {
      wanted += ["oidc-issuer-url", "oidc-client-id"]
    }
    let modes = self["authorization-mode"].list
    if modes.contains("Webhook") { wanted.append("authorization-webhook-config-file") }
    if modes.contains("ABAC") { wanted.append("authorization-policy-file") }
    return wanted.filter { (self[$0].value ?? "").isEmpty }.map { name in
      .init(
        kind: always.contains(name) ? .missingFlag : .missingCompanion,
        message: "--\(name) is required but not set", location: location)
    }
  }
}

extension Options {
  func outside(_ range: ClosedRange<Int>, _ name: String) -> CommandLine.Problem? {
    let option = self[name]
    guard option.isSet, let value = option.int, !range.contains(value) else { return nil }
    let limit =
      range.upperBound == Int.max
      ? "less than \(range.lowerBound)" : "not from \(range.lowerBound) to \(range.upperBound)"
    return problem("\(name) is \(value), \(limit)", option)
  }

  /// An empty value stands for the default.
  func notOne(of allowed: [String], _ name: String) -> CommandLine.Problem? {
    let option = self[name]
    guard option.isSet, !option.isUnknown, let value = option.value, !value.isEmpty,
      !allowed.contains(value), !hasCapitalPlaceholder(value)
    else {
      return nil
    }
    return problem("\(name) is \(value), which is not supported", option)
  }

  /// For an option in use that the component refuses while a feature gate is off.
  func requires(gate name: String, _ subject: String, _ option: Option) -> [CommandLine.Problem] {
    let gates = self["feature-gates"]
    guard let version, let stage = FeatureGates.gate(name, of: program)?.stage(in: version),
      !gates.isUnknown, gates.values.allSatisfy({ Self.isFinal($0.value) })
    else { return [] }
    let isOn = gate(name) ?? stage.isOn
    return isOn ? [] : [problem("\(subject) requires the feature gate \(name)", option)]
  }

  func problem(_ message: String, _ option: Option) -> CommandLine.Problem {
    .init(kind: .conflict, message: message, location: option.location)
  }
}

extension String {
  fileprivate var replacingDashes: String {
    String(decoding: utf8.map { $0 == 0x2D ? 0x5F : $0 }, as: UTF8.self)
  }
}

extension [String] {
  var deduplicated: [String] {
    var seen: Set<String> = []
    return filter { seen.insert($0).inserted }
  }
}
