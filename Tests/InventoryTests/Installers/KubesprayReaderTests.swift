import Flags
import Inventory
import Testing
import Text

@Suite struct KubesprayReaderTests {
  private let inventory = """
    # three masters
    [kube_control_plane]
    m1 ansible_host=192.0.2.1 ip=10.0.0.1 etcd_member_name=etcd1
    m2 ip=10.0.0.2 etcd_member_name=etcd2  # a comment=here
    m3 ip=10.0.0.3 etcd_member_name=etcd3

    [etcd:children]
    kube_control_plane

    [kube_node]
    w1 ip=10.0.0.9

    [all:vars]
    ansible_user=core
    """

  private let variables = """
    kube_version: 1.32.4
    kube_api_anonymous_auth: false
    kubernetes_audit: true
    audit_log_maxage: 90
    kube_encrypt_secret_data: true
    kube_cert_dir: "{{ kube_config_dir }}/ssl"
    kube_kubeadm_apiserver_extra_args: {goaway-chance: "0.001"}
    etcd_heartbeat_interval: 300
    kubelet_protect_kernel_defaults: true
    """
  private let path = "inventory/prod/group_vars/k8s_cluster/k8s-cluster.yml"

  private func cluster(_ inventory: String, _ name: String = "inventory/prod/hosts.ini") -> Cluster
  {
    Installers.cluster([name: inventory, path: variables])
  }

  @Test func theInventoryTellsWhatEachMachineIs() throws {
    let cluster = cluster(inventory)
    #expect(cluster.hosts.map(\.name) == ["m1", "m2", "m3", "w1"])
    #expect(cluster.controlPlaneHosts.map(\.name) == ["m1", "m2", "m3"])
    #expect(cluster.etcd.main?.members.map(\.name) == ["etcd1", "etcd2", "etcd3"])
    #expect(cluster.etcd.main?.members.first?.peerURLs == ["https://10.0.0.1:2380"])
    #expect(cluster.host(named: "w1")?.components.map(\.program) == [.kubelet])
    #expect(cluster.version == Version("1.32.4"))
    let server = try #require(cluster.host(named: "m2")?.component(.kubeAPIServer))
    #expect(server.location.description == "inventory/prod/hosts.ini:4:1")
    #expect(server["advertise-address"].value == "10.0.0.2")
  }

