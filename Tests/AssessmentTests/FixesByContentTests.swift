import Assessment
import Engine
import Inventory
import Rules
import Testing
import Text

/// Fixes that depend on what else an object has.
@Suite struct FixesByContentTests {
  private func fixes(_ rule: String, _ text: String) -> [String] {
    let cluster = Made.cluster([SourceFile(path: "a.yaml", text: text)])
    let findings = Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).findings
    return findings.filter { $0.rule.id == rule }.map(\.fix)
  }

  private func claiming(_ image: String, version: String = "apps/v1") -> String {
    """
    apiVersion: \(version)
    kind: Deployment
    metadata: {name: edge, namespace: shop}
    spec:
      selector: {matchLabels: {app: a}}
      strategy: {type: RollingUpdate}
      template:
        metadata: {labels: {app: a}}
        spec:
          containers:
          - {name: a, image: "\(image)", args: [--providers.kubernetesingress], volumeMounts: [{name: a, mountPath: /data}]}
          volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, namespace: shop}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    """
  }

  @Test func traefikGivesUpItsVolumeBeforeItIsReplicated() {
    let found = fixes("ha/replicated-add-ons", claiming("traefik:v3.3.6"))
    #expect(found.map { $0.hasPrefix("Traefik pods cannot share a volume") } == [true])
  }

  @Test(arguments: [("apps/v1", 1), ("extensions/v1beta1", 0)])
  func anOldDeploymentStopsItsPodAtOnce(_ version: String, _ count: Int) {
    let text = claiming("shop:1.0.0", version: version)
    #expect(fixes("storage/shared-volumes", text).count == count)
  }

  @Test func theSelectorOfAJobIsRemoved() {
    let job = """
      apiVersion: batch/v1
      kind: Job
      metadata: {name: a}
      spec:
        selector: {matchLabels: {app: a}}
        template: {spec: {restartPolicy: Never, containers: [{name: a, image: "shop:1.0.0"}]}}
      """
    #expect(fixes("objects/accepted-workloads", job) == ["Remove spec.selector."])
  }

  private func fixes(forSnippets first: String, _ second: String) -> [String] {
    let ingress = """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
        annotations:
          nginx.ingress.kubernetes.io/configuration-snippet: \(first)
          nginx.ingress.kubernetes.io/server-snippet: \(second)
      """
    return fixes("network/no-nginx-snippets", ingress)
  }

  @Test(arguments: [
    ("add_header A b;", "global-allowed-response-headers"),
    ("proxy_ssl_name a;", "proxy-ssl-secret"),
    ("rewrite ^/a /b;", "permanent-redirect"), ("deny all;", "blocks paths"),
  ])
  func theFixWarnsAboutEverySnippetOfAnIngress(_ directive: String, _ warning: String) {
    let warns = [directive, "gzip on;"].map { text in
      fixes(forSnippets: "gzip on;", text).map { $0.contains(warning) }
    }
    #expect(warns == [[true], [false]])
  }

  @Test func eachSnippetThatGuardsARouteIsNamed() {
    let fix = fixes(forSnippets: "auth_request /login;", "location /admin { return 403; }").joined()
    #expect(fix.holds("part in authentication") && fix.holds("blocks paths"))
    #expect(!fix.holds("permanent-redirect"))
  }
}
