import Flags
import Kubernetes
import Text

/// Kubespray, which runs kubeadm from Ansible (github.com/kubernetes-sigs/kubespray, v2.18 to
/// v2.31).
enum Kubespray: InstallerFacts {
  static let name = "Kubespray"
  static let marks = InstallerMarks(
    documents: [InstallerDocuments.kubespray: "variables of Kubespray"],
    certificates: ["/etc/kubernetes/ssl"],
    values: ["/etc/kubernetes/ssl/front-proxy-client.crt"],
    paths: ["group_vars/k8s_cluster/", "group_vars/k8s-cluster/"])

  private static let pki = "/etc/kubernetes/ssl"
  private static let document = "group_vars"
  private static let step = "run ansible-playbook cluster.yml"
  /// `cluster.yml` leaves the static pods of a running cluster as they are
  /// (roles/kubernetes/control-plane/tasks/kubeadm-setup.yml, `upgrade_cluster_setup`).
  private static let upgrade =
    "run ansible-playbook upgrade-cluster.yml with the current kube_version"

  static func options(of program: Program, in _: [Object] = []) -> OptionMapping? {
    switch program {
    case .kubeAPIServer: apiServer
    case .kubeControllerManager: controllerManager
    case .kubeScheduler: scheduler
    case .kubelet: kubelet
    case .etcd: etcd
    case .kubeProxy:
      OptionMapping(
        document,
        keys: [
          "proxy-mode": "kube_proxy_mode",
          "metrics-bind-address": "kube_proxy_metrics_bind_address",
        ], step: upgrade + ", and kubectl -n kube-system rollout restart daemonset kube-proxy")
    case .cloudControllerManager: nil
    }
  }

  /// Variables by which a file of `group_vars` is known to be Kubespray's; other roles have some of
  /// the rest.
  static let variables: Set<String> = {
    let mappings = Program.allCases.compactMap { options(of: $0) }
    let names = mappings.flatMap { $0.keys.map(\.key.path) + [$0.arguments?.path ?? ""] }
    let others = [
      "kube_version", "kube_network_plugin", "etcd_deployment_type",
      "kubeadm_patches", "loadbalancer_apiserver_localhost", KubesprayReader.workerFlags,
    ]
    let own = names.filter { $0.hasPrefix("kube") || $0.hasPrefix("etcd_") } + others
    return Set(
      own + ["authorization_modes", "loadbalancer_apiserver", "loadbalancer_apiserver_port"])
  }()

  /// Whether a file with these variables is Kubespray's. Roles for RKE2 and k3s borrow some names.
  static func owns(variables names: [String]) -> Bool {
    names.contains(where: variables.contains)
      && !names.contains { $0 == "rke2_version" || $0 == "k3s_version" }
  }

  /// roles/kubernetes/control-plane/templates/kubeadm-config.v1beta4.yaml.j2.
  private static let apiServer = OptionMapping(
    document,
    keys: [
      "anonymous-auth": "kube_api_anonymous_auth",
      "authorization-config": .on(
        "kube_apiserver_use_authorization_config_file",
        "/etc/kubernetes/apiserver-authorization-config-v1.yaml"),
      "authorization-mode": .list("authorization_modes"),
      "authentication-config": .on(
        "kube_apiserver_use_authentication_config_file",
        "/etc/kubernetes/apiserver-authentication-config-v1beta1.yaml"),
      "bind-address": "kube_apiserver_bind_address", "secure-port": "kube_apiserver_port",
      "enable-admission-plugins": .list("kube_apiserver_enable_admission_plugins"),
      "disable-admission-plugins": .list("kube_apiserver_disable_admission_plugins"),
      "admission-control-config-file": .on(
        "kube_apiserver_admission_control_config_file",
        "/etc/kubernetes/admission-controls.yaml"),
      "default-not-ready-toleration-seconds":
        "kube_apiserver_pod_eviction_not_ready_timeout_seconds",
      "default-unreachable-toleration-seconds":
        "kube_apiserver_pod_eviction_unreachable_timeout_seconds",
      "etcd-compaction-interval": "kube_apiserver_etcd_compaction_interval",
      "etcd-servers-overrides": .on(
        "etcd_events_cluster_enabled", "/events#https://127.0.0.1:2383"),
      "service-cluster-ip-range": "kube_service_addresses",
      "service-node-port-range": "kube_apiserver_node_port_range",
      "kubelet-preferred-address-types": "kubelet_preferred_address_types",
      "profiling": "kube_profiling", "request-timeout": "kube_apiserver_request_timeout",
      "enable-aggregator-routing": "kube_api_aggregator_routing",
      // `false` omits the flag, whose default is true.
      "service-account-lookup": .on("kube_apiserver_service_account_lookup", "true"),
      "oidc-issuer-url": "kube_oidc_url", "oidc-client-id": "kube_oidc_client_id",
      "encryption-provider-config": .on(
        "kube_encrypt_secret_data", "\(pki)/secrets_encryption.yaml"),
      "runtime-config": .list("kube_api_runtime_config"),
      "audit-policy-file": .on(
        "kubernetes_audit", "/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml"),
      "audit-policy-file": .on(
        "kubernetes_audit_webhook", "/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml"),
      "audit-log-path": "audit_log_path",
      "audit-log-path": .on("kubernetes_audit", "/var/log/audit/kube-apiserver-audit.log"),
      "audit-log-maxage": "audit_log_maxage", "audit-log-maxbackup": "audit_log_maxbackups",
      "audit-log-maxsize": "audit_log_maxsize",
      "audit-webhook-config-file": .on(
        "kubernetes_audit_webhook",
        "/etc/kubernetes/audit-policy/apiserver-audit-webhook-config.yaml"),
      "audit-webhook-mode": "audit_webhook_mode",
      "feature-gates": .list("kube_apiserver_feature_gates"),
      "feature-gates": .list("kube_feature_gates"),
      "tls-min-version": "tls_min_version", "tls-cipher-suites": .list("tls_cipher_suites"),
      "event-ttl": "event_ttl_duration",
      "kubelet-certificate-authority": .on(
        "kubelet_rotate_server_certificates", "\(pki)/ca.crt"),
      "token-auth-file": .on("kube_token_auth", "/etc/kubernetes/tokens/known_tokens.csv"),
    ],
    arguments: .init("kube_kubeadm_apiserver_extra_args", .map),
    step: upgrade)

