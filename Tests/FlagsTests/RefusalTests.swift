import Flags
import Testing
import Text

/// Command lines with which Kubernetes 1.34 and etcd exit, and similar ones with which they start.
@Suite struct RefusalTests {
  private func messages(_ program: Program, _ line: String, in version: Version? = nil) -> [String]
  {
    let place = Location(file: SourceFile(path: "a", text: line), offset: 0, length: 0)
    let settings = line.pieces(";").map { flag in
      let parts = flag.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      return Setting(
        name: String(parts[0]), value: String(parts[1]), location: place, origin: .flag)
    }
    return Options(
      program: program, version: version, settings: settings, hasConfigFile: false,
      location: Location(file: place.file, offset: 1, length: 0)
    )
    .refusals(isComplete: true).filter { $0.kind != .missingFlag && $0.kind != .missingCompanion }
    .map(\.message)
  }

  @Test(arguments: [
    (
      Program.kubeAPIServer, "enable-admission-plugins=NodeRestriction, AlwaysPullImages",
      "without spaces"
    ),
    (.kubeAPIServer, "enable-admission-plugins=nodeRestriction", "case-sensitive"),
    (.kubeAPIServer, "feature-gates=AllBeta=yes", "Name=true"),
    (.kubeAPIServer, "service-cluster-ip-range=10.96.0.0/12,10.0.0.0/16", "same address family"),
    (.kubeScheduler, "tls-private-key-file=a.key", "requires --tls-cert-file"),
    (
      .kubeControllerManager, "allocate-node-cidrs=true;cluster-cidr=10.244.0.0/33", "needs a range"
    ),
    (
      .kubeControllerManager,
      "allocate-node-cidrs=true;cluster-cidr=10.0.0.0/8;node-cidr-mask-size=24;node-cidr-mask-size-ipv4=24",
      "own mask sizes"
    ),
    (.kubelet, "kube-reserved=memory=10%", "needs a quantity of"),
    (.kubelet, "eviction-hard=nodefs.available<110%", "or a percentage"),
    (.kubelet, "cpu-manager-policy=static", "requires reserved CPU"),
    (.kubelet, "register-with-taints=a=b:noschedule", "key=value:NoSchedule"),
    (.kubelet, "allowed-unsafe-sysctls=vm.max_map_count", "the whole node"),
    (.kubeProxy, "metrics-bind-address=localhost:10249", "an IP address and a port"),
    (.kubeProxy, "iptables-min-sync-period=1m", "longer than syncPeriod"),
    (
      .etcd, "listen-peer-urls=https://10.0.0.1:2380;peer-cert-file=a.crt",
      "requires --peer-key-file"
    ),
    (.kubeAPIServer, "max-requests-inflight=-1", "less than 0"),
    (.kubeAPIServer, "service-cluster-ip-range=10.96.0.0/30", "fewer than 8"),
    (.kubeAPIServer, "authorization-mode=Node,RBAC,", "an empty item"),
    (.kubeAPIServer, "watch-cache-sizes=secrets=100", "secrets#100"),
    (.kubeAPIServer, "cors-allowed-origins=*", "regular expressions"),
    (.kubeControllerManager, "allocate-node-cidrs=true", "requires --cluster-cidr"),
    (
      .kubeControllerManager,
      "allocate-node-cidrs=true;cluster-cidr=10.244.0.0/16;node-cidr-mask-size-ipv6=64",
      "address family"
    ),
    (.kubeAPIServer, "enable-admission-plugins=NodeRestrictions", "instead of NodeRestriction"),
    (.kubeAPIServer, "enable-admission-plugins=ImagePolicyWebhook", "admission-control-config"),
    (.kubelet, "feature-gates=RotateKubeletServerCertificates=true", "instead of Rotate"),
    (.etcd, "cipher-suites=TLS_DHE_RSA_WITH_AES_256_GCM_SHA384", "that Go supports"),
    (.kubelet, "register-with-taints=dedicated=gpu", "key=value:NoSchedule"),
    (.kubelet, "eviction-hard=memory.available=100Mi", "memory.available<500Mi"),
    (.kubelet, "cgroups-per-qos=false", "requires enforceNodeAllocatable"),
    (.kubelet, "reserved-cpus=1-0", "CPU numbers"),
    (.kubelet, "node-ip=10.0.0.1,10.0.0.2", "the same family"),
    (.etcd, "listen-client-urls=http://10.0.0.1:2379", "requires --advertise-client-urls"),
    (.etcd, "listen-peer-urls=http://0.0.0.0:2380,http://127.0.0.1:2380", "already takes"),
    (.etcd, "initial-cluster=a=http://a:2380;discovery-srv=example.com", "cannot be used together"),
    (
      .kubeAPIServer, "service-account-signing-key-file=/etc/kubernetes/pki/sa.pub",
      "needs a private key"
    ),
    (.kubeAPIServer, "enable-admission-plugins=NodeRestriction,", "an empty item"),
    (.kubeAPIServer, "etcd-servers-overrides=/events#https://a:2379,https://b:2379", "URL;URL"),
    (.kubeAPIServer, "etcd-servers-overrides=events#https://a:2379", "group/resource"),
    (.kubeAPIServer, "audit-webhook-config-file=a;audit-webhook-mode=async", "one of batch"),
    (.etcd, "auto-compaction-retention=1d", "such as 24h"),
    (.kubelet, "eviction-hard=memory.available<0Mi", "above 0"),
    (.kubelet, "eviction-hard=memory.available<500 Mi", "such as 500Mi"),
    (.kubelet, "eviction-minimum-reclaim=nodefs.available=0%", "above 0"),
    (.kubelet, "eviction-minimum-reclaim=nodefs.available=1GB", "such as 500Mi"),
    (.kubeControllerManager, "controllers=*,token-cleaner", "instead of tokencleaner"),
    (.kubeControllerManager, "controllers=*,-node-ipam", "instead of nodeipam"),
    (.etcd, "listen-peer-urls=tcp://10.0.0.1:2380", "http or https"),
    (.etcd, "listen-peer-urls=https://10.0.0.1:2380", "requires --peer-cert-file"),
    (.etcd, "heartbeat-interval=250", "less than 5 heartbeats"),
    (.etcd, "election-timeout=50001", "above the maximum"),
  ]) func exits(_ program: Program, _ line: String, _ expected: String) {
    let found = messages(program, line)
    #expect(found.count == 1 && found[0].contains(expected), "\(found)")
  }

