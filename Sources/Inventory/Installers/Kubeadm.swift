import Flags
import Kubernetes
import Text
import YAML

/// kubeadm, by itself or inside other installers (kubernetes/kubernetes, cmd/kubeadm).
enum Kubeadm: InstallerFacts {
  static let name = "kubeadm"
  static let marks = InstallerMarks(
    groups: ["kubeadm.k8s.io"], objects: ["ConfigMap kubeadm-config"],
    nodeKeys: ["kubeadm.alpha.kubernetes.io/"], podKeys: ["kubeadm.kubernetes.io/"],
    values: ["/etc/kubernetes/pki/front-proxy-client.crt"])

  /// kubeadm once corrected the modes (`getAuthzModes`), but 1.34 only warns.
  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    component.program == .kubeAPIServer && setting.name == "authorization-mode"
      && component.version?.minor ?? 0 < 34
  }

  static func knownSettings(of component: DescribedComponent) -> KnownSettings {
    component.program == .kubeControllerManager ? .all : .usual(for: component.program)
  }

  /// https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure
  static func options(
    of program: Program, in configurations: [Object] = []
  ) -> OptionMapping? {
    let phase = "kubeadm init phase"
    let oneByOne =
      "on one host at a time, where FILE has that configuration and the host's InitConfiguration. This discards manual edits to the manifest"
    let step: String
    switch program {
    case .kubeAPIServer: step = "run \(phase) control-plane apiserver --config FILE \(oneByOne)"
    case .kubeControllerManager:
      step = "run \(phase) control-plane controller-manager --config FILE \(oneByOne)"
    case .kubeScheduler: step = "run \(phase) control-plane scheduler --config FILE \(oneByOne)"
    case .etcd: step = "run \(phase) etcd local --config FILE \(oneByOne)"
    case .kubelet:
      return OptionMapping(
        "the kubelet-config ConfigMap in kube-system", arguments: .init("", .fields),
        step: "run kubeadm upgrade node phase kubelet-config and restart the kubelet on each node")
    case .kubeProxy:
      return OptionMapping(
        "the kube-proxy ConfigMap in kube-system", arguments: .init("", .fields),
        step: "run kubectl -n kube-system rollout restart daemonset kube-proxy")
    case .cloudControllerManager: return nil
    }
    return options(
      of: program, in: "the kubeadm-config ConfigMap in kube-system", step: step,
      hasPairs(configurations) ? .pairs : .strings)
  }

  /// Arguments are a map up to v1beta3.
  static func hasPairs(_ configurations: [Object]) -> Bool {
    configurations.contains { $0.apiVersion == "kubeadm.k8s.io/v1beta4" }
  }

  /// The keys of a ClusterConfiguration, which other installers hand to kubeadm as it is.
  static func options(
    of program: Program, in document: String, step: String,
    _ form: OptionMapping.ArgumentList.Form = .strings
  ) -> OptionMapping? {
    switch program {
    case .kubeAPIServer:
      OptionMapping(
        document, keys: ["service-cluster-ip-range": "networking.serviceSubnet"],
        arguments: .init("apiServer.extraArgs", form), step: step)
    case .kubeControllerManager:
      OptionMapping(
        document, keys: ["cluster-cidr": "networking.podSubnet", "cluster-name": "clusterName"],
        arguments: .init("controllerManager.extraArgs", form), step: step)
    case .kubeScheduler:
      OptionMapping(document, arguments: .init("scheduler.extraArgs", form), step: step)
    case .etcd:
      OptionMapping(
        document, keys: ["data-dir": "etcd.local.dataDir"],
        arguments: .init("etcd.local.extraArgs", form), step: step)
    case .kubelet, .kubeProxy, .cloudControllerManager: nil
    }
  }

  /// Flags of the kubelet in a nodeRegistration.
  static let kubeletArguments = OptionMapping.ArgumentList("kubeletExtraArgs", .strings)
}