  private static let controllerManager = OptionMapping(
    document,
    keys: [
      "node-monitor-grace-period": "kube_controller_node_monitor_grace_period",
      "node-monitor-period": "kube_controller_node_monitor_period",
      "cluster-cidr": "kube_pods_subnet", "service-cluster-ip-range": "kube_service_addresses",
      "node-cidr-mask-size-ipv4": "kube_network_node_prefix",
      "node-cidr-mask-size-ipv6": "kube_network_node_prefix_ipv6",
      "profiling": "kube_profiling",
      "terminated-pod-gc-threshold": "kube_controller_terminated_pod_gc_threshold",
      "bind-address": "kube_controller_manager_bind_address",
      "leader-elect-lease-duration": "kube_controller_manager_leader_elect_lease_duration",
      "leader-elect-renew-deadline": "kube_controller_manager_leader_elect_renew_deadline",
      "feature-gates": .list("kube_controller_feature_gates"),
      "feature-gates": .list("kube_feature_gates"),
      "tls-min-version": "tls_min_version", "tls-cipher-suites": .list("tls_cipher_suites"),
    ],
    arguments: .init("kube_kubeadm_controller_extra_args", .map),
    step: upgrade)

  private static let scheduler = OptionMapping(
    document,
    keys: [
      "bind-address": "kube_scheduler_bind_address", "profiling": "kube_profiling",
      "leader-elect-lease-duration": "kube_scheduler_leader_elect_lease_duration",
      "leader-elect-renew-deadline": "kube_scheduler_leader_elect_renew_deadline",
      "feature-gates": .list("kube_scheduler_feature_gates"),
      "feature-gates": .list("kube_feature_gates"),
      "tls-min-version": "tls_min_version", "tls-cipher-suites": .list("tls_cipher_suites"),
    ],
    arguments: .init("kube_kubeadm_scheduler_extra_args", .map),
    step: upgrade)

