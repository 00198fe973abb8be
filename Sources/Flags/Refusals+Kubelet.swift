import Text

/// What the kubelet does not start with (pkg/kubelet/apis/config/validation/validation.go,
/// ValidateKubeletConfiguration, where no other function is named).
extension Options {
  var refusedByKubelet: [CommandLine.Problem] {
    let ranges = Self.kubeletRanges.compactMap { names, range in outside(range, names) }
    let choices = kubeletChoices.compactMap { name, allowed in notOne(of: allowed, name) }
    return ranges + choices + evictions + collection + enforcement + shutdown
      + [swap, pulls, sysctls].compactMap { $0 } + reservations + companions + labels
  }

  /// `names` are the field and, where there is one, the flag.
  private static let kubeletRanges: [(name: String, range: ClosedRange<Int>)] = [
    ("eventBurst", 0...Int.max), ("eventRecordQPS", 0...Int.max), ("kubeAPIBurst", 0...Int.max),
    ("kubeAPIQPS", 0...Int.max), ("maxOpenFiles", 0...Int.max), ("maxPods", 0...Int.max),
    ("podsPerCore", 0...Int.max), ("registryBurst", 0...Int.max), ("registryPullQPS", 0...Int.max),
    ("nodeStatusMaxImages", -1...Int.max), ("healthzPort", 0...65535), ("port", 0...65535),
    ("readOnlyPort", 0...65535), ("oomScoreAdj", -1000...1000),
    ("imageGCHighThresholdPercent", 0...100), ("imageGCLowThresholdPercent", 0...100),
    ("containerLogMaxFiles", 2...Int.max),
  ]

  private var kubeletChoices: [(name: String, allowed: [String])] {
    [
      ("topologyManagerPolicy", ["none", "best-effort", "restricted", "single-numa-node"]),
      ("topologyManagerScope", ["container", "pod"]),
      ("hairpinMode", ["promiscuous-bridge", "hairpin-veth", "none"]),
      // pkg/kubelet/cm/cpumanager/cpu_manager.go and memorymanager/memory_manager.go.
      ("cpuManagerPolicy", ["none", "static"]),
      ("memoryManagerPolicy", ["None", "Static", "BestEffort"]),
    ]
  }

  /// The signals of pkg/kubelet/eviction/helpers.go, `signalToResource`.
  private static let signals: Set<String> = [
    "memory.available", "nodefs.available", "nodefs.inodesFree", "imagefs.available",
    "imagefs.inodesFree", "containerfs.available", "containerfs.inodesFree", "pid.available",
    "allocatableMemory.available",
  ]