// What kubeadm sets itself (app/phases/controlplane and /etcd, the same from 1.20 to 1.36 but for
// what is said here).
extension Kubeadm {
  static func apiServer(_ setup: KubeadmReader.Setup) -> InstallerArguments {
    let cluster = setup.cluster
    let pki = folder(cluster)
    var arguments = InstallerArguments(at: (cluster["apiServer"] ?? cluster).location)
    arguments.set([
      "allow-privileged": "true", "authorization-mode": "Node,RBAC",
      "client-ca-file": "\(pki)/ca.crt", "enable-admission-plugins": "NodeRestriction",
      "enable-bootstrap-token-auth": "true",
      "kubelet-client-certificate": "\(pki)/apiserver-kubelet-client.crt",
      "kubelet-client-key": "\(pki)/apiserver-kubelet-client.key",
      "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
      "proxy-client-cert-file": "\(pki)/front-proxy-client.crt",
      "proxy-client-key-file": "\(pki)/front-proxy-client.key",
      "requestheader-allowed-names": "front-proxy-client",
      "requestheader-client-ca-file": "\(pki)/front-proxy-ca.crt",
      "requestheader-extra-headers-prefix": "X-Remote-Extra-",
      "requestheader-group-headers": "X-Remote-Group",
      "requestheader-username-headers": "X-Remote-User",
      "secure-port": bindPort(setup), "service-account-key-file": "\(pki)/sa.pub",
      "service-account-signing-key-file": "\(pki)/sa.key",
      "service-account-issuer": "https://kubernetes.default.svc.\(domain(cluster))",
      "service-cluster-ip-range": "10.96.0.0/12",
      "tls-cert-file": "\(pki)/apiserver.crt", "tls-private-key-file": "\(pki)/apiserver.key",
    ])
    if let address = setup.advertiseAddress { arguments.set("advertise-address", address) }
    // Before 1.20 the plain port was open where nobody closed it.
    if let version = setup.version, version < Version(major: 1, minor: 20) {
      arguments.set("insecure-port", "0")
    }
    setStorage(&arguments, cluster, pki: pki)
    // controlplane/manifests.go: a file of authorizers takes the place of the modes.
    if extraNames(cluster["apiServer"]).contains("authorization-config") {
      arguments.remove("authorization-mode")
    }
    return arguments
  }

  private static func setStorage(
    _ arguments: inout InstallerArguments, _ cluster: Node, pki: String
  ) {
    guard let external = cluster["etcd"]["external"] else {
      arguments.set([
        "etcd-servers": "https://127.0.0.1:2379", "etcd-cafile": "\(pki)/etcd/ca.crt",
        "etcd-certfile": "\(pki)/apiserver-etcd-client.crt",
        "etcd-keyfile": "\(pki)/apiserver-etcd-client.key",
      ])
      return
    }
    arguments.give("etcd-servers", external["endpoints"])
    arguments.give("etcd-cafile", external["caFile"])
    arguments.give("etcd-certfile", external["certFile"])
    arguments.give("etcd-keyfile", external["keyFile"])
  }

  static func controllerManager(_ setup: KubeadmReader.Setup) -> InstallerArguments {
    let cluster = setup.cluster
    let pki = folder(cluster)
    let kubeconfig = "/etc/kubernetes/controller-manager.conf"
    var arguments = InstallerArguments(at: (cluster["controllerManager"] ?? cluster).location)
    arguments.set([
      "authentication-kubeconfig": kubeconfig, "authorization-kubeconfig": kubeconfig,
      "bind-address": "127.0.0.1", "client-ca-file": "\(pki)/ca.crt",
      "cluster-signing-cert-file": "\(pki)/ca.crt", "cluster-signing-key-file": "\(pki)/ca.key",
      "controllers": "*,bootstrapsigner,tokencleaner", "kubeconfig": kubeconfig,
      "leader-elect": "true", "requestheader-client-ca-file": "\(pki)/front-proxy-ca.crt",
      "root-ca-file": "\(pki)/ca.crt", "service-account-private-key-file": "\(pki)/sa.key",
      "use-service-account-credentials": "true",
    ])
    if cluster["networking"]["podSubnet"] != nil {
      arguments.set("allocate-node-cidrs", "true")
      arguments.give("service-cluster-ip-range", cluster["networking"]["serviceSubnet"])
    }
    closePlainPort(&arguments, setup.version)
    return arguments
  }

