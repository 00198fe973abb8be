import Text
import YAML

/// Pods that manage or monitor their node, and so need access to it.
///
/// They are DaemonSets, control-plane pods and pods that start before the pod network, recognized
/// by the names of their images, or by the folders of the kubelet in which their kind has to write.
/// Most rules of pod security do not apply to them.
public enum NodeAgent: Sendable {
  /// Configures the network of the node.
  case network
  /// Mounts volumes for the kubelet.
  case storage
  /// Reads logs, files or metrics of the node.
  case observer
  /// Monitors the kernel or uses the container runtime.
  case monitor
  /// Loads eBPF programs for a purpose that is not known.
  case kernel
  /// Makes devices or other features of the node available to pods.
  case devices
  /// Prepares the node: installs drivers, or sets parameters of the kernel.
  case setup
  /// Must run before the pod network works, or gets its credentials from the node, and so uses the
  /// network of the node.
  case bootstrap
  /// A control-plane component that runs as a static pod.
  case controlPlane

  public var mayBePrivileged: Bool { self != .observer && self != .bootstrap }
  public var mayUseRuntimeSocket: Bool { self != .observer && self != .bootstrap }

  /// `a network agent`, as messages call it.
  public var words: String {
    switch self {
    case .network: "a network agent"
    case .storage: "a storage driver"
    case .observer: "a log or metrics agent"
    case .monitor: "a monitoring agent"
    case .kernel: "an agent with eBPF programs"
    case .devices: "a hardware or node maintenance agent"
    case .setup: "a program that prepares its node"
    case .bootstrap: "a network, storage or cloud controller"
    case .controlPlane: "a part of the control plane"
    }
  }

  /// The kind of node agent that the workload is; nil if it is not one.
  public static func of(_ workload: Workload) -> NodeAgent? {
    workload.agent.value { recognise(workload) }
  }

  private static func recognise(_ workload: Workload) -> NodeAgent? {
    if workload.isControlPlanePart, !workload.template.onlyWaits { return .controlPlane }
    // Elastic's operator runs the Beats and Agents of this field on each node.
    if workload.object.group.hasSuffix(".k8s.elastic.co"), workload.spec["daemonSet"] != nil {
      return .monitor
    }
    // Longhorn runs its engines in such pods.
    let engines = ["longhorn-instance-manager", "longhorn-engine", "longhorn-share-manager"]
    if workload.template.labels["longhorn.io/component"] != nil,
      workload.template.containers.allSatisfy({
        engines.contains(where: ($0.image?.baseName ?? "").hasSuffix)
      })
    {
      return .storage
    }
    // The OSDs of Rook own disks of their node.
    if workload.template.labels["app"]?.hasPrefix("rook-ceph-osd") == true { return .storage }
    let images = workload.template.containers.compactMap(\.image)
    let last = Set(images.map(\.baseName))
    func uses(_ names: [String]) -> Bool { isAny(of: images, among: names) }
    let isDaemon = workload.isDaemon || workload.object.controller["kind"]?.text == "DaemonSet"
    // Calico's own etcd has to run before there is a network for pods.
    if isDaemon, workload.name == "calico-etcd" { return .network }
    if isDaemon {
      if let kind = daemons.first(where: {
        uses($0.names) && !($0.agent == .observer && isSidecar($0.names, of: workload))
      }) {
        return kind.agent
      }
      if let agent = byFolders(of: workload) ?? byWork(of: workload) { return agent }
      // `prometheus-exporter-disk-usage`
      if last.contains(where: { $0.holds("exporter") }) { return .observer }
    }
    // A job that saves etcd snapshots reads the certificates on its host and writes files there.
    let isSnapshot = workload.namespace == "kube-system" && workload.kind == "CronJob"
    if isSnapshot, uses(["etcd", "etcdctl", "etcdutl", "etcd-defrag"]) { return .controlPlane }
    if workload.kind == "CronJob", savesEtcd(workload) { return .controlPlane }
    // kube-bench reads files and processes of the node.
    if !workload.isLongRunning, uses(["kube-bench"]) { return .monitor }
    let isCloud = last.contains { $0.hasSuffix("cloud-controller-manager") }
    guard isCloud || uses(bootstraps) || startsBeforeNetwork(workload) else { return nil }
    return mountsForPods(workload) ? .storage : .bootstrap
  }

  /// Whether only containers with other images mount folders of the node.
  private static func isSidecar(_ names: [String], of workload: Workload) -> Bool {
    let folders = workload.template.volumes.filter { $0["hostPath"].given != nil }.map {
      $0["name"]?.text
    }
    let users = workload.template.running.filter {
      $0.volumeMounts.contains { folders.contains($0["name"]?.text) }
    }
    return !users.isEmpty && !isAny(of: users.compactMap(\.image), among: names)
  }

  private static func isAny(of images: [ImageReference], among names: [String]) -> Bool {
    images.contains { image in
      let full = image.upstream
      let hasArchitecture = full.hasSuffix("-amd64") || full.hasSuffix("-arm64")
      let used = hasArchitecture ? String(full.dropLast(6)) : full
      let last = image.baseName
      return names.contains { name in
        if used.hasSuffix(name), used == name || used.hasSuffix("/" + name) { return true }
        // Mirrors with one folder for all: `datadog-agent` of `datadog/agent`.
        return last.utf8.count == name.utf8.count && name.holds("/")
          && last == name.replacing("/", with: "-")
      }
    }
  }