  @Test(arguments: [
    (Program.kubeAPIServer, "tls-min-version=TLS12;tls-min-version=VersionTLS12"),
    (.kubeAPIServer, "tls-min-version=VersionTLS13;tls-cipher-suites=TLS_AES_128_GCM_SHA256"),
    (.kubeAPIServer, "audit-log-path=;audit-log-format=text"),
    (.kubeControllerManager, "cluster-cidr=none"),
    (.kubelet, "eviction-hard=nodefs.available<10%%"),
    (.kubeProxy, "metrics-bind-address=NODE_IP:10249"),
    (.kubeProxy, "nodeport-addresses=primary,localhost"),
    (.kubelet, "cpu-manager-policy=static;kube-reserved=cpu=500m"),
    (.kubeProxy, "metrics-bind-address=0.0.0.0;cluster-cidr=10.244.0.0/16,fd00::/56"),
    (.kubeControllerManager, "allocate-node-cidrs=true;cidr-allocator-type=CloudAllocator"),
    (.kubelet, "cgroups-per-qos=false;enforce-node-allocatable="),
    (.kubelet, "reserved-cpus=0-1,4;node-ip=10.0.0.1,fd00::1"),
    (.etcd, "listen-peer-urls=http://0.0.0.0:2380,http://127.0.0.1:7001"),
    (.kubelet, "eviction-soft=memory.available<0%,nodefs.available<100%"),
    (.kubeAPIServer, "watch-cache=false;watch-cache-sizes=secrets=1"),
    (.etcd, "listen-metrics-urls=http://0.0.0.0:0,http://127.0.0.1:0"),
    (.kubeAPIServer, "etcd-servers-overrides=/events#https://a:2379;enable-admission-plugins="),
    (.etcd, "auto-compaction-retention=8"),
    (
      .kubelet, "eviction-hard=memory.available<0.5Gi;eviction-minimum-reclaim=memory.available=0Mi"
    ),
    (.kubeControllerManager, "controllers=*,tokencleaner,-node-ipam-controller,-route"),
    (.etcd, "listen-peer-urls=https://10.0.0.1:2380;peer-auto-tls=true"),
    (.etcd, "listen-peer-urls=SCHEME://10.0.0.1:2380"),
    (.etcd, "heartbeat-interval=200"),
  ]) func starts(_ program: Program, _ line: String) { #expect(messages(program, line) == []) }

  @Test func theKubeletOfOpenShiftQueriesLogsWithoutTheGate() {
    let line = "enableSystemLogQuery=true;node-labels=node.openshift.io/os_id=rhcos"
    #expect(messages(.kubelet, line, in: Version(major: 1, minor: 34)) == [])
  }

  @Test(arguments: [
    (Program.kubeAPIServer, "service-cluster-ip-range=10.0.0.0/8", 31, 34),
    (.kubeScheduler, "leader-elect-resource-lock=endpointsleases", 29, 27),
    (.kubelet, "node-labels=node.kubernetes.io/a=b,node-restriction.kubernetes.io/a=b", 34, 15),
    (.kubelet, "enableSystemLogQuery=true", 34, 36),
    (.kubelet, "crashLoopBackOff.maxContainerRestartPeriod=60s", 34, 35),
    (.kubelet, "cpu-cfs-quota-period=10ms", 34, 36),
    (.kubeProxy, "proxy-mode=nftables", 29, 31),
    (.kubeProxy, "proxy-mode=nftables;feature-gates=NFTablesProxyMode=true", 28, 29),
    (.kubeProxy, "proxy-mode=nftables;featureGates.NFTablesProxyMode=true", 28, 29),
    (.kubeAPIServer, "audit-log-path=-;audit-log-version=audit.k8s.io/v1beta1", 25, 23),
    (.kubeAPIServer, "max-requests-inflight=0;max-mutating-requests-inflight=0", 25, 19),
    (
      .kubeAPIServer, "max-requests-inflight=0;max-mutating-requests-inflight=0;feature-gates=${A}",
      29, 28
    ),
    (
      .kubeAPIServer, "advertise-address=10.0.0.1;service-cluster-ip-range=fd00::/112,10.96.0.0/16",
      29, 20
    ),
    (.kubeAPIServer, "service-account-issuer=https://a;service-account-issuer=https://a", 22, 21),
    (.kubeAPIServer, "cors-allowed-origins=.*", 31, 30),
    (.kubeAPIServer, "runtime-config=api/all", 20, 15),
    (.kubeAPIServer, "runtime-config=api/all=true,api/all=yes", 20, 15),
    (.kubeAPIServer, "runtime-config=batch=false", 20, 15),
    (.kubelet, "system-reserved=hugepages-2Mi=1Gi", 34, 38),
    (.kubelet, "node-labels=example.com/a=b,team=a/b", 25, 20),
  ]) func dependsOnVersion(_ program: Program, _ line: String, _ exits: Int, _ starts: Int) {
    #expect(messages(program, line, in: Version(major: 1, minor: exits)).count == 1)
    #expect(messages(program, line, in: Version(major: 1, minor: starts)) == [])
  }

  @Test(arguments: [
    "advertise-address=fd00::1;service-cluster-ip-range=10.96.0.0/16;endpoint-reconciler-type=none",
    "advertise-address=::ffff:10.0.0.1;service-cluster-ip-range=10.96.0.0/16",
    "service-account-issuer=https://a;service-account-issuer=https://b",
    "cors-allowed-origins=http://.*", "cors-allowed-origins=//localhost$",
    "runtime-config=v1=true,api/legacy=true,batch/v1,", "runtime-config=api/all=yes,api/all=true",
  ]) func aRecentAPIServerStarts(_ line: String) {
    #expect(messages(.kubeAPIServer, line, in: Version(major: 1, minor: 34)) == [])
  }

  @Test(arguments: [
    ("warning", "3.5.9", 1), ("WARN", "3.5.9", 0), ("LOGLEVEL", "3.5.9", 0),
    ("WARNING", "3.5.9", 1), ("warning", "3.7.0", 0),
  ])
  func logLevelsOfEtcd(_ level: String, _ version: String, _ count: Int) {
    #expect(messages(.etcd, "log-level=" + level, in: Version(version)).count == count)
  }
}
