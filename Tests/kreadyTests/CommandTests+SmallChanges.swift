import Foundation
import Testing

/// Each case is a rule id, and below it files with two variants: `⟨quiet¦reported⟩`.
extension CommandTests {
  @Test(arguments: changesOfInput.components(separatedBy: "\n\n"))
  func aSmallChangeDecidesTheFinding(_ text: String) throws {
    for variant in 1...2 {
      let rule = try writeVariant(variant, of: text)
      let lines = try run("audit", "app", "--complete", "-o", "lines").out
      #expect(lines.contains(rule) == (variant == 2))
    }
  }

  @Test(arguments: changesSinceBaseline.components(separatedBy: "\n\n"))
  func aKnownFindingDoesNotHideAnotherFault(_ text: String) throws {
    for variant in 1...2 {
      let rule = try writeVariant(variant, of: text)
      if variant == 1 { _ = try run("audit", "app", "--write-baseline", "known.yaml") }
      let lines = try run("audit", "app", "--baseline", "known.yaml", "-o", "lines").out
      #expect(lines.contains(rule) && lines.contains("(known) " + rule) == (variant == 1))
    }
  }

  @Test(arguments: ["name: a, key: Zq7xKw9mT4vB==", "name: Zq7xKw9mT4vB==, key: a"])
  func aValueInAReferenceToASecretIsNotPrinted(_ reference: String) throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: a, env: [{name: A, valueFrom: {secretKeyRef: {\(reference)}}}]}]}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: b}}
      """
    try write(text, "app/a.yaml")
    let lines = try run("audit", "app", "--complete", "-o", "lines").out
    #expect(lines.contains("[objects/existing-settings]") && !lines.contains("Zq7x"))
  }

  @Test func k3sHasItsOwnFixForTheAuditLog() throws {
    try write("cluster-init: true\n", "app/hosts/cp-1/etc/rancher/k3s/config.yaml")
    let report = try run("audit", "app", "-o", "json").out
    #expect(report.contains("/var/lib/rancher/k3s/server/audit.yaml on each server"))
  }

  /// Returns the rule id in brackets, as `-o lines` prints it.
  private func writeVariant(_ variant: Int, of text: String) throws -> String {
    try? FileManager.default.removeItem(at: folder.appending(path: "app"))
    let parts = text.split(omittingEmptySubsequences: false) { "⟨¦⟩".contains($0) }
    let files = "\(parts[0])\(parts[variant])\(parts[3])".components(separatedBy: "\n-- ")
    for file in files.dropFirst() {
      let path = file.prefix { $0 != " " }
      try write("\(file.dropFirst(path.count + 4))\n", "app/\(path)")
    }
    return "[\(files[0])]"
  }

  private static let changesOfInput = """
    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/k3s.service --
    [Service]
    ExecStart=/usr/local/bin/k3s server --node-label="size=xxl⟨"¦⟩

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/k3s.service --
    [Service]
    ExecStart=/usr/local/bin/k3s server --token=Zu7kkq9Lm2⟨\\¦⟩
      --cluster-init

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- hosts/w-1/etc/systemd/system/kubelet.service.d/a.conf --
    ⟨[Service]¦⟩
    Environment=ARGS=--v=3

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- hosts/w-1/etc/systemd/system/kubelet.service.d/a.conf --
    [Service]⟨¦ # more logs⟩
    Environment=ARGS=--v=3

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- hosts/w-1/etc/systemd/system/kubelet.service.d/a.conf --
    \u{FEFF}[⟨S¦s⟩ervice]
    Environment=ARGS=--v=3

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    [Install⟨]¦⟩

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- hosts/w-1/etc/systemd/system/kubelet.service.d/a.conf --
    [Service]
    Environment="ARGS=--v=3 \\⟨¦ ⟩
      --max-pods=90"

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    Environment=ARGS=--v=3 --max-pods=90
    Environment=A=1 ⟨ARGS¦B⟩=--v=3

    nodes/one-start-command
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- hosts/w-1/etc/systemd/system/kubelet.service.d/a.conf --
    [Service]
    Restart=always
    -- hosts/w-1/usr/lib/systemd/system/kubelet.service.d/⟨a¦b⟩.conf --
    [Service]
    Environment=ARGS=--v=3 --max-pods=90

    nodes/units-restart
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    Restart=always
    -- hosts/w-⟨1¦2⟩/usr/lib/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    Restart=yes

    nodes/units-restart
    -- a/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    -- b/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 $ARGS
    Restart=always
    -- ⟨a¦b⟩/kubelet.service.d/a.conf --
    [Service]
    Restart=always

    versions/valid-options
    -- hosts/w-1/etc/systemd/system/etcd.service --
    [Service]
    ExecStart=/usr/bin/etcd --config⟨-file¦⟩ /etc/etcd.yaml

    etcd/agreeing-members
    -- hosts/e-1/etc/etcd.env --
    export ETCD_NAME=a
    export ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.1:2380
    export ETCD_INITIAL_CLUSTER=a="https://10.0.0.⟨1¦2⟩:2380"

    nodes/no-read-only-port
    -- hosts/w-1/ps.txt --
    kubelet --windows-service --read-only-port=⟨0¦10255⟩

    etcd/quorum-size
    -- talconfig.yaml --
    clusterName: home
    endpoint: https://10.0.0.10:6443
    nodes:
    - {hostname: a, ipAddress: 10.0.0.11, controlPlane: true}
    - {hostname: b, ipAddress: 10.0.0.12, controlPlane: true}
    - {hostname: c, ipAddress: 10.0.0.13, controlPlane: ⟨true¦false⟩}

    ha/agreeing-api-servers
    -- inventory/hosts.ini --
    [kube_control_plane]
    cp-1
    cp-2
    cp-3
    [kube_node]
    w-1
    -- inventory/group_vars/k8s_cluster/k8s-cluster.yml --
    kube_version: 1.34.2
    kube_service_addresses: 10.233.0.0/18
    -- hosts/cp-1/ps.txt --
    kube-apiserver --service-cluster-ip-range=10.96.0.0/16
    -- hosts/cp-2/ps.txt --
    kube-apiserver --service-cluster-ip-range=10.⟨96¦97⟩.0.0/16

    observability/selected-monitors
    -- a.yaml --
    apiVersion: monitoring.coreos.com/v1
    kind: Prometheus
    metadata: {name: a, namespace: "⟨${NAMESPACE}¦metrics⟩"}
    spec: {serviceMonitorSelector: {}}
    ---
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata: {name: a, namespace: shop}

    tls/endpoint-in-certificate
    -- hosts/cp-1/etc/kubernetes/pki/apiserver.crt --
    -----BEGIN CERTIFICATE-----
    MIICDDCCAbKgAwIBAgIURjAzDOFGm9Hmdp8IU2GEHsyzjEgwCgYIKoZIzj0EAwIw
    FTETMBEGA1UEAwwKa3ViZXJuZXRlczAeFw0yNjEwMDEwMDAwMDBaFw0yNzEwMDEw
    MDAwMDBaMBkxFzAVBgNVBAMMDmt1YmUtYXBpc2VydmVyMFkwEwYHKoZIzj0CAQYI
    KoZIzj0DAQcDQgAE3/hye8N+ZBMEGcpP8WJyrUv/HJkuz/RnKjY9l0QKpTvMXLIE
    2rM/qGFC9BZkH/kfoHwGTPjbHcmFPc+pi1g7ZKOB2zCB2DAMBgNVHRMBAf8EAjAA
    MB8GA1UdIwQYMBaAFIfT4PclBY02Ibk+pP5wtJegfqmLMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMIGRBgNVHREEgYkwgYaCCmt1YmVybmV0ZXOCEmt1YmVybmV0ZXMuZGVm
    YXVsdIIWa3ViZXJuZXRlcy5kZWZhdWx0LnN2Y4Ika3ViZXJuZXRlcy5kZWZhdWx0
    LnN2Yy5jbHVzdGVyLmxvY2FsggRjcC0xghRhcGkuZXhhbXBsZS5pbnRlcm5hbIcE
    CmAAAYcECgABCzAKBggqhkjOPQQDAgNIADBFAiEA8UiU2tQO65bJ2S9Yv+DqCfXn
    z0IIsk7eM516g00RmeYCIDXXr7vHV1nyf9RMoB8FcTEfxsN+9F9CibpcxzjOQ1ms
    -----END CERTIFICATE-----
    -- hosts/cp-1/admin.conf --
    apiVersion: v1
    kind: Config
    clusters: [{name: a, cluster: {server: "https://⟨${ENDPOINT}¦other.example.internal⟩:6443"}}]
    """

  private static let changesSinceBaseline = """
    pods/no-host-ports
    -- a.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: a}}
    spec:
      containers:
      - {name: a, image: a, ports: [{containerPort: 80, hostPort: 80}]}
      - {name: b, image: b⟨¦, ports: [{containerPort: 22, hostPort: 22}]⟩}

    pods/no-dangerous-capabilities
    -- a.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: a}}
    spec:
      containers:
      - {name: a, image: a, securityContext: {capabilities: {add: [SYS_ADMIN]}}}
      - {name: b, image: b⟨¦, securityContext: {capabilities: {add: [SYS_ADMIN]}}⟩}

    pods/no-sensitive-host-paths
    -- a.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: a}}
    spec:
      volumes: [{name: h, hostPath: {path: /etc}}]
      containers:
      - {name: a, image: a, volumeMounts: [{name: h, mountPath: /h}]}
      - {name: b, image: b⟨¦, volumeMounts: [{name: h, mountPath: /h}]⟩}

    network/no-attack-paths
    -- a.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: a}}
    spec:
      volumes: [{name: h, hostPath: {path: /etc}}]
      containers:
      - {name: a, image: a, volumeMounts: [{name: h, mountPath: /h}]}
      - {name: b, image: b⟨¦, securityContext: {privileged: true}⟩}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: a}
    spec: {type: LoadBalancer, selector: {app: a}, ports: [{port: 80}]}

    objects/mounted-volumes
    -- a.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: a, labels: {app: a}}
    spec:
      containers:
      - {name: a, image: a, volumeMounts: [{name: a, mountPath: /a}⟨¦, {name: b, mountPath: /b}⟩]}

    input/unique-keys
    -- a.yaml --
    {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b, c: d, ⟨a¦c⟩: e}}

    rbac/no-widened-view
    -- a.yaml --
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: a, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules:
    - {apiGroups: [example.org], resources: [things], verbs: [create]}
    - {apiGroups: [""], resources: [⟨pods¦secrets⟩], verbs: [get]}
    """
}
