import Flags
import Inventory
import Testing

@Suite struct InstallerSettingsTests {
  private func setting(
    _ installer: Installer, _ option: String, _ value: String? = nil, of program: Program
  ) -> String? {
    installer.setting([.set(option, to: value)], of: program)
  }

  @Test(arguments: [
    (
      Installer.kubeadm,
      "With kubeadm, set audit-log-maxage: \"30\" in apiServer.extraArgs of the "
        + "kubeadm-config ConfigMap in kube-system. Then run kubeadm init phase control-plane apiserver --config "
        + "FILE on one host at a time, where FILE has that configuration and the host's "
        + "InitConfiguration. This discards manual edits to the manifest."
    ),
    (
      .kops,
      "With kops, set spec.kubeAPIServer.auditLogMaxAge: 30 in the Cluster (kops edit cluster). Then run "
        + "kops update cluster --yes and kops rolling-update cluster --yes."
    ),
    (
      .kubespray,
      "With Kubespray, set audit_log_maxage: 30 in group_vars. Then run ansible-playbook upgrade-cluster.yml "
        + "with the current kube_version."
    ),
    (
      .rke2,
      "With RKE2, set audit-log-maxage=30 in kube-apiserver-arg of /etc/rancher/rke2/config.yaml. Then run "
        + "systemctl restart rke2-server (rke2-agent on workers), one host at a time."
    ),
    (
      .minikube,
      "With minikube, set --extra-config=apiserver.audit-log-maxage=30 in the flags of minikube start. "
        + "Then run it again."
    ),
  ])
  func flagsOfTheAPIServer(_ installer: Installer, _ sentence: String) {
    #expect(setting(installer, "audit-log-maxage", "30", of: .kubeAPIServer) == sentence)
  }

  @Test func kubeletsAreSetByFieldsWhereTheirFileIs() throws {
    let kubeadm = try #require(setting(.kubeadm, "read-only-port", "0", of: .kubelet))
    #expect(kubeadm.hasPrefix("With kubeadm, set readOnlyPort: 0 in the kubelet-config ConfigMap"))
    let clusterAPI = try #require(setting(.clusterAPI, "read-only-port", "0", of: .kubelet))
    #expect(clusterAPI.hasPrefix("With Cluster API, set read-only-port: \"0\" in kubeletExtraArgs"))
  }

  @Test func theCharmsGiveKubeProxyAFile() throws {
    let juju = try #require(setting(.juju, "proxy-mode", "nftables", of: .kubeProxy))
    #expect(juju.hasPrefix("With Charmed Kubernetes, set mode: nftables in proxy-extra-config"))
  }

