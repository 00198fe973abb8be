import Testing

extension CommandTests {
  @Test(arguments: [
    (
      "pods/narrow-security-constraints", "allowHostPID: true", "allowHostNetwork: true",
      """
      {apiVersion: security.openshift.io/v1, kind: SecurityContextConstraints, metadata: {name: a}, @}
      """
    ),
    (
      "pods/no-runtime-socket", "{name: crio, hostPath: {path: /run/crio/crio.sock}}",
      "{name: containerd, hostPath: {path: /run/containerd/containerd.sock}}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: a}], volumes: [@]}
      """
    ),
    (
      "network/kafka-logins", "{name: a, type: loadbalancer}", "{name: b, type: loadbalancer}",
      """
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: a}
      spec: {kafka: {listeners: [@]}}
      """
    ),
    (
      "tls/verified-kubeconfigs",
      "{name: a, cluster: {server: 'https://a.shop.io', insecure-skip-tls-verify: true}}",
      "{name: b, cluster: {server: 'https://b.shop.io', insecure-skip-tls-verify: true}}",
      """
      apiVersion: v1
      kind: Config
      clusters: [@]
      """
    ),
    (
      "tls/encrypted-kubeconfigs", "{name: a, cluster: {server: 'http://a.shop.io'}}",
      "{name: b, cluster: {server: 'http://b.shop.io'}}",
      """
      apiVersion: v1
      kind: Config
      clusters: [@]
      """
    ),
    (
      "tls/no-embedded-passwords", "{name: a, user: {password: Zu7kkq9Lm2}}",
      "{name: b, user: {password: Zu7kkq9Lm2}}",
      """
      apiVersion: v1
      kind: Config
      users: [@]
      """
    ),
    (
      "images/repository-prefixes", "ghcr.io/shop", "quay.io/shop",
      """
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: a}
      spec: {parameters: {repos: [@]}}
      """
    ),
    (
      "network/ingress-backends", "{backend: {service: {name: a, port: {number: 81}}}}",
      "{backend: {service: {name: a, port: {number: 82}}}}",
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {rules: [{http: {paths: [@]}}]}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}
      """
    ),
    (
      "network/route-backends", "{name: a, port: 81}", "{name: a, port: 82}",
      """
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: a}
      spec: {rules: [{backendRefs: [@]}]}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}
      """
    ),
  ])
  func aFaultThatTheMessageOmitsIsNew(
    _ rule: String, _ one: String, _ other: String, _ text: String
  ) throws {
    try onlyAnotherFaultIsNew(rule, one, other, text)
  }

  @Test func aPlaceholderDoesNotHideTheNextFault() throws {
    try write(
      """
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: a}
      spec: {rules: [{backendRefs: [{name: '${NAME}'}, {name: b}]}]}
      """, "app/a.yaml")
    #expect(try run("audit", "app", "--complete", "--include", "network/route-backends").code == 1)
  }
}