  @Test func otherPlaybooksHaveTheSameGroups() {
    let groups = "[kube_control_plane]\nm1\n\n[kube_node]\nw1\n"
    #expect(
      Installers.cluster(["hosts.ini": groups]).listedControlPlanes.map(\.tool) == [.otherAnsible])
    let mixed = groups + "[etcd]\nm1\n[k3s_cluster]\nedge\n"
    #expect(Installers.cluster(["hosts.ini": mixed]).apiServers.count == 1)
    #expect(Installers.cluster(["hosts.ini": groups + "[etcd]\nm1\n"]).apiServers.count == 1)
    let k3s = Installers.cluster([
      "hosts.ini": groups + "[etcd]\nm1\n[k3s_cluster:children]\nkube_control_plane\nkube_node\n"
    ])
    #expect(k3s.hosts.isEmpty)
    #expect(k3s.listedControlPlanes.map(\.hosts) == [["m1"]])
  }

  @Test func anInventoryWithoutHostsIsPassedOver() {
    let sample = "[kube_control_plane]\n# m1 ip=10.0.0.1\n\n[kube_node]\n"
    let cluster = Installers.cluster([
      "inventory/prod/a.ini": sample, "inventory/prod/hosts.ini": inventory, path: variables,
    ])
    #expect(cluster.controlPlaneHosts.map(\.name) == ["m1", "m2", "m3"])
  }

  @Test func theFileTakesThePlaceOfTheAnonymousFlag() throws {
    let asked = "kube_apiserver_use_authentication_config_file: true\n" + variables
    let cluster = Installers.cluster(["inventory/prod/hosts.ini": inventory, path: asked])
    let server = try #require(cluster.host(named: "m1")?.component(.kubeAPIServer))
    #expect(!server["anonymous-auth"].isSet)
    #expect(server["authentication-config"].location.description == "\(path):1:48")
  }

  @Test func theInventoryInYAMLSaysTheSame() {
    let yaml = """
      all:
        hosts:
          m1: {ip: 10.0.0.1, etcd_member_name: etcd1}
          m2: {ip: 10.0.0.2, etcd_member_name: etcd2}
          m3: {ip: 10.0.0.3, etcd_member_name: etcd3}
          w1: {ip: 10.0.0.9}
        children:
          kube_control_plane: {hosts: {m1: , m2: , m3: }}
          kube_node: {hosts: {w1: }}
          etcd: {children: {kube_control_plane: }}
          k8s_cluster: {children: {kube_control_plane: , kube_node: }}
      """
    let cluster = cluster(yaml, "inventory/prod/hosts.yaml")
    #expect(cluster.hosts.map(\.name) == ["m1", "m2", "m3", "w1"])
    #expect(cluster.etcd.main?.members.map(\.name) == ["etcd1", "etcd2", "etcd3"])
    #expect(cluster.installer == .kubespray)
  }

  @Test func groupsMayStandAtTheTop() {
    let yaml = "kube_control_plane: {hosts: {m1: {ip: 10.0.0.1}}}\n"
    #expect(cluster(yaml, "inventory/prod/hosts.yaml").controlPlaneHosts.map(\.name) == ["m1"])
  }

  @Test func anEmptyListOrMapSetsNothing() throws {
    let text = "kube_apiserver_enable_admission_plugins: []\neviction_hard: {}\n"
    let cluster = Installers.cluster([path: text])
    #expect(cluster.apiServers.first?["enable-admission-plugins"].list == ["NodeRestriction"])
    #expect(cluster.kubelets.first?["eviction-hard"].isSet == false)
  }

  @Test func variablesAreFlags() throws {
    let cluster = cluster(inventory)
    let server = try #require(cluster.apiServers.first)
    #expect(server["anonymous-auth"].bool == false)
    #expect(server["anonymous-auth"].location.description == "\(path):2:26")
    #expect(server["audit-log-maxage"].int == 90)
    #expect(server["audit-policy-file"].location.description == "\(path):3:19")
    #expect(server["encryption-provider-config"].isSet)
    #expect(server["goaway-chance"].value == "0.001")
    #expect(server["profiling"].bool == false)
    #expect(
      server["service-account-issuer"].value == "https://kubernetes.default.svc.cluster.local")
    #expect(cluster.etcdProcesses.first?["heartbeat-interval"].int == 300)
    #expect(cluster.kubelets.first?["protect-kernel-defaults"].bool == true)
  }

  @Test func patchesChangeFlags() {
    let text = """
      kubeadm_patches:
      - target: kube-apiserver
        type: json
        patch: [{op: add, path: /spec/containers/0/command/-, value: --profiling=true}]
      """
    #expect(Installers.cluster([path: text]).apiServers.first?["profiling"].bool == true)
  }

  @Test func freeVariablesAreReadToo() throws {
    let more = """

      kubelet_config_extra_args: {registryPullQPS: 10, memorySwap: {swapBehavior: NoSwap}}
      etcd_extra_vars: {ETCD_MAX_SNAPSHOTS: 3}
      kubelet_shutdown_grace_period: 90s
      """
    let cluster = Installers.cluster([
      "inventory/prod/hosts.ini": inventory, path: variables + more,
    ])
    let kubelet = try #require(cluster.kubelets.first)
    #expect(kubelet["registry-qps"].int == 10)
    #expect(kubelet["memorySwap.swapBehavior"].value == "NoSwap")
    #expect(kubelet["shutdownGracePeriod"].value == "90s")
    #expect(kubelet["shutdownGracePeriodCriticalPods"].value == "20s")
    let etcd = try #require(cluster.etcdProcesses.first)
    #expect(etcd["max-snapshots"].int == 3)
    #expect(etcd["max-snapshots"].location.description == "\(path):11:39")
    #expect(etcd["experimental-initial-corrupt-check"].bool == true)
  }

  @Test func resourcesAreReservedExceptByTheReleasesForKubernetes123To129() throws {
    func reserved(_ version: String) throws -> [String: String] {
      let text = variables.replacing("1.32.4", with: version)
      return try #require(Installers.cluster([path: text]).kubelets.first)["kube-reserved"].map
    }
    #expect(try reserved("1.31.0")["memory"] == "256Mi")
    #expect(try reserved("1.29.5").isEmpty)
    #expect(try reserved("1.21.5")["memory"] == "256Mi")
  }

  @Test func anyVariableOfKubesprayMakesAFileItsOwn() throws {
    let cluster = Installers.cluster([
      "inventory/prod/group_vars/all/limits.yml": "kubelet_pod_pids_limit: 4096\n"
    ])
    #expect(cluster.kubelets.first?["pod-max-pids"].int == 4096)
  }

  @Test func auditVariablesCountForNothingWithoutAnAuditLog() throws {
    let text = variables.replacing("kubernetes_audit: true", with: "kubernetes_audit: false")
    let server = try #require(Installers.cluster([path: text]).apiServers.first)
    #expect(!server["audit-log-maxage"].isSet && !server["audit-log-path"].isSet)
  }

  @Test func withoutAnInventoryTheVariablesAreOfNobodyInParticular() {
    let cluster = Installers.cluster([path: variables])
    #expect(cluster.hosts.isEmpty)
    #expect(cluster.apiServers.map(\.host) == ["the control plane that Kubespray sets up"])
  }

  @Test(.enabled(if: Installers.hasCorpus, "needs ../shared"))
  func whatKubesprayHasRenderedWins() {
    let cluster = Installers.corpus("kubespray-ha")
    #expect(cluster.apiServers.count == 3)
    #expect(cluster.apiServers.allSatisfy { $0.location.path.hasSuffix("kubeadm-config.yaml") })
    #expect(cluster.etcdProcesses.allSatisfy { $0.source == .unit })
    #expect(cluster.kubelets.count == 6)
    #expect(cluster.etcd.main?.members.count == 3)
  }
}
