import Testing

extension CommandTests {
  @Test(arguments: [
    (
      "input/valid-durations", "interval: 1d", "timeout: 1d",
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: a}
      spec: {@}
      """
    ),
    (
      "images/existing-pull-secrets", "{name: b}", "{name: c}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a}]
        imagePullSecrets: [@]
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: a}, type: Opaque}
      """
    ),
    (
      "network/defined-subsets", "{destination: {host: a, subset: b}}",
      "{destination: {host: a, subset: c}}",
      """
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: a}
      spec: {http: [{route: [@]}]}
      ---
      apiVersion: networking.istio.io/v1
      kind: DestinationRule
      metadata: {name: a}
      spec: {host: a}
      """
    ),
    (
      "network/well-formed-names", "{name: API_URL, value: 'http://a.svc.cluster.local'}",
      "{name: DB_URL, value: 'http://a.svc.cluster.local'}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, env: [@]}]
      ---
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {}}
      """
    ),
    (
      "objects/fetched-keys", "b: '{{ .b }}'", "c: '{{ .c }}'",
      """
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: a}
      spec: {data: [{secretKey: a}], target: {template: {data: {@}}}}
      """
    ),
    (
      "objects/file-modes", "livenessProbe: {exec: {command: [/a/a]}}",
      "readinessProbe: {exec: {command: [/a/a]}}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, volumeMounts: [{name: a, mountPath: /a}], @}]
        volumes: [{name: a, configMap: {name: a}}]
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}
      """
    ),
    (
      "objects/parsable-files", "a.yaml: 'a: [b'", "b.yaml: 'a: [b'",
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {@}}"
    ),
    (
      "objects/unique-pod-parts", "{name: a}", "{name: b}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a}]
        volumes: [{name: a}, {name: b}, @]
      """
    ),
    (
      "quotas/requests-within-limits", "cpu: 2", "memory: 2Gi",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, resources: {requests: {@}, limits: {cpu: 1, memory: 1Gi}}}]
      """
    ),
    (
      "quotas/valid-quantities", "cpu: 2x", "memory: 2GB",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, resources: {requests: {@}}}]
      """
    ),
    (
      "quotas/extended-resources", "shop.io/a: 1", "shop.io/b: 1",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, resources: {requests: {@}}}]
      """
    ),
    (
      "quotas/within-limit-ranges", "cpu: 2", "memory: 2Gi",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, resources: {limits: {@}}}]
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: a}
      spec: {limits: [{type: Container, max: {cpu: 1, memory: 1Gi}}]}
      """
    ),
    (
      "versions/supported-volumes", "{name: glusterfs, glusterfs: {}}",
      "{name: flocker, flocker: {}}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a}]
        volumes: [@]
      """
    ),
    (
      "workloads/enough-brokers", "default.replication.factor: 3",
      "offsets.topic.replication.factor: 3",
      """
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: a}
      spec: {kafka: {replicas: 1, config: {@}}}
      """
    ),
    (
      "backup/matching-annotations", "pre.hook.backup.velero.io/container: b",
      "post.hook.backup.velero.io/container: b",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a, annotations: {@}}
      spec:
        containers: [{name: a, image: shop.io/a}]
      """
    ),
    (
      "workloads/probe-ports", "readinessProbe: {tcpSocket: {port: readiness}}",
      "startupProbe: {tcpSocket: {port: startup}}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, @}]
      """
    ),
    (
      "apiserver/mounted-files", "--client-ca-file=/a.crt", "--tls-cert-file=/a.crt",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {containers: [{name: kube-apiserver, command: [kube-apiserver, @]}]}
      """
    ),
    (
      "network/no-injected-faults",
      "{match: [{uri: {prefix: /abort}}], fault: {abort: {percentage: {value: 50}}}}",
      "{match: [{uri: {prefix: /delay}}], fault: {delay: {percentage: {value: 50}}}}",
      """
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: a}
      spec: {http: [@]}
      """
    ),
    (
      "network/no-external-ips", "203.0.113.1", "203.0.113.2",
      "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {externalIPs: [@]}}"
    ),
  ])
  func aSecondMistakeIsNew(_ rule: String, _ one: String, _ other: String, _ text: String) throws {
    try expectSecondIsNew(rule, one, other, text)
  }
}
