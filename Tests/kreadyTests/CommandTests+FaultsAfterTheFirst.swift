import Foundation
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

  @Test(arguments: [
    (
      "network/ingress-secrets", "{secretName: b}", "{secretName: c}",
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {tls: [@]}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: a}, type: Opaque}
      """
    ),
    (
      "network/gateway-certificates", "{name: b}", "{name: c}",
      """
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: a}
      spec: {listeners: [{tls: {certificateRefs: [@]}}]}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: a}, type: Opaque}
      """
    ),
    (
      "network/route-parents", "{name: b}", "{name: c}",
      """
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: a}
      spec: {parentRefs: [@]}
      """
    ),
    (
      "network/named-ports", "{port: 80, targetPort: b}", "{port: 81, targetPort: c}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a, labels: {app: a}}
      spec:
        containers: [{name: a, image: shop.io/a}]
      ---
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: {app: a}, ports: [@]}}
      """
    ),
    (
      "objects/mounted-keys", "{name: a, mountPath: /b, subPath: b}",
      "{name: a, mountPath: /c, subPath: c}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, volumeMounts: [@]}]
        volumes: [{name: a, configMap: {name: a}}]
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}
      """
    ),
    (
      "storage/usable-claims", "{metadata: {name: b}}", "{metadata: {name: c}}",
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: a}
      spec:
        volumeClaimTemplates: [@]
        template: {spec: {containers: [{name: a, volumeDevices: [{name: b}, {name: c}]}]}}
      """
    ),
    (
      "pods/no-debuggers", "{name: NODE_OPTIONS, value: --inspect=0.0.0.0}",
      "{name: WORKER_OPTIONS, value: --inspect=0.0.0.0}",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec:
        containers: [{name: a, image: shop.io/a, env: [@]}]
      """
    ),
    (
      "rbac/no-static-tokens", "--token-auth-file=/a.csv", "--basic-auth-file=/a.csv",
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {containers: [{name: kube-apiserver, command: [kube-apiserver, @]}]}
      """
    ),
    (
      "pods/no-runtime-socket", "{hostPath: {path: /run/docker.sock}}",
      "{hostPath: {path: /run/crio/crio.sock}}",
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: a}
      spec: {chart: {spec: {chart: shop}}, values: {volumes: [@]}}
      """
    ),
    (
      "pods/no-git-repo", "{name: a, gitRepo: {repository: a}}",
      "{name: b, gitRepo: {repository: a}}",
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
      "network/no-nginx-snippets", "nginx.ingress.kubernetes.io/server-snippet: a",
      "nginx.ingress.kubernetes.io/auth-snippet: a",
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a, annotations: {@}}
      spec: {}
      """
    ),
    (
      "objects/existing-keys", "{kind: ConfigMap, name: a, valuesKey: b}",
      "{kind: ConfigMap, name: a, valuesKey: c}",
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: a}
      spec: {valuesFrom: [@]}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}
      """
    ),
  ])
  func aSecondFaultIsNew(_ rule: String, _ one: String, _ other: String, _ text: String) throws {
    try expectSecondIsNew(rule, one, other, text)
  }

  @Test func anotherRefusedKindIsNew() throws {
    try write(
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {project: a, source: {repoURL: 'https://git.example/shop', path: web}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: a}
      spec: {}
      """, "app/apps/a.yaml")
    try expectSecondIsNew(
      "objects/permitted-kinds", "{apiVersion: v1, kind: Namespace, metadata: {name: a}}",
      "{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}}",
      "{apiVersion: v1, kind: List, items: [@]}", in: "app/web/a.yaml")
  }

  @Test func anotherAdministratorOnAWorkerIsNew() throws {
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(
      path: "../../fixtures/certificates/examples/administrator.crt")
    let data: String = try Data(contentsOf: file).base64EncodedString()
    try write(
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {containers: [{name: kube-apiserver, command: [kube-apiserver, --secure-port=6443]}]}
      """, "app/hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml")
    try write(
      """
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      """, "app/hosts/w-1/var/lib/kubelet/config.yaml")
    try expectSecondIsNew(
      "rbac/no-admins-on-workers", "{name: a, user: {client-certificate-data: \(data)}}",
      "{name: b, user: {client-certificate-data: \(data)}}",
      """
      apiVersion: v1
      kind: Config
      users: [@]
      """, in: "app/hosts/w-1/etc/kubernetes/admin.conf")
  }
}