  static func scheduler(_ setup: KubeadmReader.Setup) -> InstallerArguments {
    let kubeconfig = "/etc/kubernetes/scheduler.conf"
    let part = setup.cluster["scheduler"] ?? setup.cluster
    var arguments = InstallerArguments(at: part.location)
    arguments.set([
      "authentication-kubeconfig": kubeconfig, "authorization-kubeconfig": kubeconfig,
      "bind-address": "127.0.0.1", "kubeconfig": kubeconfig, "leader-elect": "true",
    ])
    closePlainPort(&arguments, setup.version)
    return arguments
  }

  static func etcd(_ setup: KubeadmReader.Setup) -> InstallerArguments {
    let cluster = setup.cluster
    let pki = folder(cluster) + "/etcd"
    let address = setup.advertiseAddress ?? "$(HOST_IP)"
    let local = cluster["etcd"]["local"]
    var arguments = InstallerArguments(at: (local ?? cluster).location)
    if let name = setup.host ?? setup.registration["name"]?.text { arguments.set("name", name) }
    arguments.set([
      "advertise-client-urls": "https://\(address):2379", "cert-file": "\(pki)/server.crt",
      "client-cert-auth": "true", "initial-advertise-peer-urls": "https://\(address):2380",
      "key-file": "\(pki)/server.key",
      "listen-client-urls": "https://127.0.0.1:2379,https://\(address):2379",
      "listen-metrics-urls": "http://127.0.0.1:2381",
      "listen-peer-urls": "https://\(address):2380", "peer-cert-file": "\(pki)/peer.crt",
      "peer-client-cert-auth": "true", "peer-key-file": "\(pki)/peer.key",
      "peer-trusted-ca-file": "\(pki)/ca.crt", "snapshot-count": "10000",
      "trusted-ca-file": "\(pki)/ca.crt", "data-dir": "/var/lib/etcd",
    ])
    // A variable never overrides a flag (etcd, pkg/flags/flag.go).
    for variable in local["extraEnvs"].items {
      guard let flag = Options.etcdFlagName(forVariable: variable["name"]?.text ?? ""),
        let value = variable["value"]?.text, !value.isEmpty, arguments.value(of: flag) == nil
      else { continue }
      arguments.set(flag, value, at: variable.location)
    }
    // kubernetes#109074 and #132838: since 1.22, and by a gate where etcd is 3.6.
    let version = setup.version ?? Version(major: 1, minor: 36)
    // kubernetes#133023 and #135701: before 1.36, the image tag decides.
    let tag = local["imageTag"]?.text.flatMap { Version($0) }
    let usesOldFlag = (tag?.minor ?? 6) < 6 && (setup.version?.minor ?? 0) < 36
    if version >= Version(major: 1, minor: 34), !usesOldFlag {
      arguments.set("feature-gates", "InitialCorruptCheck=true")
    } else if version >= Version(major: 1, minor: 22) {
      arguments.set("experimental-initial-corrupt-check", "true")
    }
    return arguments
  }

  /// The fields that kubeadm fills in where the kubelet's configuration leaves them out
  /// (app/componentconfigs/kubelet.go).
  static let kubelet = [
    ("authentication.anonymous.enabled", "false"), ("authentication.webhook.enabled", "true"),
    ("authentication.x509.clientCAFile", "/etc/kubernetes/pki/ca.crt"),
    ("authorization.mode", "Webhook"), ("rotateCertificates", "true"),
  ]

  /// 1.18 to 1.22 still had a plain port, which kubeadm closed.
  static func closePlainPort(_ arguments: inout InstallerArguments, _ version: Version?) {
    guard let version, version >= Version(major: 1, minor: 18),
      version < Version(major: 1, minor: 23)
    else { return }
    arguments.set("port", "0")
  }

  private static func folder(_ cluster: Node) -> String {
    cluster["certificatesDir"]?.text ?? "/etc/kubernetes/pki"
  }

  private static func domain(_ cluster: Node) -> String {
    cluster["networking"]["dnsDomain"]?.text ?? "cluster.local"
  }

  private static func bindPort(_ setup: KubeadmReader.Setup) -> String {
    (setup.initial["localAPIEndpoint"] ?? setup.join["controlPlane"]["localAPIEndpoint"])[
      "bindPort"]?
      .text ?? "6443"
  }

  private static func extraNames(_ part: Node?) -> [String] {
    let extras = part["extraArgs"]
    return extras.entries.map(\.key) + extras.items.compactMap { $0["name"]?.text }
  }
}
