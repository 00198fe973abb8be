import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let runtimeConfiguration = Rule(
    "nodes/runtime-configuration",
    title: "containerd is configured for the kubelet",
    problem: "containerd does not match the kubelet",
    severity: .high, urgency: .broken,
    why: """
      The kubelet needs containerd's CRI plugin, which the Docker package disables. On a systemd \
      host, the kubelet and containerd must both use the systemd cgroup driver, or pods restart \
      for no apparent reason.
      """,
    fix: """
      Drain the node, remove cri from disabled_plugins, set SystemdCgroup = true for runc, and \
      restart containerd and the kubelet.
      """,
    needs: [.kubelet],
    examples: """
      w-1$ kubelet --cgroup-driver=systemd --container-runtime-endpoint=unix:///run/containerd/containerd.sock
      # passes
      -- hosts/w-1/etc/containerd/config.toml --
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      SystemdCgroup = true
      # fails
      -- hosts/w-1/etc/containerd/config.toml --
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      ↓SystemdCgroup = false
      """,
    further: """
      # passes: a collected file lacks the end of the list
      -- hosts/w-1/etc/containerd/config.toml --
      disabled_plugins = [
      [plugins."io.containerd.grpc.v1.cri"]
      # not applicable: the file is that of Docker
      -- no w-1$ kubelet --
      -- hosts/w-1/etc/rancher/k3s/config.yaml --
      server: https://api.example:6443
      -- hosts/w-1/etc/containerd/config.toml --
      disabled_plugins = ["cri"]
      # fails
      -- Node w-1 --
      status.nodeInfo: {containerRuntimeVersion: "containerd://2.1.4"}
      w-1$ kubelet ↓--container-runtime-endpoint=unix:///var/run/crio/crio.sock
      # fails: the default of containerd 1.x is cgroupfs
      -- Node w-1 --
      status.nodeInfo: {containerRuntimeVersion: "containerd://1.7.27"}
      -- hosts/w-1/etc/containerd/config.toml --
      ↓version = 2
      imports = []
      # fails
      -- hosts/w-1/etc/containerd/config.toml --
      config_path = "/etc/containerd/certs.d"
      ↓[plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]
      # fails
      -- hosts/w-1/etc/containerd/config.toml --
      ↓disabled_plugins = ["cri"]
      # passes
      -- hosts/w-1/etc/containerd/config.toml --
      disabled_plugins = [] # ["cri"]
      # fails: no version
      -- Node w-1 --
      status.nodeInfo: {containerRuntimeVersion: "containerd://1.7.27"}
      -- hosts/w-1/etc/containerd/config.toml --
      ↓[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      SystemdCgroup = true
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    if let failure = otherRuntime(of: kubelet, in: cluster) { return failure.listing(["socket"]) }
    guard let file = cluster.systemFile(at: "/etc/containerd/config.toml", on: kubelet.host),
      kubelet["container-runtime-endpoint"].value?.holds("/run/containerd/") == true,
      // k3s and RKE2 start their own containerd, whose configuration is in their data directory.
      kubelet["container-runtime-endpoint"].isSet || ![.k3s, .rke2].contains(cluster.installer)
        || kubelet.location.file.holdsUncommented("/run/containerd/containerd.sock")
    else { return .notApplicable }
    var faults = Faults()
    if let line = repeatedLine(in: file) {
      faults.add(
        Verdict.fails(
          "uses containerd, which does not start with a table or key that is defined twice",
          at: line.location, fix: "Merge the two definitions before containerd restarts."),
        as: "repeated definition")
    }
    // From containerd 2 on, kubelets take the driver from the runtime.
    let runtime = cluster.host(named: kubelet.host)?.node?.nodeInfo["containerRuntimeVersion"]?.text
    let isAsked =
      kubelet.version?.minor ?? 31 >= 31
      && (runtime?.holds("://2.") == true || file.lines.contains { $0.words == ["version", "3"] })
    let name = file.lines.first { $0.words[0] == "default_runtime_name" }?.words.last ?? "runc"
    var (isOfDefault, listsDisabled) = (false, false)
    for line in file.lines {
      let words = line.words.flatMap { $0.pieces(atAnyOf: "[],") }
      if line.words[0].hasPrefix("[") { isOfDefault = words.joined().hasSuffix(".\(name).options") }
      // The list may continue on the next lines.
      if words.first == "imports", words.count > 1 || line.words.last?.hasSuffix("]") != true {
        return faults.verdict
          ?? .notAssessed(missing: .other("a manual review of the files that containerd imports"))
      }
      // A collected file lacks the line that ends the list.
      if line.words[0].hasPrefix("[") { listsDisabled = false }
      listsDisabled = listsDisabled || words.first == "disabled_plugins"
      defer { if line.words.last?.hasSuffix("]") == true { listsDisabled = false } }
      if listsDisabled, words.contains(where: { $0.lastPiece(".") == "cri" }) {
        faults.add(
          Verdict.fails(
            "uses containerd, whose CRI plugin is disabled", at: line.location,
            fix: """
              Remove cri from disabled_plugins. If the kubelet uses the systemd cgroup driver, merge \
              your settings into the output of containerd config default, and set SystemdCgroup = \
              true for runc. Then restart containerd.
              """), as: "disabled_plugins", cause: "cri")
      }
      if isOfDefault, !isAsked, words.starts(with: ["SystemdCgroup", "false"]),
        kubelet["cgroup-driver"].value == "systemd"
      {
        faults.add(
          Verdict.fails(
            "is set to the systemd cgroup driver, but containerd uses cgroupfs", at: line.location,
            fix: useSystemd), as: "cgroup driver", cause: "config.toml")
      }
    }
    // containerd `internal/cri/config/config.go`
    let plugin: StaticString =
      file.lines.contains { $0.words[0] == "version" && Int($0.words.last ?? "") ?? 0 >= 3 }
      ? ".images.registry.mirrors." : "cri.registry.mirrors."
    if let mirror = file.lines.first(where: { $0.words.joined().holds(plugin) }),
      file.lines.contains(where: {
        $0.words[0] == "config_path" && $0.words.last?.holds("certs.d") == true
      })
    {
      faults.add(
        Verdict.fails(
          "uses containerd, whose CRI plugin does not load with both registry.mirrors and config_path",
          at: mirror.location,
          fix: "Move the mirrors to hosts.toml files under config_path before containerd restarts."),
        as: "registry.mirrors")
    }
    let namesDriver = file.lines.contains { line in
      line.words.contains { $0.holds("SystemdCgroup") }
        || line.words.starts(with: ["systemd_cgroup", "true"])
    }
    if !namesDriver, runtime?.hasPrefix("containerd://1.") == true,
      kubelet["cgroup-driver"].value == "systemd"
    {
      faults.add(
        Verdict.fails(
          "is set to the systemd cgroup driver, but containerd uses cgroupfs by default",
          at: file.lines.first?.location, fix: useSystemd), as: "cgroup driver",
        cause: "config.toml")
    }
    // Without a version, containerd 1.x reads only the section `plugins.cri`.
    if runtime?.hasPrefix("containerd://1.") == true, kubelet["cgroup-driver"].value == "systemd",
      !file.lines.contains(where: { $0.words[0] == "version" || $0.words[0].holds("plugins.cri") }),
      let section = file.lines.first(where: { $0.words.contains("io.containerd.grpc.v1.cri") })
    {
      faults.add(
        Verdict.fails(
          "is set to the systemd cgroup driver, but containerd ignores SystemdCgroup without version = 2",
          at: section.location, fix: useSystemd), as: "cgroup driver", cause: "config.toml")
    }
    return faults.verdict ?? .passes
  }

  /// TOML allows each table once, and each key once in its table.
  private static func repeatedLine(in file: SystemFile) -> SystemFile.Line? {
    var tables: Set<String> = []
    var hasDriver = false
    for line in file.lines {
      let text = line.words.joined(separator: " ")
      if text.holds("{{") || text.holds("{%") { return nil }
      // Each item of an array has tables of its own.
      if text.hasPrefix("[[") { tables = [] }
      if text.hasPrefix("[") { hasDriver = false }
      if text.hasPrefix("[plugins"), text.hasSuffix("]"), !tables.insert(text).inserted {
        return line
      }
      guard line.words[0] == "SystemdCgroup" else { continue }
      if hasDriver { return line }
      hasDriver = true
    }
    return nil
  }

  private static let useSystemd: Fix = """
    Drain the node, set SystemdCgroup = true for runc, and restart containerd and the kubelet. If \
    the file has no version or no runtime_type, start from the output of containerd config default.
    """

  /// The failure of a kubelet that is set to the socket of CRI-O or Docker on a node that runs containerd.
  private static func otherRuntime(of kubelet: Component, in cluster: Cluster) -> Verdict? {
    let socket = kubelet["container-runtime-endpoint"]
    guard socket.isSet, let path = socket.value,
      ["/crio/crio.sock", "/dockershim.sock", "/cri-dockerd.sock"].contains(where: path.hasSuffix),
      // Bottlerocket and EKS had containerd listen at the socket of the shim.
      !path.hasSuffix("/dockershim.sock") || cluster.installer == .kubeadm,
      let running = cluster.host(named: kubelet.host)?.node?.nodeInfo["containerRuntimeVersion"],
      running.text?.hasPrefix("containerd:") == true
    else { return nil }
    return .fails(
      "is set to the socket \(path), but its node runs containerd", at: socket.location,
      related: [Related("the node's runtime", at: running.location)],
      fix:
        "Unless you are changing the runtime, set the endpoint to the containerd socket before the kubelet restarts."
    )
  }
}
