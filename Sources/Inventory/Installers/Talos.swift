import Flags
import Kubernetes
import Text
import YAML

/// Talos Linux, where machined runs everything (github.com/siderolabs/talos,
/// internal/app/machined/pkg/controllers/k8s).
enum Talos: InstallerFacts {
  static let name = "Talos Linux"
  static let marks = InstallerMarks(
    documents: [
      InstallerDocuments.talos: "a Talos machine configuration",
      InstallerDocuments.talhelper: "a talhelper talconfig.yaml",
    ],
    nodeKeys: ["talos.dev/"], nodeInfo: ["Talos ("], podKeys: ["talos.dev/"],
    values: ["/system/secrets/kubernetes/"])

  static func options(of program: Program, in configurations: [Object] = []) -> OptionMapping? {
    options(
      of: program,
      isSplit: isSplit(configurations),
      isMade: configurations.contains { $0.kind == InstallerDocuments.talhelper },
      isOfOmni: configurations.contains { $0.kind == InstallerDocuments.omni })
  }

  static func isSplit(_ configurations: [Object]) -> Bool {
    configurations.contains { object in
      if isDocument(object) { return splitKinds.contains(object.kind) }
      // talhelper generates the documents of the version that it is given.
      guard object.kind == InstallerDocuments.talhelper,
        let version = object.node["talosVersion"]?.text.flatMap({ Version($0) })
      else { return false }
      return version.release >= Version(major: 1, minor: 14)
    }
  }

  /// The machine that a hostname stands for; nil for a variable, since that file serves many machines.
  static func machine(named hostname: Node) -> String? {
    guard let name = hostname.text else { return nil }
    // The name of the file stands for one that SOPS has encrypted.
    if name.hasPrefix("ENC[") {
      return String(hostname.location.path.lastPiece("/").prefix { $0 != "." })
    }
    return hostname.isUnknown || hasPlaceholder(name) ? nil : name
  }

