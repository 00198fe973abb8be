import Testing

extension CommandTests {
  @Test func aSecondFaultOfAStaticPodIsNew() throws {
    try expectSecondIsNew(
      "ha/runnable-static-pods", "cpu: 2", "memory: 2Gi",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        containers:
        - command: [kube-scheduler]
          image: registry.k8s.io/kube-scheduler:v1.34.1
          resources: {requests: {@}, limits: {cpu: 1, memory: 1Gi}}
      """, in: "app/hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml")
  }

  /// Each text has one fault, and a second one without the part between the bars.
  @Test(arguments: [
    (
      "nodes/proxy-exceptions", "systemd/system/kube-apiserver.service",
      """
      [Service]
      ExecStart=/usr/bin/kube-apiserver
      Environment=HTTPS_PROXY=http://proxy:3128
      Environment=NO_PROXY=localhost|,10.0.0.0/8|
      """
    ),
    (
      "tls/etcd-connection", "systemd/system/kube-apiserver.service",
      """
      [Service]
      ExecStart=/usr/bin/kube-apiserver --etcd-servers=https://10.0.1.11:2379| --etcd-cafile=/ca.crt|
      """
    ),
    (
      "tls/etcd-connection", "systemd/system/kube-apiserver.service",
      """
      [Service]
      ExecStart=/usr/bin/kube-apiserver --etcd-servers=http|s|://10.0.1.11:2379
      """
    ),
    (
      "nodes/runtime-configuration", "containerd/config.toml",
      """
      disabled_plugins = ["cri"]
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      |# |SystemdCgroup = false
      """
    ),
    (
      "ha/floating-address", "keepalived/keepalived.conf",
      """
      vrrp_script up {
        script "pgrep haproxy"
        weight -2|0|
      }
      vrrp_instance API {
        virtual_router_id 52
        priority 110
        virtual_ipaddress { 10.0.0.10/24 }
        track_script { up }
      }
      """
    ),
  ])
  func aSecondFaultOfAHostIsNew(_ rule: String, _ file: String, _ text: String) throws {
    try write(
      """
      [Service]
      ExecStart=/usr/bin/kubelet --cgroup-driver=systemd --container-runtime-endpoint=unix:///run/containerd/containerd.sock
      """, "app/hosts/cp-1/etc/systemd/system/kubelet.service")
    try write(
      """
      vrrp_instance API {
        virtual_router_id 51
        priority 100
        virtual_ipaddress { 10.0.0.10/24 }
      }
      """, "app/hosts/cp-2/etc/keepalived/keepalived.conf")
    func code(_ pieces: [Substring], _ flag: String = "--baseline") throws -> Int {
      try write(pieces.joined(separator: ""), "app/hosts/cp-1/etc/" + file)
      return Int(try run("audit", "app", "--include", rule, flag, "known.yaml").code)
    }
    let one: [Substring] = text.split(
      omittingEmptySubsequences: false, whereSeparator: { $0 == "|" })
    let both: [Substring] = [one[0], one[2]]
    #expect(try code(one, "--write-baseline") == 0)
    #expect(try code(both) == 1)
    #expect(try code(both, "--write-baseline") == 0)
    #expect(try code(one) == 0)
  }
}
