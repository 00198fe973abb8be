import Inventory
import Rules
import Testing
import Text

/// A variable that Ansible fills in does not have its default.
@Suite struct KubesprayTemplateTests {
  @Test(arguments: [
    ("kubernetes_audit: true", RuleResult.Status.passed),
    ("kubernetes_audit: '{{ audit }}'\naudit: false", .notAssessed),
    ("kubernetes_audit: false\naudit_log_maxage: '{{ days }}'", .failed),
  ])
  func aValueCountsOnlyWithItsSwitch(_ variables: String, _ expected: RuleResult.Status) {
    #expect(status(of: "apiserver/audit-log", variables) == expected)
  }

  @Test(arguments: [
    ("", RuleResult.Status.passed), ("kube_read_only_port: '{{ port }}'", .notAssessed),
    ("kube_read_only_port: 10255", .failed),
  ])
  func aTemplateProvesNothing(_ variables: String, _ expected: RuleResult.Status) {
    #expect(status(of: "nodes/no-read-only-port", variables) == expected)
  }

  private func status(of id: String, _ variables: String) -> RuleResult.Status? {
    let file = SourceFile(
      path: "inventory/prod/group_vars/k8s_cluster/k8s-cluster.yml",
      text: """
        kube_network_plugin: calico
        kube_service_addresses: 10.233.0.0/18
        kube_pods_subnet: 10.233.64.0/18
        \(variables)

        """)
    let cluster = ClusterReader.read([file], options: ReadingOptions(now: ExampleTests.now))
    return Catalog.rules.first { $0.id == id }?.judge(cluster).status
  }
}