  /// It merges the modes, and always passes --encryption-provider-config (control_plane_final.go).
  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    component.program == .kubeAPIServer
      && ["authorization-mode", "encryption-provider-config-automatic-reload"].contains(
        setting.name)
  }

  /// Talos adds cipher suites. Patches that nothing puts together may be for different machines.
  static func knownSettings(of component: DescribedComponent) -> KnownSettings {
    component.hasAllArguments ? .defaults : .eachFile
  }

  /// The documents that take the place of parts of the main one since 1.14.
  static let splitKinds: Set<String> = [
    "KubeletConfig", "KubeAPIServerConfig", "KubeClusterConfig", "KubeEtcdEncryptionConfig",
  ]

  /// Whether an object is a document of a machine configuration; no API of Kubernetes has the
  /// version without a group, and an object that has lost its group still has metadata.
  static func isDocument(_ object: Object, _ kind: String? = nil) -> Bool {
    object.apiVersion == "v1alpha1" && object.metadata["name"] == nil
      && kind.map { $0 == object.kind } ?? true
  }

  /// Whether an object is a document with options of a program, which can be a patch on its own.
  static func hasOptions(_ object: Object) -> Bool {
    isDocument(object) && object.kind.hasPrefix("Kube")
      && (object.kind == "KubeletConfig" || object.node["extraArgs"]?.isMapping == true)
  }

  /// Where the options are, up to 1.13 in one document and since 1.14 in one for each program
  /// (pkg/machinery/config/types/k8s).
  ///
  /// talhelper makes the machine configurations anew from its own file, so a change of the nodes alone
  /// would be lost. Omni refuses such changes.
  static func options(
    of program: Program, isSplit: Bool, isMade: Bool = false, isOfOmni: Bool = false
  ) -> OptionMapping? {
    func mapping(
      _ list: String, _ document: String, keys: KeyValuePairs<String, OptionMapping.Key> = [:]
    ) -> OptionMapping {
      let refused = refused[program, default: []].union(
        isSplit && program == .kubeAPIServer ? movedSince114 : [])
      let hasFields = program == .kubelet || isSplit && program == .kubeProxy
      // A change of its arguments does not restart etcd.
      let pace = program == .etcd ? " and reboot, one node at a time" : ", one node at a time"
      return OptionMapping(
        isMade ? "a patch in talconfig.yaml" : "the machine configuration", keys: keys,
        arguments: .init(
          isSplit ? document : list, hasFields ? .fields : .map, additions: additions,
          refused: refused),
        step: isMade
          ? "run talhelper genconfig and talosctl apply-config" + pace
          : isOfOmni
            ? "run omnictl cluster template sync -f FILE"
            : "run talosctl patch machineconfig --patch @FILE" + pace)
    }
    let network = isSplit ? "KubeNetworkConfig" : "cluster.network"
    let services = OptionMapping.Key.list("\(network).serviceSubnets")
    switch program {
    case .kubeAPIServer:
      let own = "cluster.apiServer"
      let keys = isSplit ? "KubeEtcdEncryptionConfig.config" : "cluster.secretboxEncryptionSecret"
      let policy = isSplit ? "KubeAuditPolicyConfig.configuration" : "\(own).auditPolicy"
      return mapping(
        "\(own).extraArgs", "KubeAPIServerConfig.extraArgs",
        keys: [
          "service-cluster-ip-range": services,
          "admission-control-config-file": .init(
            isSplit ? "KubeAdmissionControlConfig.configuration" : "\(own).admissionControl",
            .presence("\(settings)/admission-control-config.yaml")),
          "audit-policy-file": .init(policy, .presence("\(settings)/auditpolicy.yaml")),
          "audit-log-path": .init(policy, .presence(auditLog)),
          // Without a key the file has only `identity`, which encrypts nothing.
          "encryption-provider-config": .init(keys, .presence(encryption)),
          "encryption-provider-config": .init(
            "cluster.aescbcEncryptionSecret", .presence(encryption)),
        ])
    case .kubeControllerManager:
      return mapping(
        "cluster.controllerManager.extraArgs", "KubeControllerManagerConfig.extraArgs",
        keys: [
          "cluster-cidr": .list("\(network).podSubnets"), "service-cluster-ip-range": services,
        ])
    case .kubeScheduler:
      return mapping("cluster.scheduler.extraArgs", "KubeSchedulerConfig.extraArgs")
    case .kubeProxy:
      // Since 1.14 it has a configuration file, beside which most flags have no effect.
      return mapping(
        "cluster.proxy.extraArgs", "KubeProxyConfig.config",
        keys: isSplit ? ["mode": "KubeProxyConfig.mode"] : ["proxy-mode": "cluster.proxy.mode"])
    case .etcd: return mapping("cluster.etcd.extraArgs", "cluster.etcd.extraArgs")
    case .kubelet:
      let own = isSplit ? "KubeletConfig" : "machine.kubelet"
      return mapping(
        "machine.kubelet.extraConfig", "KubeletConfig.config",
        keys: [
          "seccompDefault": .on("\(own).defaultRuntimeSeccompProfileEnabled", "true", off: "false")
        ])
    case .cloudControllerManager: return nil
    }
  }

  /// Flags of the kubelet beside the fields of its file.
  static func kubeletArguments(isSplit: Bool) -> OptionMapping.ArgumentList {
    .init(isSplit ? "KubeletConfig.extraArgs" : "machine.kubelet.extraArgs", .map)
  }

  private static let auditLog = "/var/log/audit/kube/kube-apiserver.log"
  private static let secrets = "/system/secrets/kubernetes"
  static let settings = "/system/config/kubernetes/kube-apiserver"
  private static let encryption = "\(secrets)/kube-apiserver/encryptionconfig.yaml"

  /// Arguments that Talos merges with its own (control_plane_final.go, MergeAdditive).
  private static let additions: Set<String> = [
    "enable-admission-plugins", "authorization-mode", "tls-cipher-suites", "feature-gates",
    "service-account-issuer", "controllers",
  ]

  /// Arguments that have a document of their own since 1.14 (types/k8s/apiserver.go, validateArgs).
  private static let movedSince114: Set<String> = [
    "anonymous-auth", "authentication-config", "authorization-mode", "oidc-client-id",
    "oidc-issuer-url",
  ]

  /// With one of these in `extraArgs`, Talos does not start etcd (services/etcd.go, denyListArgs).
  static let refusedForEtcd: Set<String> = [
    "auto-tls", "cert-file", "client-cert-auth", "data-dir", "key-file", "listen-client-urls",
    "listen-peer-urls", "name", "peer-auto-tls", "peer-cert-file", "peer-client-cert-auth",
    "peer-key-file", "peer-trusted-ca-file", "trusted-ca-file",
  ]

  /// Arguments of the user's that Talos refuses (control_plane_final.go, MergeDenied;
  /// internal/app/machined/pkg/system/services/etcd.go, denyListArgs), and fields that the file of
  /// the kubelet may not have (pkg/machinery/kubelet/kubelet.go, ProtectedConfigurationFields).
  private static let refused: [Program: Set<String>] = [
    .kubeAPIServer: [
      "authorization-config", "client-ca-file", "etcd-cafile", "etcd-certfile", "etcd-keyfile",
      "etcd-servers", "kubelet-client-certificate", "kubelet-client-key",
      "proxy-client-cert-file", "proxy-client-key-file", "requestheader-client-ca-file",
      "service-account-key-file", "service-account-signing-key-file", "tls-cert-file",
      "tls-min-version", "tls-private-key-file",
    ],
    .kubeControllerManager: [
      "authentication-kubeconfig", "authorization-kubeconfig", "cluster-signing-cert-file",
      "cluster-signing-key-file", "root-ca-file", "service-account-private-key-file",
    ],
    .kubeScheduler: [
      "authentication-kubeconfig", "authorization-kubeconfig", "config", "kubeconfig",
    ],
    // Talos computes the first four unless they are given. Only newer releases refuse the others.
    .etcd: refusedForEtcd.union([
      "advertise-client-urls", "initial-advertise-peer-urls", "initial-cluster",
      "initial-cluster-state", "feature-gates", "listen-client-http-urls", "tls-min-version",
      "watch-progress-notify-interval",
    ]),
    .kubelet: [
      "authentication", "authorization", "cgroupRoot", "kubeletCgroups", "port",
      "protectKernelDefaults", "resolvConf", "rotateCertificates", "seccompDefault",
      "staticPodPath", "systemCgroups",
    ],
  ]
}

