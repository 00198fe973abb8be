import Flags
import Kubernetes
import Text
import YAML

/// kops, whose nodeup writes the files of each machine (github.com/kubernetes/kops,
/// pkg/model/components and nodeup/pkg/model).
enum Kops: InstallerFacts {
  static let name = "kops"
  static let document = "the Cluster (kops edit cluster)"
  static let marks = InstallerMarks(
    groups: ["kops.k8s.io"], documents: [InstallerDocuments.nodeup: "a nodeup configuration"],
    nodeKeys: ["kops.k8s.io/"],
    images: [
      "etcdadm/etcd-manager", "kops/kops-", "kops/dns-controller", "kops/kube-", "kops/channels",
      "kops/etcd",
    ],
    values: ["/srv/kubernetes/kube-apiserver/", "/srv/kubernetes/server.cert"],
    paths: ["/kubernetes/kops-controller/"])

  /// nodeup/pkg/model/kubelet.go.
  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    ["node-labels", "register-with-taints"].contains(setting.name)
  }

  /// Without a version, a Cluster is a template or a patch.
  static func knownSettings(of component: DescribedComponent) -> KnownSettings {
    component.version == nil ? .given : .usual(for: component.program)
  }

  static func options(of program: Program, in _: [Object] = []) -> OptionMapping? {
    mappings[program]
  }

  private static let mappings: [Program: OptionMapping] = {
    var mappings: [Program: OptionMapping] = [:]
    for program in Program.allCases { mappings[program] = mapping(program) }
    return mappings
  }()

  private static func mapping(_ program: Program) -> OptionMapping {
    let step = "run kops update cluster --yes and kops rolling-update cluster --yes"
    switch program {
    case .etcd:
      // etcd-manager hands the variables through.
      var variables = OptionMapping.ArgumentList("spec.etcdClusters[].manager.env", .variables)
      variables.hasPairs = true
      return OptionMapping("the Cluster", arguments: variables, step: step)
    case .kubeAPIServer:
      return OptionMapping(document, keys: apiServer, more: fields(of: program), step: step)
    case .kubelet:
      return OptionMapping(document, keys: kubelet, more: fields(of: program), step: step)
    default: return OptionMapping(document, more: fields(of: program), step: step)
    }
  }

  /// The fields of componentconfig.go, which are called as their flags.
  private static func fields(of program: Program) -> [(option: String, key: OptionMapping.Key)] {
    KopsFields.all(program).compactMap { flag, field in
      // nodeup moves it to enable-admission-plugins (nodeup/pkg/model/kube_apiserver.go).
      if flag == "admission-control" { return nil }
      let path = "\(section(of: program)).\(field)"
      var key = OptionMapping.Key(path)
      if lists.contains(flag) { key = .list(path) }
      if rates.contains(flag) { key = .init(path, .quantity) }
      // pkg/flagbuilder/build_flags.go, with the tags `flag-empty` and `flag-include-empty`.
      if flag != "resolv-conf" { key.omitted = flag.hasSuffix("requests-inflight") ? "0" : "" }
      if program == .kubeAPIServer {
        key.isOverwritten = overwritten.contains(flag)
        key.isAdvised = !key.isOverwritten && !derived.contains(flag)
      }
      return (flag, key)
    }
  }

  /// The part of the Cluster that a program's fields stand in.
  static func section(of program: Program) -> String {
    switch program {
    case .kubeAPIServer: "spec.kubeAPIServer"
    case .kubeControllerManager: "spec.kubeControllerManager"
    case .kubeScheduler: "spec.kubeScheduler"
    case .kubeProxy: "spec.kubeProxy"
    case .kubelet: "spec.kubelet"
    case .cloudControllerManager: "spec.cloudControllerManager"
    case .etcd: "spec.etcdClusters"
    }
  }

  /// What is set elsewhere than in the field of its name (apiserver.go, BuildOptions).
  private static let apiServer: KeyValuePairs<String, OptionMapping.Key> = [
    "authorization-mode": .unadvised("spec.kubeAPIServer.authorizationMode"),
    "authorization-mode": .init("spec.authorization.alwaysAllow", .choice("AlwaysAllow")),
    "authorization-mode": .init(
      "spec.authorization.rbac", .choice("Node,RBAC"),
      note: "or change spec.kubeAPIServer.authorizationMode if that is set"),
    "enable-admission-plugins": .unadvised("spec.kubeAPIServer.admissionControl"),
    "enable-admission-plugins": .unadvised("spec.kubeAPIServer.enableAdmissionPlugins"),
    "enable-admission-plugins": .init(
      "spec.kubeAPIServer.appendAdmissionPlugins", .addition,
      note: "or change enableAdmissionPlugins if that is set"),
    "service-cluster-ip-range": "spec.networking.serviceClusterIPRange",
    "service-cluster-ip-range": "spec.serviceClusterIPRange",
    "encryption-provider-config": .init(
      "spec.encryptionConfig", .on("/srv/kubernetes/encryptionconfig.yaml"),
      note: "and kops create secret encryptionconfig"),
    // nodeup mounts this folder into the API server's pod.
    "admission-control-config-file": .init(
      "spec.kubeAPIServer.admissionControlConfigFile",
      note: "using spec.fileAssets to put the file in /srv/kubernetes/kube-apiserver"),
  ]

  /// Fields of the kubelet that have no flag and go into its configuration file.
  private static let kubelet: KeyValuePairs<String, OptionMapping.Key> = [
    "shutdownGracePeriod": "spec.kubelet.shutdownGracePeriod",
    "shutdownGracePeriodCriticalPods": "spec.kubelet.shutdownGracePeriodCriticalPods",
    "imageMinimumGCAge": "spec.kubelet.imageMinimumGCAge",
    "imageMaximumGCAge": "spec.kubelet.imageMaximumGCAge",
    "maxParallelImagePulls": "spec.kubelet.maxParallelImagePulls",
    "memorySwap.swapBehavior": "spec.kubelet.memorySwapBehavior",
    "nodeLeaseDurationSeconds": "spec.kubelet.nodeLeaseDurationSeconds",
  ]

  /// Flags whose fields are lists.
  private static let lists: Set<String> = [
    "allowed-unsafe-sysctls", "api-audiences", "controllers",
    "disable-admission-plugins", "enable-admission-plugins", "kubelet-preferred-address-types",
    "tls-cipher-suites",
  ]

  /// Flags whose fields are quantities.
  private static let rates: Set<String> = [
    "audit-webhook-batch-throttle-qps", "kube-api-qps", "horizontal-pod-autoscaler-tolerance",
  ]

  /// What nodeup writes over whatever the Cluster says (nodeup/pkg/model/kube_apiserver.go).
  private static let overwritten: Set<String> = [
    "etcd-cafile", "etcd-certfile", "etcd-keyfile", "kubelet-client-certificate",
    "kubelet-client-key", "proxy-client-cert-file", "proxy-client-key-file",
    "requestheader-client-ca-file", "tls-cert-file", "tls-private-key-file",
  ]

  /// What apiserver.go assigns. These are only defaults: kops then applies the user's Cluster again
  /// (upup/pkg/fi/loader/options_loader.go, iterate).
  private static let derived: Set<String> = [
    "allow-privileged", "authorization-mode", "bind-address", "enable-admission-plugins",
    "etcd-servers", "etcd-servers-overrides", "insecure-bind-address", "insecure-port",
    "requestheader-allowed-names", "requestheader-extra-headers-prefix",
    "requestheader-group-headers", "requestheader-username-headers", "secure-port",
    "service-cluster-ip-range", "v",
  ]
}