  @Test func whatIsTakenAwayIsNamed() throws {
    let kubeadm = try #require(Installer.kubeadm.setting([.remove("max-pods")], of: .kubelet))
    #expect(
      kubeadm.hasPrefix("With kubeadm, remove maxPods from the kubelet-config ConfigMap in kube-"))
    let kubespray = try #require(
      Installer.kubespray.setting([.remove("token-auth-file")], of: .kubeAPIServer))
    #expect(kubespray.hasPrefix("With Kubespray, set kube_token_auth: false in group_vars"))
  }

  @Test func kubeadmHasAListOfArgumentsSinceV1beta4() throws {
    let text = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    let setting = try #require(
      Installer.kubeadm.setting(
        [.set("profiling", to: "false")], of: .kubeScheduler,
        in: Installers.cluster(["kubeadm.yaml": text]).configurations))
    #expect(
      setting.hasPrefix(
        "With kubeadm, set {name: profiling, value: \"false\"} in scheduler.extraArgs"))
  }

  @Test func fieldsWithoutAFlagAreNoArguments() {
    #expect(setting(.rke2, "shutdownGracePeriod", of: .kubelet) == nil)
    #expect(setting(.kubeadm, "shutdownGracePeriod", of: .kubelet) != nil)
  }

  @Test func variablesOfEtcdGoThroughItsManager() throws {
    let kops = try #require(setting(.kops, "quota-backend-bytes", "8589934592", of: .etcd))
    let pair = "{name: ETCD_QUOTA_BACKEND_BYTES, value: \"8589934592\"}"
    #expect(kops.contains("\(pair) in spec.etcdClusters[].manager.env"))
  }

  @Test func severalOptionsAreOneSentence() throws {
    let changes: [OptionChange] = [
      .set("audit-log-maxage", to: "30"), .set("audit-log-maxsize"),
      .set("goaway-chance", to: "0.001"),
    ]
    let kubespray = try #require(Installer.kubespray.setting(changes, of: .kubeAPIServer))
    #expect(
      kubespray.hasPrefix(
        "With Kubespray, set audit_log_maxage: 30 and audit_log_maxsize in group_vars, and set "
          + "goaway-chance: 0.001 in kube_kubeadm_apiserver_extra_args of group_vars. Then"))
  }

  @Test func oneSwitchMaySetSeveralOptions() throws {
    let changes: [OptionChange] = [.set("audit-policy-file"), .set("audit-log-path")]
    let kubespray = try #require(Installer.kubespray.setting(changes, of: .kubeAPIServer))
    #expect(kubespray.hasPrefix("With Kubespray, set kubernetes_audit: true in group_vars. Then"))
  }

  @Test func kopsHasItsOwnPlaces() throws {
    let mode = try #require(
      setting(.kops, "authorization-mode", "Node,RBAC", of: .kubeAPIServer))
    #expect(mode.hasPrefix("With kops, set spec.authorization: {rbac: {}} in the Cluster"))
    let plugins = try #require(setting(.kops, "enable-admission-plugins", of: .kubeAPIServer))
    #expect(plugins.hasPrefix("With kops, set spec.kubeAPIServer.appendAdmissionPlugins in the"))
    let limits = try #require(setting(.kops, "admission-control-config-file", of: .kubeAPIServer))
    #expect(
      limits.contains(
        "spec.fileAssets to put the file in /srv/kubernetes/kube-apiserver. Then run kops update cluster"
      ))
    // Written over whatever the Cluster says.
    #expect(setting(.kops, "etcd-cafile", of: .kubeAPIServer) == nil)
  }

  @Test(arguments: [
    (Program.kubeAPIServer, "etcd-cafile"), (.kubeAPIServer, "client-ca-file"),
    (.kubeAPIServer, "tls-cert-file"), (.kubeAPIServer, "service-account-key-file"),
    (.kubeControllerManager, "root-ca-file"), (.kubeScheduler, "config"), (.etcd, "data-dir"),
    (.kubelet, "protect-kernel-defaults"), (.kubelet, "anonymous-auth"), (.kubelet, "node-ip"),
  ])
  func whatTalosRefusesHasNoSetting(_ program: Program, _ flag: String) {
    #expect(setting(.talos, flag, of: program) == nil)
  }

  @Test(arguments: [
    (
      Program.kubeAPIServer, [OptionChange.set("profiling", to: "false")],
      "profiling: false in cluster.apiServer.extraArgs of the"
    ),
    (
      .kubeAPIServer, [.set("encryption-provider-config")],
      "cluster.secretboxEncryptionSecret in the"
    ),
    (
      .kubeAPIServer, [.set("audit-log-maxage", to: "30"), .set("audit-policy-file")],
      "audit-log-maxage: 30 in cluster.apiServer.extraArgs of the machine configuration, and "
        + "set cluster.apiServer.auditPolicy in the"
    ),
    (
      .kubelet, [.set("max-pods", to: "110")],
      "maxPods: 110 in machine.kubelet.extraConfig of the machine"
    ),
    (
      .kubelet, [.set("seccomp-default", to: "true")],
      "machine.kubelet.defaultRuntimeSeccompProfileEnabled: true in the machine"
    ),
  ])
  func talosHasFieldsOfItsOwn(
    _ program: Program, _ changes: [OptionChange], _ start: String
  ) throws {
    let setting = try #require(Installer.talos.setting(changes, of: program))
    #expect(setting.hasPrefix("With Talos Linux, set \(start)"))
  }

  @Test func talosHasADocumentForEachProgramSince114() throws {
    let text = "apiVersion: v1alpha1\nkind: KubeletConfig\nimage: kubelet:v1.36.0\n"
    let configurations = Installers.cluster(["cp.yaml": text]).configurations
    let setting = try #require(
      Installer.talos.setting(
        [.set("max-pods", to: "110")], of: .kubelet, in: configurations))
    #expect(setting.hasPrefix("With Talos Linux, set maxPods: 110 in KubeletConfig.config of the"))
  }

  @Test func kubespraysKubeletTakesFields() throws {
    #expect(
      setting(.kubespray, "pod-max-pids", "4096", of: .kubelet)
        == "With Kubespray, set kubelet_pod_pids_limit: 4096 in group_vars. Then run ansible-playbook "
        + "cluster.yml.")
    let file = try #require(setting(.kubespray, "tls-cert-file", of: .kubelet))
    #expect(
      file.hasPrefix("With Kubespray, set tlsCertFile in kubelet_config_extra_args of group_"))
    #expect(setting(.kubespray, "node-ip", of: .kubelet) == nil)
  }

  @Test func hostedControlPlanesAreSetInTheManagementCluster() throws {
    let changes: [OptionChange] = [.set("encryption-provider-config"), .set("tls-min-version")]
    let setting = try #require(Installer.hyperShift.setting(changes, of: .kubeAPIServer))
    #expect(
      setting.hasPrefix(
        "With OpenShift on HyperShift, set spec.secretEncryption and "
          + "spec.configuration.apiServer.tlsSecurityProfile in the HostedCluster"))
  }

  @Test(arguments: [Installer.systemd, .typhoon, .tectonic, .eks])
  func filesOnTheHostsNeedNoSentence(_ installer: Installer) {
    #expect(setting(installer, "profiling", "false", of: .kubeAPIServer) == nil)
  }

  @Test func whatAnOperatorKeepsToItselfHasNoSetting() {
    #expect(setting(.openShift, "profiling", "false", of: .kubeAPIServer) == nil)
    #expect(setting(.openShift, "audit-policy-file", of: .kubeAPIServer) != nil)
    #expect(setting(.kops, "no-such-flag", of: .kubeAPIServer) == nil)
  }
}
