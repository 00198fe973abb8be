import Testing
import Text

/// Names and fields with which Alertmanager, Prometheus, CoreDNS, HAProxy or containerd do not start.
@Suite struct FailedStartTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {receiver: desk, ⟨group_by¦groupBy⟩: [job]}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {⟨receiver: desk, ¦⟩routes: [{receiver: desk}]}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {receiver: desk, routes: [{⟨match: {severity: page}¦severity: page⟩}]}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {receiver: desk, ⟨field_of_next_year¦repeat_intervall⟩: 1h}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {receiver: desk}
        global: {⟨slack_app_url¦slackApiUrl⟩: "http://chat"}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager⟨-part¦⟩.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {routes: [{receiver: desk}]}

    observability/alerts-delivered
    -- secret.yaml --
    apiVersion: v1
    kind: Secret
    metadata: {name: alertmanager-main}
    stringData:
      alertmanager.yml: |
        receivers: [{name: desk, webhook_configs: [{url: "http://desk"}]}]
        route: {receiver: desk}
        global: {slack_api_url⟨_file: /etc/chat¦: {valueFrom: {secretKeyRef: {name: chat}}}⟩}

    observability/valid-rules
    -- Deployment prometheus --
    spec.template.spec.volumes: [{name: a, configMap: {name: prometheus}}]
    spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
    -- ConfigMap prometheus --
    data:
      alerts.yml: |
        groups: [{name: web, rules: [{alert: Down, expr: up ⟨=¦⟩= 0}]}]

    observability/valid-rules
    -- Deployment prometheus --
    spec.template.spec.volumes: [{name: a, configMap: {name: prometheus}}]
    spec.template.spec.containers: [{name: a, image: "⟨grafana/loki¦prom/prometheus⟩:v3.5.0"}]
    -- ConfigMap prometheus --
    data:
      alerts.yml: |
        groups: [{name: web, rules: [{alert: Slow, expr: up, annotations: {a: "{{ $value | int }}"}}]}]

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        ⟨fanout¦foward⟩ . 10.0.0.2
      }

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        ⟨kubernetai¦kubernets⟩ cluster.local
      }

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        ⟨cache2¦Cache⟩ 30
      }

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    global
    frontend api
      bind :8443
      default_backend plane⟨s¦⟩
    backend planes
      server cp-1 10.0.1.11:6443 check

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    ⟨defaults¦global⟩
    frontend api
      bind :8443
      default_backend other
    backend planes
      server cp-1 10.0.1.11:6443 check

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    listen planes
      bind :8443
      server cp-⟨2¦1⟩ 10.0.2.11:6443 check
      server cp-1 10.0.1.11:6443 check

    nodes/runtime-configuration
    w-1$ kubelet --cgroup-driver=systemd --container-runtime-endpoint=unix:///run/containerd/containerd.sock
    -- hosts/w-1/etc/containerd/config.toml --
    version = 2
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
    SystemdCgroup = true
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.⟨crun¦runc⟩.options]
    SystemdCgroup = true

    nodes/runtime-configuration
    w-1$ kubelet --cgroup-driver=systemd --container-runtime-endpoint=unix:///run/containerd/containerd.sock
    -- hosts/w-1/etc/containerd/config.toml --
    version = 2
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
    SystemdCgroup = true
    ⟨# ¦⟩SystemdCgroup = true
    """
}
