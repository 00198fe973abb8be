import Testing
import Text

/// A mistake counts only if the input shows what is loaded or installed.
@Suite struct LoadedSettingsTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    observability/valid-rules
    -- Deployment prometheus --
    spec.template.spec.volumes: [{name: a, configMap: {name: prometheus}}]
    spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0"}]
    -- ConfigMap prometheus --
    data:
      prometheus.yml: |
        rule_files: ["/etc/prometheus/⟨records¦alerts⟩*.yml"]
      alerts.yml: |
        groups: [{name: web, rules: [{alert: Down, expr: up = 0}]}]

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    ⟨defaults¦global⟩
    frontend api
      log global
      bind :8443
      default_backend other
    backend planes
      server cp-1 10.0.1.11:6443 check

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    global
    frontend api
      bind :8443
      default_backend other
    backend ⟨${POOL}¦planes⟩
      server cp-1 10.0.1.11:6443 check

    storage/used-claims
    -- Deployment --
    -- input.yaml --
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, namespace: shop}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: wiki, namespace: argocd⟨¦, uid: a1⟩}
    spec: {source: {path: wiki, helm: {releaseName: wiki}}, destination: {namespace: shop}}
    """
}