  /// roles/kubernetes/node/templates/kubelet-config.v1beta1.yaml.j2.
  private static let kubelet = OptionMapping(
    document,
    keys: [
      "failSwapOn": "kubelet_fail_swap_on", "memorySwap.swapBehavior": "kubelet_swap_behavior",
      "authentication.webhook.enabled": "kubelet_authentication_token_webhook",
      "authorization.mode": .on(
        "kubelet_authorization_mode_webhook", "Webhook", off: "AlwaysAllow"),
      "cgroupDriver": "kubelet_cgroup_driver",
      "enforceNodeAllocatable": "kubelet_enforce_node_allocatable",
      "containerLogMaxFiles": "kubelet_logfiles_max_nr",
      "containerLogMaxSize": "kubelet_logfiles_max_size", "maxPods": "kubelet_max_pods",
      "podPidsLimit": "kubelet_pod_pids_limit", "readOnlyPort": "kube_read_only_port",
      "protectKernelDefaults": "kubelet_protect_kernel_defaults",
      "rotateCertificates": "kubelet_rotate_certificates",
      "serverTLSBootstrap": "kubelet_rotate_server_certificates",
      "kubeReserved": .on("kube_reserved", "cpu=100m,memory=256Mi"),
      "systemReserved": .on("system_reserved", "cpu=500m,memory=512Mi"),
      "kubeReservedCgroup": .on("kube_reserved", "/kube.slice"),
      "systemReservedCgroup": .on("system_reserved", "/system.slice"),
      "evictionHard": "eviction_hard", "featureGates": .list("kubelet_feature_gates"),
      "featureGates": .list("kube_feature_gates"), "tlsMinVersion": "tls_min_version",
      "tlsCipherSuites": .list("tls_cipher_suites"),
      "eventRecordQPS": "kubelet_event_record_qps",
      "shutdownGracePeriod": "kubelet_shutdown_grace_period",
      "shutdownGracePeriodCriticalPods": "kubelet_shutdown_grace_period_critical_pods",
      "streamingConnectionIdleTimeout": "kubelet_streaming_connection_idle_timeout",
      "imageGCHighThresholdPercent": "kubelet_image_gc_high_threshold",
      "imageGCLowThresholdPercent": "kubelet_image_gc_low_threshold",
      "makeIPTablesUtilChains": "kubelet_make_iptables_util_chains",
      "seccompDefault": "kubelet_seccomp_default",
      "maxParallelImagePulls": "kubelet_max_parallel_image_pulls",
    ],
    arguments: .init(
      "kubelet_config_extra_args", .fields,
      writtenLater: [
        "featureGates", "tlsMinVersion", "tlsCipherSuites", "eventRecordQPS", "shutdownGracePeriod",
        "shutdownGracePeriodCriticalPods", "memorySwap", "streamingConnectionIdleTimeout",
        "imageGCHighThresholdPercent", "imageGCLowThresholdPercent", "makeIPTablesUtilChains",
        "seccompDefault", "maxParallelImagePulls",
      ]), step: step)

  /// roles/etcd/templates/etcd.env.j2.
  private static let etcd = OptionMapping(
    document,
    keys: [
      "data-dir": "etcd_data_dir", "metrics": "etcd_metrics",
      "listen-metrics-urls": "etcd_listen_metrics_urls",
      "election-timeout": "etcd_election_timeout",
      "heartbeat-interval": "etcd_heartbeat_interval",
      "auto-compaction-retention": "etcd_compaction_retention",
      "snapshot-count": "etcd_snapshot_count",
      "quota-backend-bytes": "etcd_quota_backend_bytes",
      "max-request-bytes": "etcd_max_request_bytes", "log-level": "etcd_log_level",
      "max-snapshots": "etcd_max_snapshots", "max-wals": "etcd_max_wals",
      "client-cert-auth": "etcd_secure_client", "peer-client-cert-auth": "etcd_peer_client_auth",
      "cipher-suites": .list("etcd_tls_cipher_suites"),
      "experimental-initial-corrupt-check": "etcd_experimental_initial_corrupt_check",
    ],
    // The template always writes the experimental flag for a corruption check, beside which etcd
    // refuses the gate (etcd, server/etcdmain/config.go, SetFeatureGatesFromExperimentalFlags).
    arguments: .init("etcd_extra_vars", .variables, refused: ["ETCD_FEATURE_GATES"]),
    step: "\(step), one etcd host at a time (if kubeadm runs etcd, upgrade-cluster.yml)")
}