  /// Whether the names or the images of a chart are those of an agent that may be privileged.
  public static func needsPrivilege(names: [String], images: [ImageReference]) -> Bool {
    let known: [String] = daemons.filter { $0.agent.mayBePrivileged }.flatMap { $0.names }
    if isAny(of: images, among: known) { return true }
    // A chart has the name of the project: `datadog` of `datadog/agent`.
    let projects: [String] = known.map { String($0.prefix { $0 != "/" }) }
    let words: [String] = (projects + wordsOfCharts).map { "-\($0)-" }
    return names.contains { name in
      let whole = "-\(name.lowercased())-"
      return words.contains { whole.contains($0) }
    }
  }

  /// What the charts of other such agents have in their names.
  private static let wordsOfCharts = [
    "cni", "csi", "device-plugin", "device-plugins", "resource-driver", "dra-driver",
    "gpu-operator", "tigera-operator", "antrea", "longhorn", "openebs", "ceph", "topolvm",
  ]

  /// Whether the cluster needs it on nodes that are not ready, as they are until the pod network works.
  private static func startsBeforeNetwork(_ workload: Workload) -> Bool {
    let spec = workload.template.spec
    // Any application can copy these settings, but it does not run in a namespace of the system.
    return spec["hostNetwork"]?.bool == true && spec["hostPID"]?.bool != true
      && workload.namespace?.hasSuffix("system") == true
      && spec["priorityClassName"]?.text?.hasPrefix("system-") == true
      && spec["tolerations"].items.contains {
        $0["key"]?.text == "node.kubernetes.io/not-ready" && $0["effect"]?.text != "NoExecute"
      }
  }

  /// Whether it takes a snapshot with the certificates of etcd, and without privileged mode.
  private static func savesEtcd(_ workload: Workload) -> Bool {
    let template = workload.template
    let hasCertificates = template.volumes.contains { volume in
      let path = volume["hostPath"]["path"]?.text ?? ""
      return path.holds("etcd")
        || path.hasPrefix("/etc/kubernetes/") && volume["name"]?.text?.holds("etcd") == true
    }
    return hasCertificates && !template.containers.contains(where: \.isPrivileged)
      && template.containers.flatMap(\.arguments).compactMap(\.text).joined(separator: " ")
        .holds("snapshot save")
  }

  /// Whether it mounts volumes where the kubelet expects them, as only privileged containers can.
  private static func mountsForPods(_ workload: Workload) -> Bool {
    workload.template.containers.contains { container in
      container.volumeMounts.contains { $0["mountPropagation"]?.text == "Bidirectional" }
    }
  }

  /// What a DaemonSet does on its nodes, whatever its name.
  private static func byWork(of workload: Workload) -> NodeAgent? {
    let template = workload.template
    let running = template.running
    let changesNetwork = running.contains {
      $0.securityContext["capabilities"]["add"].items.contains { $0.capability == "NET_ADMIN" }
    }
    let isOnNode = template.spec["hostNetwork"]?.bool == true
    if changesNetwork, isOnNode, !template.onlyWaits { return .network }
    // The init containers do the work once, and the pod only stays.
    let works = template.containers.contains { $0.role == .initial && $0.isPrivileged }
    if works, running.allSatisfy(\.rests) { return .setup }
    if running.count == 1, running.allSatisfy({ $0.isPrivileged && $0.restsAfterWork }) {
      return .setup
    }
    let paths = template.hostPaths.map { $0.path }
    let logs = ["/var/log", "/var/lib/docker/containers"]
    let readsLogs =
      !paths.isEmpty
      && paths.allSatisfy { path in logs.contains(where: path.isInside) }
    return readsLogs || measuresNode(template) ? .observer : nil
  }

  /// Whether it tells gopsutil where the node's files are (README of shirou/gopsutil), and writes
  /// only to a folder of its own on the node.
  private static func measuresNode(_ template: PodTemplate) -> Bool {
    guard template.containers.count == 1, let container = template.containers.first,
      let program = container.image?.baseName
    else { return false }
    let variables: [String?] = ["HOST_PROC", "HOST_SYS", "HOST_ETC"]
    let given: [Node] = container.environment.filter { variables.contains($0["name"]?.text) }
    var readsNode = false
    for volume in template.volumes where !given.isEmpty {
      guard let path = HostVolume(volume)?.path, path != "/var/lib/\(program)" else {
        continue
      }
      for mount in container.volumeMounts where mount["name"]?.text == volume["name"]?.text {
        guard mount["readOnly"]?.bool == true, let at = mount["mountPath"]?.text else {
          return false
        }
        if given.contains(where: { $0["value"]?.text?.isInside(at) == true }) { readsNode = true }
      }
    }
    return readsNode
  }

