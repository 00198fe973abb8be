import Testing
import Text

/// An IPv6 address means the same however it is written.
@Suite struct LongAddressTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-host-aliases
    -- Deployment --
    spec.template.spec.hostAliases: [{ip: "0:0:0:0:0:0:0:⟨1¦2⟩", hostnames: [db.example]}]

    observability/reachable-metrics
    -- ServiceMonitor monitoring/kube-scheduler --
    spec.selector.matchLabels: {k8s-app: kube-scheduler}
    cp-1$ kube-scheduler --bind-address=0:0:0:0:0:0:0:⟨0¦1⟩

    pods/database-authentication
    -- db.yaml --
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: db}
    spec: {postgresql: {pg_hba: ["host all all ⟨0:0:0:0:0:0:0:1¦::1:2⟩/128 trust"]}}

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11 --bind-address=fd00::11
    -- hosts/cp-1/etc/haproxy/haproxy.cfg --
    listen apiservers
      bind [fd00:0:0:0:0:0:0:⟨10¦11⟩]:6443
      server cp-1 10.0.1.11:6443 check
    """
}
