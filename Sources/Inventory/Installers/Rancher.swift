import Flags
import Kubernetes
import Text
import YAML

enum K3s: InstallerFacts {
  static let name = "k3s"
  static let marks = InstallerMarks(
    groups: ["k3s.cattle.io"],
    documents: [InstallerDocuments.k3sAnsible: "Ansible variables for k3s"],
    nodeKeys: ["k3s.io/"], nodeInfo: ["+k3s"],
    values: ["/rancher/k3s/"], commands: ["k3s"], paths: ["/etc/rancher/k3s/"])

  /// Without its cloud controller, k3s passes at most one node address (pkg/daemons/agent). The default
  /// pod range follows that address (`GetDefaultAddresses`). Values for etcd are YAML (`ToConfigFile`).
  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    setting.name == "node-ip" || setting.name.hasPrefix("node-cidr-mask-size-")
      || component.program == .etcd && setting.value.hasPrefix("[")
  }

  static func options(of program: Program, in configurations: [Object] = []) -> OptionMapping? {
    let variable: String? = K3sAnsible.variable(for: program, in: configurations)
    return Rancher.options(
      of: program, in: variable ?? "/etc/rancher/k3s/config.yaml",
      apiServer: [
        "encryption-provider-config": .on(
          "secrets-encryption", "/var/lib/rancher/k3s/server/cred/encryption-config.json")
      ],
      step: variable == nil
        ? "run systemctl restart k3s (k3s-agent on workers), one host at a time"
        : "apply it with Ansible, one server at a time (k3s-ansible: playbooks/upgrade.yml)")
  }
}

enum RKE2: InstallerFacts {
  static let name = "RKE2"
  static let marks = InstallerMarks(
    nodeKeys: ["rke2.io/"], nodeInfo: ["+rke2"], values: ["/rancher/rke2/"], commands: ["rke2"],
    paths: ["/etc/rancher/rke2/"])

  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    K3s.mayChange(setting, of: component)
  }

  static func options(of program: Program, in _: [Object] = []) -> OptionMapping? {
    Rancher.options(
      of: program, in: "/etc/rancher/rke2/config.yaml",
      apiServer: [
        "audit-policy-file": "audit-policy-file",
        "admission-control-config-file": "pod-security-admission-config-file",
      ],
      step: "run systemctl restart rke2-server (rke2-agent on workers), one host at a time")
  }
}

/// What k3s and RKE2, which is built on k3s, have in common (k3s, pkg/cli/cmds/server.go,
/// pkg/daemons/control/server.go and pkg/daemons/agent; RKE2, pkg/podexecutor).
enum Rancher {
  fileprivate static func options(
    of program: Program, in file: String, apiServer: KeyValuePairs<String, OptionMapping.Key>,
    step: String
  ) -> OptionMapping? {
    let keys: KeyValuePairs<String, OptionMapping.Key>
    var own: [(option: String, key: OptionMapping.Key)] = []
    switch program {
    case .kubeAPIServer:
      keys = [
        "service-cluster-ip-range": "service-cidr", "advertise-address": "advertise-address",
        "service-node-port-range": "service-node-port-range",
      ]
      own = apiServer.map { ($0.key, $0.value) }
    case .kubeControllerManager:
      keys = ["cluster-cidr": "cluster-cidr", "service-cluster-ip-range": "service-cidr"]
    case .kubelet:
      keys = ["protect-kernel-defaults": "protect-kernel-defaults", "node-ip": "node-ip"]
    case .kubeProxy: keys = ["cluster-cidr": "cluster-cidr"]
    case .kubeScheduler, .etcd, .cloudControllerManager: keys = [:]
    }
    let name =
      program == .cloudControllerManager ? "kube-cloud-controller-manager" : program.rawValue
    return OptionMapping(
      file, keys: keys, more: own, arguments: .init("\(name)-arg", .words), step: step)
  }