  /// The folders of a node in which only one kind of agent has to write.
  private static func byFolders(of workload: Workload) -> NodeAgent? {
    let mounted = workload.template.volumes.filter(workload.template.mounts).compactMap {
      $0["hostPath"]["path"]?.text
    }
    // k0s, k3s and MicroK8s keep them below folders of their own.
    func has(_ path: String) -> Bool { mounted.contains { "\($0)/".contains(path + "/") } }
    if let known = folders.first(where: { has($0.path) }) { return known.agent }
    guard has("/sys/fs/bpf") else { return nil }
    return workload.template.spec["hostNetwork"]?.bool == true ? .network : .kernel
  }

  private static let folders: [(path: String, agent: NodeAgent)] = [
    ("/etc/cni/net.d", .network), ("/opt/cni", .network), ("/var/lib/cni/bin", .network),
    ("/kubelet/plugins_registry", .storage), ("/kubelet/plugins", .storage),
    ("/etc/kubernetes/secrets-store-csi-providers", .storage),
    ("/run/secrets-store-csi-providers", .storage),
    ("/kubelet/device-plugins", .devices),
  ]

  private static let bootstraps = [
    "csi-provisioner", "csi-attacher", "csi-resizer", "csi-snapshotter", "longhorn-manager",
    "calico/typha", "calico/calico", "calico", "calico/kube-controllers", "kube-policy-controller",
    "tigera/operator",
    "kops-controller", "dns-controller", "aws-iam-authenticator",
    "cloud-controller-manager", "aws-cloud-controller-manager", "azure-cloud-controller-manager",
    "openstack-cloud-controller-manager", "digitalocean-cloud-controller-manager",
    "hcloud-cloud-controller-manager", "cilium/operator", "cilium/operator-generic",
    "cilium/operator-aws", "cilium/operator-azure", "kube-ovn", "frr-k8s",
    "ingress-gce-glbc", "aws-node-termination-handler",
    "eks-pod-identity-agent",
  ]

  private static let daemons: [(agent: NodeAgent, names: [String])] = [
    (
      .network,
      [
        "kube-proxy", "calico/node", "calico/calico", "calico/cni", "calico",
        "cilium/cilium",
        "cilium", "flannel", "kube-flannel", "weave-kube", "weave-npc",
        "amazon-k8s-cni", "antrea-ubuntu", "antrea-agent-ubuntu", "kube-router", "kindnetd",
        "ovn-kubernetes", "ovn-kube", "multus", "multus-cni", "azure-cni", "azure-npm",
        "k8s-dns-node-cache", "metallb/speaker", "metallb", "kube-vip", "netd", "whereabouts",
        "kube-ovn",
        "klipper-lb", "networking-agent", "install-cni", "ztunnel", "kube2iam",
      ]
    ),
    (
      .storage,
      [
        "csi-node-driver-registrar", "node-driver-registrar", "longhorn-manager",
        "node-disk-manager", "node-disk-exporter",
        "local-volume-provisioner", "local-pv-provisioner", "secrets-store-csi-driver",
        "velero/velero", "rook/ceph", "topolvm", "topolvm-with-sidecar",
      ]
    ),
    (
      .observer,
      [
        "node-exporter", "fluentd", "fluent/fluent-bit", "fluent-bit",
        "filebeat", "metricbeat", "auditbeat", "promtail", "timberio/vector", "grafana/alloy",
        "fluentd-kubernetes-daemonset", "fluentd-elasticsearch", "grafana/agent", "telegraf",
        "opentelemetry-collector", "opentelemetry-collector-contrib", "opentelemetry-collector-k8s",
        "process-exporter", "pod-checkpointer", "kenc", "stackdriver-logging-agent",
        "prometheus-to-sd", "aws-for-fluent-bit",
      ]
    ),
    (
      .monitor,
      [
        "node-problem-detector", "cadvisor", "falco", "falco-no-driver", "tetragon",
        "aquasec/tracee",
        "datadog/agent", "datadoghq/agent",
        "sysdig/agent", "newrelic/infrastructure", "newrelic/nrsysmond", "ebpf-exporter",
        "inspektor-gadget", "parca-agent", "beyla", "collector-rhel8", "arc-harden-runner",
        "collector-slim", "cloudwatch-agent", "elastic-agent", "netdata",
        "stackrox/collector", "stackrox-io/collector", "rhacs-collector-rhel8",
        "rhacs-collector-rhel9", "spegel",
        "falcon-sensor", "s1agent", "twistlock/defender", "oneagent", "instana/agent",
        "spire-agent",
      ]
    ),
    (
      .devices,
      [
        "k8s-device-plugin", "nvidia-gpu-device-plugin", "node-feature-discovery", "dcgm-exporter",
        "gpu-feature-discovery", "autopilot/autopilot", "kured", "flatcar-linux-update-operator",
        "self-node-remediation-operator", "smartctl-exporter", "intel-gpu-exporter", "xpumd",
        "analogj/scrutiny", "generic-device-plugin", "irqbalance", "virt-handler", "nvidia/driver",
        "k8s-driver-manager", "k8s/container-toolkit", "k8s-mig-manager", "cos-gpu-installer",
      ]
    ),
  ]
}
