import Text

/// Numbers and combinations with which Kubernetes 1.34 and etcd 3.4 exit, beyond those of single
/// values.
extension Options {
  var refusedByAPIServer: [CommandLine.Problem] {
    var counts = ["max-requests-inflight", "max-mutating-requests-inflight", "min-request-timeout"]
    if self["audit-log-path"].value?.isEmpty == false {
      counts += ["audit-log-maxage", "audit-log-maxbackup", "audit-log-maxsize"]
    }
    var problems =
      counts.map { outside(0...Int.max, $0) } + [outside(1...Int.max, "apiserver-count")]
    let (reads, fairness) = (self["max-requests-inflight"], self["enable-priority-and-fairness"])
    let gates = self["feature-gates"]
    if reads.int == 0, self["max-mutating-requests-inflight"].int == 0, version?.minor ?? 20 >= 20,
      !fairness.isUnknown, fairness.bool != false, gate("APIPriorityAndFairness") != false,
      // The gate is locked since 1.29.
      version?.minor ?? 29 >= 29
        || Self.isFinal(gates.value ?? "") && !(gates.isSet && gates.isUnknown)
    {
      problems.append(
        problem("max-requests-inflight and max-mutating-requests-inflight are both 0", reads))
    }
    let timeout = self["request-timeout"]
    if timeout.value?.hasPrefix("-") == true, timeout.seconds ?? 0 < 0 {
      problems.append(problem("request-timeout is negative", timeout))
    }
    let range = self["service-cluster-ip-range"]
    if range.isSet, let first = range.list.first.flatMap({ CIDR($0) }), first.freeBits < 3 {
      problems.append(problem("service-cluster-ip-range has fewer than 8 addresses", range))
    }
    // The gate MultiCIDRServiceAllocator, which lifts the limit, is off before 1.33.
    if range.isSet, version?.minor ?? 33 < 33,
      self["feature-gates"].map["MultiCIDRServiceAllocator"] == nil,
      range.list.contains(where: { CIDR($0)?.freeBits ?? 0 > 20 })
    {
      problems.append(
        problem("service-cluster-ip-range is larger than /12, or /108 for IPv6", range))
    }
    for name in ["authorization-mode", "enable-admission-plugins", "tls-cipher-suites"] {
      let option = self[name]
      if option.origin == .flag, option.list.contains("") {
        problems.append(problem("\(name) has an empty item", option))
      }
    }
    let origins = self["cors-allowed-origins"]
    if origins.isSet, origins.list.contains(where: { $0.hasPrefix("*") }) {
      problems.append(
        problem("cors-allowed-origins needs regular expressions, and none begins with *", origins))
    }
    return (problems + [deletedAPI, otherFamily, repeatedIssuer]).compactMap(\.self)
  }

  /// cmd/kube-apiserver/app/options/validation.go, validatePublicIPServiceClusterIPRangeIPFamilies.
  private var otherFamily: CommandLine.Problem? {
    let (address, range) = (self["advertise-address"], self["service-cluster-ip-range"])
    // An installer may choose its default range by the addresses of the host.
    guard version?.minor ?? 0 >= 29, range.isSet, range.location != location,
      !isSet("endpoint-reconciler-type") || self["endpoint-reconciler-type"].value == "lease",
      let own = IPAddress(address.value ?? "")?.unmapped, own.bytes.contains(where: { $0 != 0 }),
      let first = CIDR(GoValue.list(range.value ?? "").first ?? ""), first.isIPv4 != own.isIPv4
    else { return nil }
    return problem(
      "advertise-address and the first range of service-cluster-ip-range are of different address families",
      address)
  }

  /// pkg/kubeapiserver/options/authentication.go, Validate. Before 1.22, only the last use counts.
  private var repeatedIssuer: CommandLine.Problem? {
    let option = self["service-account-issuer"]
    // An installer may merge its default, or the values of several files.
    let uses = option.values.filter {
      $0.location != location && $0.location.file === option.location.file && Self.isFinal($0.value)
    }
    guard version?.minor ?? 0 >= 22, Set(uses.map(\.value)).count < uses.count else { return nil }
    return problem("--service-account-issuer names an issuer twice", option)
  }

  /// Most removed versions stay known to the API server, but the code of these is gone.
  private var deletedAPI: CommandLine.Problem? {
    let option = self["runtime-config"]
    guard option.isSet, let minor = version?.minor else { return nil }
    let deleted = [
      ("batch/v2alpha1", 21), ("settings.k8s.io/v1alpha1", 20),
      ("auditregistration.k8s.io/v1alpha1", 19),
    ]
    let names = option.list.map { $0.prefix { $0 != "=" } }
    return deleted.first { name, since in minor >= since && names.contains(name[...]) }.map {
      problem("runtime-config names \($0.0), which was removed in Kubernetes 1.\($0.1)", option)
    }
  }

  /// cmd/kube-controller-manager/options/csrsigningcontroller.go, and `app/certificates.go`.
  private var mixedSigners: CommandLine.Problem? {
    func has(_ name: String) -> Bool { isSet(name) && self[name].value?.isEmpty == false }
    let signers = ["kubelet-client", "kubelet-serving", "kube-apiserver-client", "legacy-unknown"]
    guard has("cluster-signing-cert-file"), self["controllers"].value?.holds("sign") != true,
      let own = signers.map({ "cluster-signing-\($0)-cert-file" }).first(where: has)
    else { return nil }
    return problem("--\(own) cannot be used together with --cluster-signing-cert-file", self[own])
  }