// What kops and nodeup set themselves.
extension Kops {
  private static let own = "/srv/kubernetes/kube-apiserver"

  static func apiServer(_ spec: Node?, at location: Location) -> InstallerArguments {
    var arguments = InstallerArguments(at: location)
    arguments.set([
      // Without spec.authorization it depends on the version of kops: AlwaysAllow before its PR 18431.
      "authorization-mode": "$(AUTHORIZATION)",
      "allow-privileged": "true", "anonymous-auth": "false",
      "bind-address": "0.0.0.0", "client-ca-file": "/srv/kubernetes/ca.crt",
      "enable-admission-plugins": plugins, "etcd-cafile": "\(own)/etcd-ca.crt",
      "etcd-certfile": "\(own)/etcd-client.crt", "etcd-keyfile": "\(own)/etcd-client.key",
      "etcd-servers": "https://127.0.0.1:4001",
      "etcd-servers-overrides": "/events#https://127.0.0.1:4002",
      "kubelet-client-certificate": "\(own)/kubelet-api.crt",
      "kubelet-client-key": "\(own)/kubelet-api.key",
      "kubelet-preferred-address-types": "InternalIP,Hostname,ExternalIP",
      "proxy-client-cert-file": "\(own)/apiserver-aggregator.crt",
      "proxy-client-key-file": "\(own)/apiserver-aggregator.key",
      "requestheader-allowed-names": "aggregator",
      "requestheader-client-ca-file": "\(own)/apiserver-aggregator-ca.crt", "secure-port": "443",
      "service-account-key-file": "\(own)/service-account.pub",
      "service-account-signing-key-file": "\(own)/service-account.key",
      "storage-backend": "etcd3", "tls-cert-file": "\(own)/server.crt",
      "tls-private-key-file": "\(own)/server.key",
    ])
    guard let spec else { return arguments }
    // Only etcdClusters says whether events have a cluster of their own.
    if !spec["etcdClusters"].items.contains(where: { $0["name"]?.text == "events" }) {
      arguments.remove("etcd-servers-overrides")
    }
    return arguments
  }