// What Talos sets itself.
extension Talos {
  static func apiServer(_ setup: TalosReader.Setup) -> InstallerArguments {
    let own = "\(secrets)/kube-apiserver"
    var arguments = InstallerArguments(at: setup.place("KubeAPIServerConfig", "apiServer"))
    arguments.set([
      "allow-privileged": "true", "anonymous-auth": "false",
      "audit-log-maxage": "30", "audit-log-maxbackup": "10", "audit-log-maxsize": "100",
      "audit-log-path": auditLog,
      "audit-policy-file": "/system/config/kubernetes/kube-apiserver/auditpolicy.yaml",
      "authorization-mode": "Node,RBAC", "bind-address": "0.0.0.0",
      "client-ca-file": "\(own)/ca.crt", "enable-admission-plugins": "NodeRestriction",
      "enable-bootstrap-token-auth": "true", "etcd-cafile": "\(own)/etcd-client-ca.crt",
      "etcd-certfile": "\(own)/etcd-client.crt", "etcd-keyfile": "\(own)/etcd-client.key",
      "etcd-servers": "https://127.0.0.1:2379",
      "kubelet-client-certificate": "\(own)/apiserver-kubelet-client.crt",
      "kubelet-client-key": "\(own)/apiserver-kubelet-client.key",
      "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname", "profiling": "false",
      "proxy-client-cert-file": "\(own)/front-proxy-client.crt",
      "proxy-client-key-file": "\(own)/front-proxy-client.key",
      "requestheader-allowed-names": "front-proxy-client",
      "requestheader-client-ca-file": "\(own)/aggregator-ca.crt", "secure-port": "6443",
      "service-account-key-file": "\(own)/service-account.pub",
      "service-account-signing-key-file": "\(own)/service-account.key",
      "service-cluster-ip-range": "10.96.0.0/12", "tls-cert-file": "\(own)/apiserver.crt",
      "tls-min-version": "VersionTLS12", "tls-private-key-file": "\(own)/apiserver.key",
    ])
    if let endpoint = setup.endpoint { arguments.set("service-account-issuer", endpoint) }
    if setup.isSplit { arguments.set("tls-min-version", "VersionTLS13") }
    return arguments
  }