// What the roles set where no variable says otherwise.
extension Kubespray {
  static func apiServer(
    _ variables: KubesprayReader.Variables, _ machine: AnsibleInventory.Machine?,
    at location: Location
  ) -> InstallerArguments {
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "allow-privileged": "true", "anonymous-auth": "true", "authorization-mode": "Node,RBAC",
      "bind-address": "::", "client-ca-file": "\(pki)/ca.crt",
      "enable-admission-plugins": "NodeRestriction", "enable-bootstrap-token-auth": "true",
      "endpoint-reconciler-type": "lease", "etcd-cafile": "/etc/ssl/etcd/ssl/ca.pem",
      "etcd-certfile": "/etc/ssl/etcd/ssl/node.pem", "event-ttl": "1h0m0s",
      "etcd-keyfile": "/etc/ssl/etcd/ssl/node-key.pem",
      "kubelet-client-certificate": "\(pki)/apiserver-kubelet-client.crt",
      "kubelet-client-key": "\(pki)/apiserver-kubelet-client.key", "profiling": "false",
      "proxy-client-cert-file": "\(pki)/front-proxy-client.crt",
      "proxy-client-key-file": "\(pki)/front-proxy-client.key",
      "requestheader-allowed-names": "front-proxy-client",
      "requestheader-client-ca-file": "\(pki)/front-proxy-ca.crt", "request-timeout": "1m0s",
      "secure-port": "6443", "service-account-key-file": "\(pki)/sa.pub",
      "service-account-lookup": "true", "service-account-signing-key-file": "\(pki)/sa.key",
      "service-cluster-ip-range": "10.233.0.0/18", "tls-cert-file": "\(pki)/apiserver.crt",
      "tls-private-key-file": "\(pki)/apiserver.key",
    ])
    // kubeadm's own.
    let domain = variables.text("dns_domain") ?? "cluster.local"
    arguments.set("service-account-issuer", "https://kubernetes.default.svc.\(domain)")
    if let address = machine?.address { arguments.set("advertise-address", address) }
    if variables.isOn("kubernetes_audit") {
      arguments.set([
        "audit-log-maxage": "30", "audit-log-maxbackup": "10", "audit-log-maxsize": "100",
      ])
    }
    // Files take the place of the flags.
    if variables.isOn("kube_apiserver_use_authentication_config_file") {
      arguments.remove("anonymous-auth")
    }
    if variables.isOn("kube_apiserver_use_authorization_config_file") {
      arguments.remove("authorization-mode")
    }
    return arguments
  }

  static func controllerManager(at location: Location) -> InstallerArguments {
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "bind-address": "::", "cluster-signing-cert-file": "\(pki)/ca.crt",
      "cluster-signing-key-file": "\(pki)/ca.key", "leader-elect": "true",
      "node-monitor-grace-period": "40s", "node-monitor-period": "5s", "profiling": "false",
      "root-ca-file": "\(pki)/ca.crt", "service-account-private-key-file": "\(pki)/sa.key",
      "terminated-pod-gc-threshold": "12500", "use-service-account-credentials": "true",
      "kubeconfig": "/etc/kubernetes/controller-manager.conf",
    ])
    return arguments
  }

  static func scheduler(at location: Location) -> InstallerArguments {
    var arguments = InstallerArguments(at: location)
    arguments.set([
      "bind-address": "::", "kubeconfig": "/etc/kubernetes/scheduler.conf",
      "leader-elect": "true", "profiling": "false",
    ])
    return arguments
  }

  static func etcd(_ machine: AnsibleInventory.Machine, name: String) -> InstallerArguments {
    let ssl = "/etc/ssl/etcd/ssl"
    let address = machine.variables["etcd_address"] ?? machine.address ?? machine.name
    var arguments = InstallerArguments(at: machine.location)
    arguments.set([
      "name": name, "advertise-client-urls": "https://\(address):2379",
      "cert-file": "\(ssl)/member-\(machine.name).pem", "client-cert-auth": "true",
      "data-dir": "/var/lib/etcd", "election-timeout": "5000", "heartbeat-interval": "250",
      "experimental-initial-corrupt-check": "true",
      "initial-advertise-peer-urls": "https://\(address):2380",
      "key-file": "\(ssl)/member-\(machine.name)-key.pem",
      "listen-client-urls": "https://\(address):2379,https://127.0.0.1:2379",
      "listen-peer-urls": "https://\(address):2380",
      "peer-cert-file": "\(ssl)/member-\(machine.name).pem", "peer-client-cert-auth": "true",
      "peer-key-file": "\(ssl)/member-\(machine.name)-key.pem",
      "peer-trusted-ca-file": "\(ssl)/ca.pem", "snapshot-count": "100000",
      "trusted-ca-file": "\(ssl)/ca.pem", "auto-compaction-retention": "8",
    ])
    return arguments
  }

  /// The fields of the KubeletConfiguration.
  static func kubelet(_ version: Version?) -> [(String, String)] {
    let fields = [
      ("authentication.anonymous.enabled", "false"), ("authentication.webhook.enabled", "true"),
      ("authentication.x509.clientCAFile", "\(pki)/ca.crt"), ("authorization.mode", "Webhook"),
      ("protectKernelDefaults", "true"), ("rotateCertificates", "true"), ("readOnlyPort", "0"),
      ("shutdownGracePeriod", "60s"), ("shutdownGracePeriodCriticalPods", "20s"),
    ]
    // v2.21 to v2.25, for Kubernetes 1.23 to 1.29, reserve resources only when they are asked to.
    let minor = version?.minor ?? .max
    if (23...29).contains(minor) { return fields }
    let ofSystem = minor >= 31 ? [("systemReserved", "cpu=500m,memory=512Mi")] : []
    return fields + [("kubeReserved", "cpu=100m,memory=256Mi")] + ofSystem
  }
}