  /// Sets the issuer that kops chooses where the Cluster names none
  /// (pkg/model/components/discovery.go).
  static func setIssuer(
    _ arguments: inout InstallerArguments, _ spec: Node, clusterName: String
  ) {
    guard spec["kubeAPIServer"]["serviceAccountIssuer"]?.text == nil else { return }
    let place = spec.keyLocation("serviceAccountIssuerDiscovery") ?? arguments.location
    let discovery = spec["serviceAccountIssuerDiscovery"]
    if let store = discovery["discoveryStore"]?.text, !store.isEmpty {
      arguments.give("service-account-issuer", address(ofStore: store), at: place)
    } else if let url = discovery["discoveryService"]["url"]?.text {
      arguments.give("service-account-issuer", url, at: place)
    } else {
      arguments.set("service-account-issuer", "https://api.internal.\(clusterName)")
    }
  }

  /// Where the objects of a store can be read by everybody.
  private static func address(ofStore store: String) -> String {
    let path = store.pieces("/").dropFirst().map { String($0) }
    guard let bucket = path.first else { return store }
    let rest = path.dropFirst().map { "/\($0)" }.joined()
    if store.hasPrefix("s3://") { return "https://\(bucket).s3.amazonaws.com\(rest)" }
    if store.hasPrefix("gs://") { return "https://storage.googleapis.com/\(bucket)\(rest)" }
    return "https://\(bucket)\(rest)"
  }

  static func controllerManager(at location: Location) -> InstallerArguments {
    let own = "/srv/kubernetes/kube-controller-manager"
    let kubeconfig = "/var/lib/kube-controller-manager/kubeconfig"
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "allocate-node-cidrs": "true", "authentication-kubeconfig": kubeconfig,
      "authorization-kubeconfig": kubeconfig, "cluster-signing-cert-file": "\(own)/ca.crt",
      "cluster-signing-key-file": "\(own)/ca.key", "kubeconfig": kubeconfig,
      "leader-elect": "true", "root-ca-file": "/srv/kubernetes/ca.crt",
      "service-account-private-key-file": "\(own)/service-account.key",
      "tls-cert-file": "\(own)/server.crt", "tls-private-key-file": "\(own)/server.key",
      "use-service-account-credentials": "true",
    ])
    return arguments
  }

  static func scheduler(at location: Location) -> InstallerArguments {
    let own = "/srv/kubernetes/kube-scheduler"
    let kubeconfig = "/var/lib/kube-scheduler/kubeconfig"
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "authentication-kubeconfig": kubeconfig, "authorization-kubeconfig": kubeconfig,
      "leader-elect": "true", "tls-cert-file": "\(own)/server.crt",
      "tls-private-key-file": "\(own)/server.key",
    ])
    return arguments
  }

  /// nodeup writes a configuration file; authentication is as its defaults have it.
  static func kubelet(_ version: Version?, at location: Location) -> InstallerArguments {
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "anonymous-auth": "false", "authentication-token-webhook": "true",
      "authorization-mode": "Webhook", "client-ca-file": "/srv/kubernetes/ca.crt",
      "kubeconfig": "/var/lib/kubelet/kubeconfig",
      "pod-manifest-path": "/etc/kubernetes/manifests", "protect-kernel-defaults": "true",
      "tls-cert-file": "/srv/kubernetes/kubelet-server.crt",
      "tls-private-key-file": "/srv/kubernetes/kubelet-server.key",
    ])
    guard let version, version < Version(major: 1, minor: 23) else { return arguments }
    // kops writes the file since 1.23. Before, the flags have their open defaults, but a newer kops
    // may have set up the cluster (nodeup/pkg/model/kubelet.go).
    arguments.set(["anonymous-auth": "$(ANONYMOUS)", "read-only-port": "$(PORT)"])
    if version < Version(major: 1, minor: 19) {
      arguments.set(["authorization-mode": "AlwaysAllow", "authentication-token-webhook": "false"])
    }
    return arguments
  }

  /// The fields of the kubelet's file (kubelet.go). Kubernetes shuts nodes down gracefully since
  /// 1.21, and on AWS' own network kops turns that off.
  static func kubeletFields(_ version: Version?, spec: Node?) -> [(String, String)] {
    let networking = spec["networking"]
    var fields: [(String, String)] = []
    guard let version, version >= Version(major: 1, minor: 21) else { return fields }
    let lingers = networking["amazonvpc"] == nil && networking["amazonVPC"] == nil
    fields.append(("shutdownGracePeriod", lingers ? "30s" : "0s"))
    if spec != nil, spec["kubelet"]["shutdownGracePeriod"] == nil {
      fields.append(("shutdownGracePeriodCriticalPods", lingers ? "10s" : "0s"))
    }
    if version >= Version(major: 1, minor: 24) { fields.append(("cgroupDriver", "systemd")) }
    return fields
  }

  private static let plugins =
    "DefaultStorageClass,DefaultTolerationSeconds,LimitRanger,MutatingAdmissionWebhook,"
    + "NamespaceLifecycle,NodeRestriction,ResourceQuota,RuntimeClass,ServiceAccount,"
    + "ValidatingAdmissionWebhook"
}