  static func apiServer(_ setup: RancherReader.Setup) -> InstallerArguments {
    let tls = setup.folder + "/server/tls"
    let domain = setup.text("cluster-domain") ?? "cluster.local"
    let isRKE2 = setup.installer == .rke2
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "allow-privileged": "true", "anonymous-auth": "false",
      "api-audiences": "https://kubernetes.default.svc.\(domain),\(isRKE2 ? "rke2" : "k3s")",
      "authorization-mode": "Node,RBAC",
      // k3s listens for itself and hands on to the API server behind it.
      "bind-address": isRKE2 ? "0.0.0.0" : "127.0.0.1", "secure-port": isRKE2 ? "6443" : "6444",
      "client-ca-file": "\(tls)/client-ca.crt", "enable-admission-plugins": "NodeRestriction",
      "enable-aggregator-routing": "true", "enable-bootstrap-token-auth": "true",
      "kubelet-certificate-authority": "\(tls)/server-ca.crt",
      "kubelet-client-certificate": "\(tls)/client-kube-apiserver.crt",
      "kubelet-client-key": "\(tls)/client-kube-apiserver.key",
      "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname", "profiling": "false",
      "proxy-client-cert-file": "\(tls)/client-auth-proxy.crt",
      "proxy-client-key-file": "\(tls)/client-auth-proxy.key",
      "requestheader-allowed-names": "system:auth-proxy",
      "requestheader-client-ca-file": "\(tls)/request-header-ca.crt",
      "requestheader-extra-headers-prefix": "X-Remote-Extra-",
      "requestheader-group-headers": "X-Remote-Group",
      "requestheader-username-headers": "X-Remote-User",
      "service-account-issuer": "https://kubernetes.default.svc.\(domain)",
      "service-account-key-file": "\(tls)/service.key",
      "service-account-signing-key-file": "\(tls)/service.current.key",
      "service-cluster-ip-range": "10.43.0.0/16", "storage-backend": "etcd3",
      "tls-cert-file": "\(tls)/serving-kube-apiserver.crt", "tls-cipher-suites": suites,
      "tls-private-key-file": "\(tls)/serving-kube-apiserver.key",
    ])
    setStorage(&arguments, setup, tls)
    setAudit(&arguments, setup)
    if isRKE2 {
      // The plugins of the user are added to it (pkg/cli/defaults/defaults.go).
      arguments.keep("enable-admission-plugins")
      // Since the releases of October 2025 (rancher/rke2#9011).
      if setup.hasProfile { arguments.set("service-account-extend-token-expiration", "false") }
    }
    return arguments
  }

  private static func setStorage(
    _ arguments: inout InstallerArguments, _ setup: RancherReader.Setup, _ tls: String
  ) {
    if setup.hasEtcd {
      arguments.set([
        "etcd-servers": "https://127.0.0.1:2379", "etcd-cafile": "\(tls)/etcd/server-ca.crt",
        "etcd-certfile": "\(tls)/etcd/client.crt", "etcd-keyfile": "\(tls)/etcd/client.key",
      ])
    } else {
      // kine stands between the API server and any other database.
      arguments.set("etcd-servers", "unix://kine.sock")
    }
    // RKE2 sets secrets-encryption whatever its file says (pkg/rke2/rke2.go); k3s goes by it.
    if setup.installer == .rke2 {
      arguments.set(
        "encryption-provider-config", setup.folder + "/server/cred/encryption-config.json")
    }
  }

  /// With a CIS profile RKE2 names a policy of its own; without one it keeps no audit log.
  private static func setAudit(
    _ arguments: inout InstallerArguments, _ setup: RancherReader.Setup
  ) {
    guard setup.installer == .rke2 else { return }
    // pkg/rke2/rke2_linux.go: the file is written with and without a profile.
    arguments.set("admission-control-config-file", "/etc/rancher/rke2/rke2-pss.yaml")
    guard setup.hasProfile || setup.keys["audit-policy-file"] != nil else { return }
    arguments.set([
      "audit-policy-file": "/etc/rancher/rke2/audit-policy.yaml",
      "audit-log-path": setup.folder + "/server/logs/audit.log", "audit-log-maxage": "30",
      "audit-log-maxbackup": "10", "audit-log-maxsize": "100",
    ])
  }

  static func controllerManager(_ setup: RancherReader.Setup) -> InstallerArguments {
    let tls = setup.folder + "/server/tls"
    let kubeconfig = setup.folder + "/server/cred/controller.kubeconfig"
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "allocate-node-cidrs": "true", "authentication-kubeconfig": kubeconfig,
      "authorization-kubeconfig": kubeconfig, "bind-address": "127.0.0.1",
      "cluster-cidr": "10.42.0.0/16", "configure-cloud-routes": "false",
      "controllers": "*,tokencleaner,-service,-route,-cloud-node-lifecycle",
      "kubeconfig": kubeconfig, "profiling": "false", "root-ca-file": "\(tls)/server-ca.crt",
      "secure-port": "10257",
      "service-account-private-key-file": "\(tls)/service.current.key",
      "service-cluster-ip-range": "10.43.0.0/16", "use-service-account-credentials": "true",
    ])
    if setup.installer == .rke2 { arguments.set("terminated-pod-gc-threshold", "1000") }
    return arguments
  }

  static func scheduler(_ setup: RancherReader.Setup) -> InstallerArguments {
    let kubeconfig = setup.folder + "/server/cred/scheduler.kubeconfig"
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "authentication-kubeconfig": kubeconfig, "authorization-kubeconfig": kubeconfig,
      "bind-address": "127.0.0.1", "kubeconfig": kubeconfig, "profiling": "false",
      "secure-port": "10259",
    ])
    return arguments
  }

  static func etcd(_ setup: RancherReader.Setup) -> InstallerArguments {
    let tls = setup.folder + "/server/tls/etcd"
    // Of the addresses of a dual-stack node, etcd has the first.
    let first = String(setup.text("node-ip")?.pieces(",").first ?? "$(HOST_IP)")
    let address = first.holds(":") ? "[\(first)]" : first
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "advertise-client-urls": "https://\(address):2379",
      "cert-file": "\(tls)/server-client.crt", "client-cert-auth": "true",
      "data-dir": setup.folder + "/server/db/etcd", "election-timeout": "5000",
      // k3s pkg/etcd/etcd.go, for RKE2 as well.
      "experimental-initial-corrupt-check": "true",
      "heartbeat-interval": "500", "initial-advertise-peer-urls": "https://\(address):2380",
      "key-file": "\(tls)/server-client.key",
      "listen-client-urls": "https://127.0.0.1:2379,https://\(address):2379",
      "listen-metrics-urls": "http://127.0.0.1:2381",
      "listen-peer-urls": "https://127.0.0.1:2380,https://\(address):2380",
      "peer-cert-file": "\(tls)/peer-server-client.crt", "peer-client-cert-auth": "true",
      "peer-key-file": "\(tls)/peer-server-client.key",
      "peer-trusted-ca-file": "\(tls)/peer-ca.crt", "snapshot-count": "10000",
      "trusted-ca-file": "\(tls)/server-ca.crt",
    ])
    // k3s pkg/etcd/etcd.go, listenMetricsURLs.
    if setup.isOn("etcd-expose-metrics") {
      arguments.set(
        "listen-metrics-urls", "http://127.0.0.1:2381,http://\(address):2381",
        at: setup.keys["etcd-expose-metrics"]?.last?.location)
    }
    if let name = setup.host { arguments.set("name", name) }
    return arguments
  }

  static func kubelet(_ setup: RancherReader.Setup) -> InstallerArguments {
    let agent = setup.folder + "/agent"
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "anonymous-auth": "false", "authentication-token-webhook": "true",
      "authorization-mode": "Webhook", "client-ca-file": "\(agent)/client-ca.crt",
      "eviction-hard": "imagefs.available<5%,nodefs.available<5%", "fail-swap-on": "false",
      "healthz-bind-address": "127.0.0.1", "kubeconfig": "\(agent)/kubelet.kubeconfig",
      "read-only-port": "0", "tls-cert-file": "\(agent)/serving-kubelet.crt",
      "tls-private-key-file": "\(agent)/serving-kubelet.key",
    ])
    // A CIS profile turns it on.
    if setup.installer == .rke2, setup.hasProfile {
      arguments.set("protect-kernel-defaults", "true")
    }
    return arguments
  }

  static func proxy(_ setup: RancherReader.Setup) -> InstallerArguments {
    var arguments = InstallerArguments(at: setup.location)
    arguments.set([
      "cluster-cidr": "10.42.0.0/16", "healthz-bind-address": "127.0.0.1",
      "kubeconfig": setup.folder + "/agent/kubeproxy.kubeconfig", "proxy-mode": "iptables",
    ])
    return arguments
  }

  private static let suites =
    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,"
    + "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
    + "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"
}

extension Object {
  /// The version to which Rancher's upgrade controller brings k3s or RKE2, or k0sctl brings k0s, and where
  /// the object says so.
  var plannedVersion: (version: Version, location: Location)? {
    // k0sctl has one kind, which it also accepts in lower case.
    if group == "k0sctl.k0sproject.io", let node = spec["k0s"]["version"] {
      return node.text.flatMap { Version($0) }.map { ($0, node.location) }
    }
    guard kind == "Plan", group == "upgrade.cattle.io",
      let image = spec["upgrade"]["image"]?.text,
      image.holds("k3s-upgrade") || image.holds("rke2-upgrade"),
      // A channel such as `…/channels/v1.25` stays with its minor version.
      let node = spec["version"] ?? spec["channel"],
      let version = node.text.flatMap({ Version($0.lastPiece("/")) })
    else { return nil }
    return (version, node.location)
  }
}
