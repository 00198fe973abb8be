import Testing
import Text

/// Slips for which Prometheus, Alertmanager, CoreDNS, HAProxy or Java refuse a configuration, or
/// lose alerts.
@Suite struct RefusedConfigurationTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - alert: Down
        expr: up == 0
        annotations: {summary: '{{ ⟨or $labels.pod "default"¦$labels.pod | default "none"⟩ }}'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - alert: Down
        expr: up == 0
        annotations: {summary: '{{ mul ⟨.Values.limit¦$value⟩ 100 }}'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - alert: Down
        expr: up == 0
        annotations: {summary: '{{ $value }⟨}¦⟩ of {{ $labels.pod }}'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - alert: Down
        expr: up == 0
        annotations: {summary: '{{- $labels.app⟨_¦-⟩name -}}'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'up{job="a" ⟨or ¦⟩pod="b"} == 0'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'rate(errors[5m⟨¦in⟩]) > 1'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'sum(up) by ⟨(job)¦job⟩ == 0'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'up == 0 ⟨or¦||⟩ ready == 0'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'up{job⟨=~¦~=⟩"a"} == 0'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'up{job=~"⟨.¦⟩*web"} == 0'}

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - {alert: Down, expr: 'used > 80⟨¦%⟩'}

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: chat, webhook_configs: [{}]}, {name: none}]
        route:
          receiver: chat
          group_wait: 30⟨s¦⟩

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: chat, webhook_configs: [{}]}, {name: none}]
        route:
          receiver: chat
          continue: ⟨false¦true⟩

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: chat, webhook_configs: [{}]}, {name: ⟨none¦chat⟩}]
        route:
          receiver: chat
          routes: []

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: chat, webhook_configs: [{}]}, {name: none}]
        route:
          receiver: chat
          routes: [{match: {team: a}, routes: [{receiver: ⟨chat¦mail⟩}]}]

    observability/alerts-delivered
    -- ConfigMap alertmanager --
    data:
      alertmanager.yml: |
        receivers: [{name: chat, webhook_configs: [{}]}, {name: none}]
        route:
          receiver: chat
          routes:
          - {receiver: chat, continue: true, matchers: [team⟨!¦⟩=a]}
          - {receiver: none, matchers: [severity=critical]}

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        kubernetes cluster.local {
          ⟨ttl¦cache⟩ 30
        }
      }

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      ⟨(options)¦.:53⟩ {
        prefer_udp
      }

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        ⟨#¦//⟩ log
      }

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    defaults
      mode http
    frontend api
      ⟨mode tcp¦maxconn 100⟩
      default_backend apiservers
    backend apiservers
      mode tcp
      server cp-1 10.0.1.11:6443 check

    quotas/valid-heap-sizes
    -- Deployment --
    spec.template.spec.containers: [{name: web, command: [java, -Xmx⟨¦=⟩1g, -jar, web.jar]}]
    """
}