  static func controllerManager(_ setup: TalosReader.Setup) -> InstallerArguments {
    let own = "\(secrets)/kube-controller-manager"
    var arguments = InstallerArguments(
      at: setup.place("KubeControllerManagerConfig", "controllerManager"))
    arguments.set([
      "allocate-node-cidrs": "true", "authentication-kubeconfig": "\(own)/kubeconfig",
      "authorization-kubeconfig": "\(own)/kubeconfig", "bind-address": "127.0.0.1",
      "cluster-cidr": "10.244.0.0/16", "cluster-signing-cert-file": "\(own)/ca.crt",
      "cluster-signing-key-file": "\(own)/ca.key", "configure-cloud-routes": "false",
      "controllers": "*,tokencleaner", "kubeconfig": "\(own)/kubeconfig", "leader-elect": "true",
      "profiling": "false", "root-ca-file": "\(own)/ca.crt",
      "service-account-private-key-file": "\(own)/service-account.key",
      "service-cluster-ip-range": "10.96.0.0/12", "tls-min-version": "VersionTLS13",
      "use-service-account-credentials": "true",
    ])
    if setup.isSplit { arguments.set("terminated-pod-gc-threshold", "100") }
    return arguments
  }

  static func scheduler(_ setup: TalosReader.Setup) -> InstallerArguments {
    let kubeconfig = "\(secrets)/kube-scheduler/kubeconfig"
    var arguments = InstallerArguments(at: setup.place("KubeSchedulerConfig", "scheduler"))
    arguments.set([
      "authentication-kubeconfig": kubeconfig, "authorization-kubeconfig": kubeconfig,
      "authentication-tolerate-lookup-failure": "false", "bind-address": "127.0.0.1",
      "leader-elect": "true", "profiling": "false", "tls-min-version": "VersionTLS13",
    ])
    return arguments
  }

  static func etcd(_ setup: TalosReader.Setup) -> InstallerArguments {
    let pki = "/system/secrets/etcd"
    let part = setup.cluster["etcd"] ?? setup.cluster
    var arguments = InstallerArguments(at: part.location)
    arguments.refused = refusedForEtcd
    if let name = setup.host { arguments.set("name", name) }
    arguments.set([
      "advertise-client-urls": "https://$(HOST_IP):2379", "auto-tls": "false",
      "cert-file": "\(pki)/server.crt", "client-cert-auth": "true", "data-dir": "/var/lib/etcd",
      "initial-advertise-peer-urls": "https://$(HOST_IP):2380", "key-file": "\(pki)/server.key",
      "listen-client-urls": "https://$(HOST_IP):2379",
      "listen-peer-urls": "https://$(HOST_IP):2380", "peer-auto-tls": "false",
      "peer-cert-file": "\(pki)/peer.crt", "peer-client-cert-auth": "true",
      "peer-key-file": "\(pki)/peer.key", "peer-trusted-ca-file": "\(pki)/ca.crt",
      "trusted-ca-file": "\(pki)/ca.crt",
    ])
    if setup.isSplit {
      arguments.set("feature-gates", "InitialCorruptCheck=true,CompactHashCheck=true")
    } else {
      arguments.set("experimental-initial-corrupt-check", "true")
    }
    return arguments
  }

  /// The fields of the KubeletConfiguration (kubelet_spec.go).
  static func kubelet(_ setup: TalosReader.Setup) -> [(String, String)] {
    let memory = setup.isControlPlane ? "512Mi" : "384Mi"
    return [
      ("authentication.anonymous.enabled", "false"), ("authentication.webhook.enabled", "true"),
      ("authentication.x509.clientCAFile", "/etc/kubernetes/pki/ca.crt"),
      ("authorization.mode", "Webhook"), ("protectKernelDefaults", "true"),
      ("rotateCertificates", "true"), ("streamingConnectionIdleTimeout", "5m"),
      ("tlsMinVersion", "VersionTLS13"), ("shutdownGracePeriod", "30s"),
      ("shutdownGracePeriodCriticalPods", "10s"),
      ("systemReserved", "cpu=50m,ephemeral-storage=256Mi,memory=\(memory),pid=100"),
    ]
  }
}
