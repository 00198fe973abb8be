import Flags
import Inventory
import Testing
import Text

/// The least that an installer's own configuration holds, to which settings are added.
struct OwnConfiguration: CustomTestStringConvertible, Sendable {
  let installer: Installer
  var testDescription: String
  /// Programs that kready does not read from it.
  var unread: Set<Program> = []
  /// Rules that fail on the configuration as it is, and close.
  var closes: Set<String> = []
  let files: @Sendable ([InstallerSetting]) -> [String: String]

  func cluster(_ settings: [InstallerSetting]) -> Cluster {
    let files = files(settings).map { SourceFile(path: $0.key, text: $0.value) }
    return ClusterReader.read(files, options: ReadingOptions(now: Story.now))
  }

  private typealias Line = (path: [String], text: String)

  private static func line(_ path: String, _ text: String) -> Line {
    (path.split(separator: ".").map(String.init), text)
  }

  /// Settings as the lines of a document, below its first ones.
  private static func document(
    _ start: String, _ settings: [InstallerSetting], with own: [Line] = [], below path: String = ""
  ) -> String {
    start + "\n" + text(own + settings.map { line($0, below: path) })
  }

  private static func line(_ setting: InstallerSetting, below path: String = "") -> Line {
    let list = "\(path).\(setting.list ?? "")"
    return setting.form == .entry
      ? line("\(list).\(setting.key)", setting.value ?? "") : line(list, "- \(setting.text)")
  }

  private static func text(_ lines: [Line], indent: String = "") -> String {
    var keys: [String] = []
    for case let key? in lines.map(\.path.first) where !keys.contains(key) { keys.append(key) }
    return keys.map { key in
      let below = lines.filter { $0.path.first == key }.map {
        (Array($0.path.dropFirst()), $0.text)
      }
      let leaves = below.filter(\.0.isEmpty).map(\.1)
      guard let leaf = leaves.first else {
        return "\(indent)\(key):\n" + text(below, indent: indent + "  ")
      }
      return leaf.hasPrefix("- ")
        ? "\(indent)\(key):\n" + leaves.map { "\(indent)\($0)\n" }.joined()
        : "\(indent)\(key): \(leaf)\n"
    }.joined()
  }
}

extension OwnConfiguration {
  static let all = [
    kubespray, kubeadm("v1beta3"), kubeadm("v1beta4"), clusterAPI, kops, talos, splitTalos,
    rancher(.k3s, "cluster-init: true"),
    rancher(.rke2, "tls-san: k8s.example.com"),
  ]

  private static let kubespray = OwnConfiguration(
    installer: .kubespray, testDescription: "Kubespray",
    closes: [
      "tls/verified-kubelets", "nodes/kubelet-serving-certificate", "nodes/reserved-resources",
      "nodes/pod-pids-limit",
    ]
  ) { settings in
    [
      "inventory/hosts.ini": """
      [kube_control_plane]
      m1 ip=10.0.0.1
      m2 ip=10.0.0.2
      m3 ip=10.0.0.3

      [etcd:children]
      kube_control_plane
      """,
      "inventory/group_vars/k8s_cluster/k8s-cluster.yml":
        document(
          "kubelet_fail_swap_on: false\nkube_version: 1.29.5\nkubernetes_audit: true", settings),
    ]
  }

  private static func kubeadm(_ version: String) -> OwnConfiguration {
    OwnConfiguration(
      installer: .kubeadm, testDescription: "kubeadm \(version)",
      closes: ["apiserver/profiling", "nodes/pod-pids-limit", "nodes/graceful-node-shutdown"]
    ) { settings in
      func part(_ start: String, _ map: String) -> String {
        document(start, settings.filter { $0.document == "the \(map) ConfigMap in kube-system" })
      }
      let parts = [
        part(
          "apiVersion: kubeadm.k8s.io/\(version)\nkind: ClusterConfiguration\n"
            + "kubernetesVersion: v1.33.2", "kubeadm-config"),
        part(
          "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration",
          "kubelet-config"),
        part(
          "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration",
          "kube-proxy"),
      ]
      return ["kubeadm.yaml": parts.joined(separator: "---\n")]
    }
  }

  private static let clusterAPI = OwnConfiguration(
    installer: .clusterAPI, testDescription: "Cluster API", unread: [.kubeProxy],
    closes: ["apiserver/profiling"]
  ) { settings in
    let spec = "spec.kubeadmConfigSpec"
    let isOfNode = settings.contains { $0.document == "the machines' configuration" }
    return [
      "control-plane.yaml": document(
        "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: KubeadmControlPlane\n"
          + "metadata: {name: prod}", settings,
        with: [
          line("spec.version", "v1.33.2"),
          line("\(spec).clusterConfiguration.clusterName", "prod"),
        ],
        below: spec + (isOfNode ? ".initConfiguration.nodeRegistration" : ".clusterConfiguration"))
    ]
  }

  private static let kops = OwnConfiguration(
    installer: .kops, testDescription: "kops",
    unread: [.kubeProxy, .etcd, .cloudControllerManager],
    closes: ["apiserver/profiling", "nodes/pod-pids-limit"]
  ) { settings in
    [
      "cluster.yaml": document(
        "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: shop.example.com}",
        settings, with: [line("spec.kubernetesVersion", "1.33.2")])
    ]
  }

  private static let machine = [
    line("machine.type", "controlplane"), line("machine.network.hostname", "cp-1"),
    line("cluster.controlPlane.endpoint", "https://10.0.0.1:6443"),
  ]

  private static let talos = OwnConfiguration(
    installer: .talos, testDescription: "Talos up to 1.13", unread: [.kubeProxy],
    closes: ["nodes/pod-pids-limit"]
  ) { settings in
    ["controlplane.yaml": "version: v1alpha1\n" + text(machine + settings.map { line($0) })]
  }

  private static let splitTalos = OwnConfiguration(
    installer: .talos, testDescription: "Talos since 1.14", unread: [.kubeProxy],
    closes: ["nodes/pod-pids-limit"]
  ) { settings in
    let lines =
      machine + [line("KubeletConfig.image", "ghcr.io/siderolabs/kubelet:v1.36.0")]
      + settings.map { line($0) }
    let kinds = Set(lines.compactMap(\.path.first).filter { $0.hasPrefix("Kube") }).sorted()
    let documents = kinds.map { kind in
      "---\napiVersion: v1alpha1\nkind: \(kind)\n"
        + text(lines.filter { $0.path.first == kind }.map { (Array($0.path.dropFirst()), $0.text) })
    }
    let main = text(lines.filter { !kinds.contains($0.path.first ?? "") })
    return ["controlplane.yaml": "version: v1alpha1\n" + main + documents.joined()]
  }

  private static func rancher(_ installer: Installer, _ start: String) -> OwnConfiguration {
    let path = "hosts/s1/etc/rancher/\(installer.rawValue)/config.yaml"
    return OwnConfiguration(
      installer: installer, testDescription: installer.displayName,
      unread: [.cloudControllerManager], closes: ["nodes/pod-pids-limit"]
    ) { [path: document(start, $0)] }
  }
}
