import Foundation
import Testing

/// Valid only for kubernetes.default.svc.
private let serviceCertificate = """
  -----BEGIN CERTIFICATE-----
  MIIBSTCB/KADAgECAhR84QW6rCFVBO0oOqAOSFjTnVMj3DAFBgMrZXAwDDEKMAgG
  A1UEAwwBYTAeFw0yNzAxMDIxNDQ2NDVaFw0yODA0MTExNDQ2NDVaMAwxCjAIBgNV
  BAMMAWEwKjAFBgMrZXADIQA4iOxGp9RFPSOAnmiSTvBs4d+VKZ/kzMc/pB3YRuy9
  +aNwMG4wHQYDVR0OBBYEFDA5RjPlwHRLpbsOPZ0oXx2ha2AxMB8GA1UdIwQYMBaA
  FDA5RjPlwHRLpbsOPZ0oXx2ha2AxMAkGA1UdEwQCMAAwIQYDVR0RBBowGIIWa3Vi
  ZXJuZXRlcy5kZWZhdWx0LnN2YzAFBgMrZXADQQBgNDhOKnrc8eUyslgDdQ4bVj9r
  pF5kw5RW1I37imqTjDd28UtX5Si3pGK0kSGBoUfrxLY0Te6fxuuPzJ4bbMsH
  -----END CERTIFICATE-----
  """

extension CommandTests {
  @Test(arguments: [
    (
      "nodes/ready", "True", "False",
      """
      == a.yaml
      apiVersion: v1
      kind: Node
      metadata: {name: a}
      status: {conditions: [{type: DiskPressure, status: "True"}, {type: Ready, status: "@"}]}
      """
    ),
    (
      "nodes/eviction-thresholds", "memory", "imagefs",
      """
      == hosts/a/kubelet.service
      [Service]
      ExecStart=/usr/bin/kubelet --eviction-hard=@.available<1Gi
      """
    ),
    (
      "etcd/no-alarms", "NOSPACE", "CORRUPT",
      """
      == etcdctl/alarm-list.txt
      memberID:161 alarm:NOSPACE
      memberID:162 alarm:@
      """
    ),
    (
      "etcd/no-auto-tls", "false", "true",
      """
      == hosts/a/etcd.service
      [Service]
      ExecStart=/usr/bin/etcd --name=a --peer-auto-tls --auto-tls=@
      """
    ),
    (
      "apiserver/admission-plugins", "", ",PodSecurity",
      """
      == hosts/a/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --disable-admission-plugins=Priority@
      """
    ),
    (
      "apiserver/service-account-keys", "--service-account-key-file=/sa.pub", "",
      """
      == hosts/a/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --service-account-lookup=false @
      """
    ),
    (
      "tls/endpoint-in-certificate", "", "controlPlaneEndpoint: api.shop.io",
      """
      == hosts/a/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --tls-cert-file=/pki/apiserver.crt --service-cluster-ip-range=10.96.0.0/12
      == hosts/a/pki/apiserver.crt
      PEM
      == a.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      @
      """
    ),
    (
      "tls/etcd-names", "", ",https://10.0.0.2:2379",
      """
      == hosts/a/etcd.service
      [Service]
      ExecStart=/usr/bin/etcd --cert-file=/pki/server.crt --advertise-client-urls=https://10.0.0.1:2379@
      == hosts/a/pki/server.crt
      PEM
      """
    ),
    (
      "tls/ingress-certificate-names", "a.shop.io", "c.shop.io",
      """
      == a.yaml
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: a}
      spec: {secretName: a, dnsNames: [a.shop.io]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {tls: [{secretName: a, hosts: [b.shop.io, @]}]}
      """
    ),
    (
      "tls/renewable-certificates", "", ", lastFailureTime: 2020-01-02T00:00:00Z",
      """
      == a.yaml
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: a}
      spec: {secretName: a, renewBefore: 2400h}
      status: {notAfter: 2020-02-01T00:00:00Z, renewalTime: 2020-01-01T00:00:00Z@}
      """
    ),
    (
      "ha/checked-backends", "check", "",
      """
      == hosts/cp-1/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --advertise-address=10.0.0.1
      == hosts/cp-2/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --advertise-address=10.0.0.2
      == lb/haproxy.cfg
      backend apiservers
        server a 10.0.0.1:6443
        server b 10.0.0.2:6443 @
      """
    ),
    (
      "ha/known-backends", "check", "disabled",
      """
      == hosts/cp-1/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --advertise-address=10.0.0.1
      == hosts/cp-2/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --advertise-address=10.0.0.2
      == lb/haproxy.cfg
      backend apiservers
        server old 10.0.0.9:6443
        server a 10.0.0.1:6443
        server b 10.0.0.2:6443 @
      """
    ),
    (
      "ha/known-etcd-servers", "2", "9",
      """
      == hosts/a/etcd.service
      [Service]
      ExecStart=/usr/bin/etcd --name=a --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380
      == hosts/cp-1/kube-apiserver.service
      [Service]
      ExecStart=/usr/bin/kube-apiserver --etcd-servers=https://10.0.0.1:2379,https://10.0.0.@:2379
      """
    ),
    (
      "apiserver/valid-encryption-configuration", "", "YWJj",
      """
      == a.yaml
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - name: a
              secret: c2VjcmV0IGlzIHNlY3VyZQ==
            - name: a
              secret: @c2VjcmV0IGlzIHNlY3VyZQ==
      """
    ),
  ])
  func aKnownFaultOfAClusterHidesNoOther(
    _ rule: String, _ before: String, _ after: String, _ files: String
  ) throws {
    func code(_ value: String, _ flag: String) throws -> Int {
      let text: String = files.replacing("@", with: value).replacing(
        "PEM", with: serviceCertificate)
      for file in text.components(separatedBy: "== ").dropFirst() {
        let name = String(file.prefix { $0 != "\n" })
        try write(String(file.dropFirst(name.count + 1)) + "\n", "app/" + name)
      }
      return Int(
        try run("audit", "app", "--fail-on", "medium", "--include", rule, flag, "known.yaml").code)
    }
    #expect(try code(before, "--write-baseline") == 0)
    #expect(try code(before, "--baseline") == 0)
    #expect(try code(after, "--baseline") == 1)
    #expect(try code(after, "--write-baseline") == 0)
    #expect(try code(before, "--baseline") == 0)
  }
}
