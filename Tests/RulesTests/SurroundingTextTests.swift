import Testing
import Text

/// Comments, markers and folders around a setting decide whether it is a fault.
@Suite struct SurroundingTextTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    etcd/encrypted-clients
    -- hosts/e-1/etc/etcd.env --
    export ETCD_NAME=a # don't rename
    export ETCD_DATA_DIR=/srv/ann's
    export ETCD_LISTEN_CLIENT_URLS=http⟨s¦⟩://10.0.0.1:2379

    network/valid-corefile partial
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        kubernetes cluster.local {
          ttl 30
        ⟨}EXTRAS¦pods insecure⟩
        cache 30
      }

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    frontend old
      mode http
      ⟨disabled¦maxconn 100⟩
      default_backend apiservers
    backend apiservers
      mode tcp
      server cp-1 10.0.1.11:6443 check

    network/no-attack-paths partial
    -- Deployment --
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: 80}]
    -- ⟨minikube¦access⟩/binding.yaml --
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: everything}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: ServiceAccount, name: default, namespace: shop}]

    observability/valid-rules
    -- PrometheusRule --
    spec.groups:
    - name: a
      rules:
      - alert: Down
        expr: up == 0
        annotations: {summary: '{{ $label⟨s¦⟩.pod }} fails for /api/* in ${REGION}'}
    """
}