  /// pkg/kubelet/eviction/helpers.go, ParseThresholdConfig.
  private var evictions: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    for name in [
      "evictionHard", "evictionSoft", "evictionSoftGracePeriod", "evictionMinimumReclaim",
    ] {
      let option = self[name]
      let unknown = option.isSet ? option.map.keys.filter { !Self.signals.contains($0) } : []
      if let signal = unknown.min() {
        problems.append(problem("\(name) contains the unknown signal \(signal)", option))
      }
    }
    for name in ["evictionHard", "evictionSoft"] {
      problems += wrongEntry(in: name, "a quantity above 0 or a percentage, such as 500Mi or 10%") {
        _, value in
        guard value.hasSuffix("%") else {
          return "0123456789.+".contains(value.first ?? " ") && value.pieces(" ").count == 1
            && Double(value.prefix(while: { !$0.isLetter })) != 0
        }
        // In a unit of systemd it is `10%%`.
        return Double(value.filter { $0 != "%" }).map((0...100).contains) ?? false
      }
    }
    problems += wrongEntry(in: "evictionMinimumReclaim", "a quantity, or a percentage above 0") {
      _, value in value != "0%"
    }
    // These two flags have `<` where the others have `=`.
    for use in settings
    where use.origin == .flag && ["eviction-hard", "eviction-soft"].contains(use.name)
      && use.value.holds("=") && Self.isFinal(use.value)
    {
      problems.append(
        problem("--\(use.name) needs pairs such as memory.available<500Mi", self[use.name]))
    }
    problems += wrongEntry(in: "evictionSoftGracePeriod", "a duration, such as 90s") { _, value in
      GoValue.seconds(value) ?? -1 >= 0
    }
    let (soft, periods) = (self["evictionSoft"], self["evictionSoftGracePeriod"])
    guard soft.isSet, !soft.isUnknown, !periods.isUnknown else { return problems }
    let known = periods.map
    // 0% and 100% turn a threshold off (parseThresholdStatement).
    let active = soft.map.filter { !["0%", "100%"].contains($0.value) }
    if let signal = active.keys.filter({ known[$0] == nil }).min() {
      problems.append(
        problem("evictionSoft has no grace period for \(signal) in evictionSoftGracePeriod", soft))
    }
    return problems
  }

  /// cmd/kubelet/app/server.go, parseResourceList.
  private var reservations: [CommandLine.Problem] {
    // KEP-6252 plans to allow huge pages in 1.38.
    let allowsPages = version?.minor ?? 38 >= 38
    return ["kubeReserved", "systemReserved"].flatMap { name in
      wrongEntry(in: name, "a quantity of cpu, memory, ephemeral-storage or pid") { key, value in
        (["cpu", "memory", "ephemeral-storage", "pid"].contains(key)
          || allowsPages && key.hasPrefix("hugepages-"))
          && !value.hasSuffix("%") && !value.hasPrefix("-")
      }
    }
  }

  /// cmd/kubelet/app/options/options.go, ValidateKubeletFlags. Other signs may mark a placeholder.
  private var labels: [CommandLine.Problem] {
    guard version?.minor ?? 0 >= 25,
      self["node-labels"].values.allSatisfy({ Self.isFinal($0.value) })
    else { return [] }
    return wrongEntry(in: "node-labels", "values of letters, digits, '-', '_' and '.'") {
      _, value in
      !value.utf8.contains(where: " /:;=".utf8.contains)
    }
  }

  /// The first entry of a map that does not have the form. An installer may translate what it is given.
  private func wrongEntry(in name: String, _ words: String, isRight: (String, String) -> Bool)
    -> [CommandLine.Problem]
  {
    let option = self[name]
    guard option.isSet, option.origin != .installer else { return [] }
    let wrong = option.map.filter {
      Self.isFinal($0.key) && Self.isFinal($0.value) && !hasCapitalPlaceholder($0.value)
        && !$0.value.isEmpty
        && !isRight($0.key, $0.value)
    }
    return wrong.min { $0.key < $1.key }.map {
      [problem("\(name) has \($0.key): \($0.value), but needs \(words)", option)]
    } ?? []
  }

  /// pkg/kubelet/sysctl/allowlist.go, NewAllowlist.
  private var sysctls: CommandLine.Problem? {
    let option = self["allowedUnsafeSysctls"]
    guard option.isSet,
      let name = option.list.first(where: {
        $0.hasPrefix("vm.") || $0.hasPrefix("fs.inotify") || $0 == "fs.file-max"
      })
    else { return nil }
    return problem("allowedUnsafeSysctls has \(name), which applies to the whole node", option)
  }

  /// Fields that need or exclude another one.
  private var companions: [CommandLine.Problem] {
    func has(_ name: String) -> Bool {
      isSet(name) && self[name].value != ""
    }
    var problems: [CommandLine.Problem] = []
    for cgroup in ["systemReservedCgroup", "kubeReservedCgroup"]
    where has("reservedSystemCPUs") && has(cgroup) {
      problems.append(
        problem("reservedSystemCPUs cannot be used together with \(cgroup)", self[cgroup]))
    }
    let (least, most) = (self["imageMinimumGCAge"], self["imageMaximumGCAge"])
    if most.isSet, version?.minor ?? 30 >= 30, let top = most.seconds, top > 0,
      let bottom = least.seconds, top <= bottom
    {
      problems.append(problem("imageMaximumGCAge is not above imageMinimumGCAge", most))
    }
    if self["serverTLSBootstrap"].bool == true,
      gate("RotateKubeletServerCertificate") == false
    {
      problems.append(
        problem(
          "serverTLSBootstrap requires the feature gate RotateKubeletServerCertificate",
          self["serverTLSBootstrap"]))
    }
    let families = GoValue.list(self["node-ip"].value ?? "").compactMap { IPAddress($0)?.isIPv4 }
    if Set(families).count < families.count {
      problems.append(problem("node-ip has two addresses of the same family", self["node-ip"]))
    }
    let runtime = self["containerRuntimeEndpoint"]
    if runtime.isSet, runtime.value?.hasPrefix("http") == true {
      problems.append(
        problem(
          "containerRuntimeEndpoint needs a socket, such as unix:///run/containerd/containerd.sock",
          runtime))
    }
    let factor = self["memoryThrottlingFactor"]
    if factor.isSet, let value = factor.value.flatMap({ Double($0) }), value <= 0 || value > 1 {
      problems.append(problem("memoryThrottlingFactor is not above 0 and at most 1", factor))
    }
    return problems
  }

  /// What only a whole command line with its file shows: a policy without the reservation that it needs.
  var missingForKubelet: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    // pkg/kubelet/cm/cpumanager/cpu_manager.go, NewManager.
    let reserved = [self["kubeReserved"], self["systemReserved"]]
    if self["cpuManagerPolicy"].value == "static", !isSet("reservedSystemCPUs"),
      reserved.allSatisfy({
        !$0.isUnknown && $0.map["cpu"] == nil && $0.values.allSatisfy { Self.isFinal($0.value) }
      })
    {
      problems.append(
        problem(
          "cpuManagerPolicy static requires reserved CPU, such as cpu in kubeReserved",
          self["cpuManagerPolicy"]))
    }
    let policy = self["cpuManagerPolicy"]
    if !policy.isUnknown, policy.value ?? "none" == "none", isSet("cpuManagerPolicyOptions"),
      !self["cpuManagerPolicyOptions"].map.isEmpty, version?.minor ?? 23 >= 23
    {
      problems.append(
        problem(
          "cpuManagerPolicyOptions requires cpuManagerPolicy: static",
          self["cpuManagerPolicyOptions"]))
    }
    if isSet("systemCgroups"), self["systemCgroups"].value != "", !isSet("cgroupRoot") {
      problems.append(problem("systemCgroups requires cgroupRoot", self["systemCgroups"]))
    }
    let (classes, enforced) = (self["cgroupsPerQOS"], self["enforceNodeAllocatable"])
    if classes.bool == false, !enforced.isSet, !enforced.isUnknown {
      problems.append(problem("cgroupsPerQOS: false requires enforceNodeAllocatable: []", classes))
    }
    return problems + gatedFields
  }

  private var gatedFields: [CommandLine.Problem] {
    var problems: [CommandLine.Problem] = []
    let query = self["enableSystemLogQuery"]
    // The kubelet of OpenShift has it without the gate (machine-config-operator, `kubelet.yaml`).
    if query.bool == true, self["node-labels"].value?.holds("openshift") != true {
      problems += requires(gate: "NodeLogQuery", "enableSystemLogQuery", query)
    }
    let backOff = self["crashLoopBackOff.maxContainerRestartPeriod"]
    if backOff.isSet {
      problems += requires(gate: "KubeletCrashLoopBackOffMax", "crashLoopBackOff", backOff)
    }
    // The default, 100ms, needs no gate.
    let period = self["cpuCFSQuotaPeriod"]
    if version?.minor ?? 0 >= 29, let seconds = period.seconds, abs(seconds - 0.1) > 1e-9 {
      problems += requires(gate: "CustomCPUCFSQuotaPeriod", "cpuCFSQuotaPeriod", period)
    }
    return problems
  }

  private var collection: [CommandLine.Problem] {
    let (high, low) = (self["imageGCHighThresholdPercent"], self["imageGCLowThresholdPercent"])
    guard high.isSet || low.isSet, let top = high.int, let bottom = low.int, top <= bottom,
      (0...100).contains(top), (0...100).contains(bottom)
    else { return [] }
    return [
      problem(
        "imageGCHighThresholdPercent (\(top)) is not above imageGCLowThresholdPercent (\(bottom))",
        high.isSet ? high : low)
    ]
  }

  private var enforcement: [CommandLine.Problem] {
    let option = self["enforceNodeAllocatable"]
    guard option.isSet, !option.isUnknown else { return [] }
    let kinds = option.list
    let known = [
      "pods", "system-reserved", "system-reserved-compressible", "kube-reserved",
      "kube-reserved-compressible", "none", "",
    ]
    if let other = kinds.first(where: { !known.contains($0) }) {
      return [problem("enforceNodeAllocatable contains the unknown value \(other)", option)]
    }
    if kinds.contains("none") {
      return kinds.count > 1
        ? [problem("enforceNodeAllocatable contains other values besides none", option)] : []
    }
    if self["cgroupsPerQOS"].bool == false, kinds != [""], !kinds.isEmpty {
      return [problem("enforceNodeAllocatable requires cgroupsPerQOS: true", option)]
    }
    return []
  }

  private var shutdown: [CommandLine.Problem] {
    let (all, critical) = (self["shutdownGracePeriod"], self["shutdownGracePeriodCriticalPods"])
    if gate("GracefulNodeShutdown") == false, let seconds = all.seconds, seconds > 0 {
      return [problem("shutdownGracePeriod requires the feature gate GracefulNodeShutdown", all)]
    }
    guard critical.isSet, !all.isUnknown, let part = critical.seconds,
      part > (all.seconds ?? 0)
    else { return [] }
    return [
      problem("shutdownGracePeriodCriticalPods is longer than shutdownGracePeriod", critical)
    ]
  }

  /// `UnlimitedSwap` was removed in 1.30 (CHANGELOG-1.30.md).
  private var swap: CommandLine.Problem? {
    let option = self["memorySwap.swapBehavior"]
    guard option.isSet, !option.isUnknown, let value = option.value else { return nil }
    var allowed = ["", "LimitedSwap", "NoSwap"]
    if version.map({ $0.release < Version(major: 1, minor: 30) }) ?? true {
      allowed.append("UnlimitedSwap")
    }
    return allowed.contains(value)
      ? nil : problem("memorySwap.swapBehavior is \(value), not LimitedSwap or NoSwap", option)
  }

  private var pulls: CommandLine.Problem? {
    let (most, serial) = (self["maxParallelImagePulls"], self["serializeImagePulls"])
    guard most.isSet, serial.isSet, serial.bool == true, let count = most.int, count > 1 else {
      return nil
    }
    return problem("maxParallelImagePulls is \(count), but serializeImagePulls is true", most)
  }
}
