import Assessment
import Inventory
import Rules
import Testing
import Text

/// Inputs that show too little for a verdict.
@Suite struct GapTests {
  private func gap(ofDeploymentIn path: String, beside more: String = "") -> String? {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: source-controller, namespace: flux-system}
      spec: {template: {spec: {containers: [{name: manager, image: "manager:1.0.0"}]}}}
      """
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let cluster = ClusterReader.read([SourceFile(path: path, text: text + more)], options: options)
    return Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).context.gap
  }

  @Test func fluxItselfIsNoApplication() {
    #expect(gap(ofDeploymentIn: "gotk-components.yaml")?.holds("but Flux itself") == true)
    #expect(gap(ofDeploymentIn: "web.yaml") == nil)
  }

  @Test func carvelIsNamed() {
    let app = "\n---\n{apiVersion: kappctrl.k14s.io/v1alpha1, kind: App, metadata: {name: shop}}"
    #expect(gap(ofDeploymentIn: "gotk-components.yaml", beside: app)?.holds("Carvel") == true)
    #expect(gap(ofDeploymentIn: "web.yaml", beside: app) == nil)
  }

  @Test func aFewJobsAreNotTheProductOfTheChartsBesideThem() {
    func objects(_ count: Int, _ text: (Int) -> String) -> String {
      (1...count).map { "\n---\n" + text($0) }.joined()
    }
    let releases = objects(3) {
      "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: r\($0)}, spec: {}}"
    }
    func jobs(_ count: Int) -> String {
      objects(count) {
        "{apiVersion: batch/v1, kind: Job, metadata: {name: j\($0)}, spec: {template: {spec: {containers: [{name: a, image: a}]}}}}"
      }
    }
    #expect(gap(ofDeploymentIn: "web.yaml", beside: releases + jobs(2))?.holds("charts") == true)
    #expect(gap(ofDeploymentIn: "web.yaml", beside: releases + jobs(4)) == nil)
  }

  @Test func routesShowApplicationsFromElsewhere() {
    let routes: [String] = ["shop", "wiki", "chat"].map { name in
      """

      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: \(name)}
      spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
      """
    }
    #expect(gap(ofDeploymentIn: "web.yaml", beside: routes.joined())?.holds("routes") == true)
    #expect(gap(ofDeploymentIn: "web.yaml", beside: routes[0]) == nil)
  }

  @Test func whatIsScaledToZeroProvesNothing() {
    let parked: [String] = (1...4).map { number in
      """

      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-\(number), namespace: shop}
      spec: {replicas: 0, template: {spec: {containers: [{name: a, image: "web:1.0.0"}]}}}
      """
    }
    #expect(gap(ofDeploymentIn: "web.yaml", beside: parked.joined())?.holds("replicas: 0") == true)
    #expect(gap(ofDeploymentIn: "web.yaml", beside: parked[0] + parked[1]) == nil)
  }

  @Test func addOnsAreNotTheProductOfAChart() {
    func gap(_ more: String) -> String? {
      let text = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: metrics-server, namespace: kube-system}
        spec: {template: {spec: {containers: [{name: a, image: "a:1.0.0"}]}}}
        """
      let files = [SourceFile(path: "a.yaml", text: text), SourceFile(path: "a.sh", text: more)]
      let cluster = ClusterReader.read(files, options: ReadingOptions(now: Timestamp(seconds: 0)))
      return Auditor.audit(cluster, in: Catalog.areas, AuditOptions()).context.gap
    }
    #expect(gap("helm install cache bitnami/redis")?.holds("kube-system") == true)
    #expect(gap("") == nil)
  }
}