  func refusedByControllerManager(isComplete: Bool) -> [CommandLine.Problem] {
    var problems = [
      outside(1...1000, "max-endpoints-per-slice"),
      outside(1...Int.max, "concurrent-horizontal-pod-autoscaler-syncs"),
      mixedSigners,
    ].compactMap(\.self)
    guard self["allocate-node-cidrs"].bool == true, version?.minor ?? 21 > 20,
      self["cidr-allocator-type"].value ?? "RangeAllocator" == "RangeAllocator",
      !isSet("controllers") || self["controllers"].list.contains("*"),
      !self["controllers"].list.contains(where: { $0.hasPrefix("-node") })
    else { return problems }
    let range = self["cluster-cidr"]
    if isComplete, !range.isSet, !range.isUnknown, (self["cloud-provider"].value ?? "").isEmpty {
      problems.append(
        problem("--allocate-node-cidrs requires --cluster-cidr", self["allocate-node-cidrs"]))
    }
    if let only = range.value.flatMap({ CIDR($0) }) {
      let other = self["node-cidr-mask-size-" + (only.isIPv4 ? "ipv6" : "ipv4")]
      if other.origin == .flag, other.isSet, other.int ?? 0 > 0 {
        problems.append(
          problem("--\(other.name) is for an address family that --cluster-cidr lacks", other))
      }
    }
    return problems
  }

  /// Options for a private key that name the file of a certificate or of a public key.
  var publicFilesAsKeys: [CommandLine.Problem] {
    let names =
      program == .etcd
      ? ["key-file", "peer-key-file"]
      : [
        "tls-private-key-file", "service-account-signing-key-file",
        "service-account-private-key-file", "kubelet-client-key", "etcd-keyfile",
      ]
    // Any file may hold both halves, but not those that kubeadm writes.
    return names.filter { isSet($0) }.map { self[$0] }.filter { option in
      guard let path = option.value, path.hasPrefix("/etc/kubernetes/pki/") else { return false }
      return [
        "sa.pub", "apiserver.crt", "server.crt", "peer.crt", "apiserver-kubelet-client.crt",
        "apiserver-etcd-client.crt",
      ].contains(path.lastPiece("/"))
    }.map {
      problem("\($0.name) needs a private key, but names \($0.value?.lastPiece("/") ?? "")", $0)
    }
  }

  var refusedByEtcd: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    func has(_ name: String) -> Bool {
      isSet(name) && self[name].value?.isEmpty == false && Self.isFinal(self[name].value ?? "")
    }
    if has("initial-cluster"), let other = ["discovery", "discovery-srv"].first(where: has) {
      problems.append(
        problem("--\(other) cannot be used together with --initial-cluster", self[other]))
    }
    for name in ["listen-client-urls", "listen-peer-urls", "listen-metrics-urls"] where has(name) {
      let urls = self[name].list.filter { $0.hasPrefix("http") && !$0.hasSuffix(":0") }
      // etcd serves both schemes on one address, but opens each address by itself.
      let wide = urls.filter { $0.holds("//0.0.0.0:") }.map { $0.lastPiece(":") }
      guard !isSet("socket-reuse-port"),
        let url = urls.first(where: {
          !$0.holds("//0.0.0.0:") && !$0.holds("[") && wide.contains($0.lastPiece(":"))
        })
      else { continue }
      problems.append(problem("\(name) has \(url), whose port 0.0.0.0 already takes", self[name]))
    }
    return problems
  }

  /// The limits of etcd's election timeout (server/embed/config.go, Validate).
  public func refusedTiming(trustingDefaults: Bool) -> [CommandLine.Problem] {
    let (heartbeat, election) = (self["heartbeat-interval"], self["election-timeout"])
    guard let timeout = election.int else { return [] }
    let start = "the election timeout of \(timeout) ms is"
    if timeout > 50_000 { return [problem("\(start) above the maximum of 50000 ms", election)] }
    guard trustingDefaults || heartbeat.isSet && election.isSet, let beat = heartbeat.int,
      timeout / 5 < beat
    else { return [] }
    return [
      problem(
        "\(start) less than 5 heartbeats of \(beat) ms", election.isSet ? election : heartbeat)
    ]
  }

  /// What only a whole command line of etcd shows, since variables can set the same.
  var missingForEtcd: [CommandLine.Problem] {
    func lacks(_ name: String) -> Bool { !isSet(name) && !self[name].isUnknown }
    return [("client", ""), ("peer", "peer-")].compactMap { side, prefix -> CommandLine.Problem? in
      let urls = self["listen-\(side)-urls"]
      guard urls.origin == .flag, lacks("proxy"), urls.value?.isEmpty == false else { return nil }
      if side == "client", lacks("advertise-client-urls") {
        return problem("--listen-client-urls requires --advertise-client-urls", urls)
      }
      guard urls.value?.holds("https://") == true,
        ["cert-file", "key-file", "auto-tls"].allSatisfy({ lacks(prefix + $0) })
      else { return nil }
      return problem(
        "a \(side) URL with https requires --\(prefix)cert-file and --\(prefix)key-file", urls)
    }
  }
}
