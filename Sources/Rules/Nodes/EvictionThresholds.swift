import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let evictionThresholds = Rule(
    "nodes/eviction-thresholds",
    title: "Kubelets have eviction thresholds for memory and disk",
    problem: "Kubelet lacks an eviction threshold",
    severity: .high, urgency: .fragile,
    why: """
      Without eviction thresholds, the kernel kills processes when memory runs out, and a full \
      disk stops the kubelet. Setting any threshold in evictionHard discards the defaults for all \
      the others.
      """,
    fix: Fix(
      """
      Set all of memory.available, nodefs.available, nodefs.inodesFree and imagefs.available in \
      evictionHard, or set mergeDefaultEvictionSettings: true (Kubernetes 1.33 and later).
      """,
      .set("eviction-hard")),
    aliases: [
      "kubelet_eviction_thresholds_set_hard_memory_available",
      "kubelet_eviction_thresholds_set_hard_nodefs_available",
      "kubelet_eviction_thresholds_set_hard_*",
    ],
    needs: [.kubelet],
    traits: [.reads(["eviction-hard"])],
    examples: """
      # passes
      -- KubeletConfiguration --
      evictionHard:
        memory.available: 200Mi
        nodefs.available: 10%
        nodefs.inodesFree: 5%
        imagefs.available: 15%
      # fails
      -- KubeletConfiguration --
      evictionHard:
        imagefs.available: ↓5%
      # fails, mitigated
      -- KubeletConfiguration --
      evictionHard: {memory.available: ↓200Mi}
      evictionSoft: {nodefs.available: 15%}
      evictionSoftGracePeriod: {nodefs.available: 1m}
      # fails, mitigated: the default of k3s
      -- hosts/w-1/etc/rancher/k3s/config.yaml --
      ↓server: https://api.example:6443
      """,
    further: """
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      # fails: without a configuration file, there are no defaults
      w-1$ ↓kubelet --kubeconfig=/etc/kubernetes/kubelet.conf
      -- Node w-1 --
      status.nodeInfo.kubeletVersion: v1.34.1
      # passes
      w-1$ kubelet --kubeconfig=/etc/kubernetes/kubelet.conf
      -- Node w-1 --
      status.nodeInfo.kubeletVersion: v1.25.3
      # fails: an empty map replaces the defaults, too
      -- KubeletConfiguration --
      maxPods: 110
      evictionHard: ↓{}
      # passes
      -- KubeletConfiguration --
      # passes
      -- KubeletConfiguration --
      evictionHard: {imagefs.available: 20%}
      mergeDefaultEvictionSettings: true
      # fails
      -- KubeletConfiguration --
      evictionHard:
        nodefs.available: 10%
        memory.available: ↓0%
      # fails
      w-1$ kubelet ↓--eviction-hard=nodefs.available<10%,memory.available<0%
      # fails
      -- KubeletConfiguration --
      evictionHard: {nodefs.available: 10%, memory.available: ↓200m}
      # fails: the defaults are not merged into a flag
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml ↓--eviction-hard=imagefs.available<5%
      -- hosts/w-1/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      mergeDefaultEvictionSettings: true
      # fails: 100% turns the threshold off, and no default replaces it
      -- KubeletConfiguration --
      evictionHard: {memory.available: ↓100%}
      mergeDefaultEvictionSettings: true
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("eviction-hard", of: kubelet) { option in
      let empty = option.isSet ? nil : emptyThresholds(of: kubelet, cluster)
      guard option.isSet || empty != nil else { return defaultThresholds(of: kubelet, cluster) }
      // The defaults are merged into the file, and then the flag replaces the result.
      let keepsDefaults =
        kubelet["mergeDefaultEvictionSettings"].bool == true && option.origin != .flag
      let set: [String: String] = option.isSet ? option.map : [:]
      let missing = ["memory.available", "nodefs.available"].filter { signal in
        guard let threshold = set[signal] else { return !keepsDefaults }
        return isZero(threshold)
      }
      guard let first = missing.first else {
        return .passing(
          unlessUnknown: (set["memory.available"] ?? "") + (set["nodefs.available"] ?? ""))
      }
      let soft = kubelet["eviction-soft"].map
      let isSoft = missing.allSatisfy { soft[$0].map(isZero) == false }
      let names = missing.joined(separator: " and ")
      let whose =
        option.origin == .installer
        ? (cluster.installer.map { " from \($0.displayName)" } ?? "") : ""
      let reason =
        set[first].map { "\(first) is \($0)" } ?? "evictionHard\(whose) replaces all defaults"
      // The new value has to repeat all defaults, too.
      let whole = set.merging(defaults.filter { set[$0.key].map(isZero) ?? true }) { $1 }
      let thresholds = whole.sorted { $0.key < $1.key }
      let isArgument =
        option.origin == .flag
        || option.origin == .installer && [.k3s, .rke2, .minikube].contains(cluster.installer)
      let fix =
        isArgument
        ? "Set the kubelet's eviction-hard argument to "
          + thresholds.map { "\($0.key)<\($0.value)" }.joined(separator: ",") + "."
        : "Set evictionHard to {"
          + thresholds.map { "\($0.key): \($0.value)" }.joined(separator: ", ") + "}."
      // They set thresholds only for disks (k3s, pkg/daemons/agent/agent.go).
      let isAsShipped: Bool =
        (cluster.installer == .k3s || cluster.installer == .rke2)
        && missing == ["memory.available"] && set[first] == nil
      let entry = option.values.first { $0.value.hasPrefix(first) } ?? option.values.first
      return .fails(
        "has no \(isSoft ? "hard " : "")eviction threshold for \(names): \(reason)",
        at: entry?.location ?? empty,
        fix: Fix(fix, .set("eviction-hard")).adding(
          missing.contains("nodefs.available") || !keepsDefaults && set["imagefs.available"] == nil
            ? "Check the free disk space first: a node below these values evicts pods immediately."
            : nil)
      ).mitigated(by: isSoft ? "evictionSoft evicts pods after a grace period" : nil)
        .mitigated(by: isAsShipped ? "this distribution has none by default" : nil)
        .listing(missing)
    }
  }

  /// Only loading a configuration file fills in the defaults (kubernetes pull 110263): `kubelet --help`
  /// names them in 1.25, and no longer in 1.30.
  private static func defaultThresholds(of kubelet: Component, _ cluster: Cluster) -> Verdict {
    let minor = kubelet.version?.minor ?? cluster.version?.minor
    guard kubelet.source != .installer, kubelet.showsCommandLine, !kubelet.options.hasConfigFile,
      !kubelet["config-dir"].isSet, minor ?? 26 > 25
    else { return .passes }
    guard minor ?? 0 >= 30, !kubelet["eviction-soft"].isSet else {
      return .notAssessed(missing: .other("the thresholds in the kubelet's /configz"))
    }
    return .fails(
      "has no eviction thresholds, because the defaults apply only with --config",
      fix: Fix(
        """
        Check the free disk space first: a node below these values evicts pods immediately. Then set \
        --eviction-hard='memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%'.
        """, .set("eviction-hard")))
  }

  /// The place of `evictionHard: {}`, which gets no defaults (cmd/kubelet/app/server.go,
  /// `loadConfigFile`). An installer that writes the file anew leaves an empty map out.
  private static func emptyThresholds(of kubelet: Component, _ cluster: Cluster) -> Location? {
    guard kubelet.source != .installer,
      let field = kubelet.options.settings.first(where: { $0.origin == .configFile })
    else { return nil }
    let document = cluster.configurations("KubeletConfiguration").first {
      $0.file === field.location.file
    }
    guard let map = document?.node["evictionHard"], map.isMapping, map.entries.isEmpty else {
      return nil
    }
    return map.location
  }

  /// The kubelet's defaults (pkg/kubelet/eviction/defaults_linux.go).
  private static let defaults = [
    "memory.available": "100Mi", "nodefs.available": "10%", "nodefs.inodesFree": "5%",
    "imagefs.available": "15%",
  ]

  /// `0%`, `100%` and `0` turn a threshold off (kubelet eviction helpers.go, `parseThresholdStatement`).
  private static func isZero(_ threshold: String) -> Bool {
    if threshold == "100%" { return true }
    let number = threshold.utf8.last == UInt8(ascii: "%") ? String(threshold.dropLast()) : threshold
    // `200m` is a fifth of a byte.
    return Quantity(number) == .zero || number.hasSuffix("m") && number.utf8.count < 7
  }
}
