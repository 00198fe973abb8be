import Assessment
import Engine
import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// What routes and callers tell about the importance of a workload.
extension MitigationTests {
  @Test func whatIsCalledOrRoutedIsNoWorker() {
    #expect(mitigated(audit(application("worker", ingress: "nginx"))) == [])
    #expect(mitigated(audit(application("worker"), application("web", calling: "worker"))) == [])
    #expect(mitigated(audit(application("docs"), application("web", calling: "docs"))) == [])
  }

  @Test func aServiceForShortLinksIsMoreThanARedirect() {
    let (web, links) = (
      application("web", ingress: "nginx"),
      application("redirect", ingress: "nginx", calling: "web")
    )
    #expect(mitigated(audit(links, web)) == [])
    let plain = application("redirect", ingress: "nginx", calling: "www.example.com")
    #expect(mitigated(audit(plain, web)) == ["redirect"])
    #expect(mitigated(audit(plain)) == [])
  }

  @Test(arguments: [
    ("docs", "nginx"), ("wiki", "internal"), ("shop-mockup", "nginx"), ("sonarr", "nginx"),
  ])
  func whatStandsAloneIsTheProduct(name: String, ingress: String) {
    let side = application(name, ingress: ingress)
    #expect(mitigated(audit(side)) == [])
    #expect(mitigated(audit(side, application("web", ingress: "nginx"))) == [name])
  }

  @Test(arguments: [("metabase", true), ("shop", false)])
  func theDatabaseOfAToolCountsAsTheTool(client: String, isLowered: Bool) {
    let database = application("\(client)-db").replacing("image: a,", with: "image: postgres,")
    let user = application(client, calling: "\(client)-db")
    let found = audit(application("web"), user, database)
    #expect(mitigated(found).contains("\(client)-db") == isLowered)
  }

  private var sites: String {
    ["a", "b", "c", "d", "e", "f", "g", "h"].map { application($0, ingress: "nginx") }.joined()
  }

  @Test func whatAReplicatedWorkloadNeedsThroughOthersCountsInFull() {
    let web = application("web", ingress: "nginx", calling: "cart")
      .replacing("spec:\n  selector", with: "spec:\n  replicas: 2\n  selector")
    let found = audit(
      web, application("cart", calling: "pay"), application("pay"), application("lone"), sites)
    #expect(mitigated(found) == ["lone"])
  }

  @Test(arguments: [
    "apiVersion: traefik.io/v1alpha1\nkind: Middleware\nspec: {forwardAuth: {address: 'http://login'}}",
    "apiVersion: elbv2.k8s.aws/v1beta1\nkind: TargetGroupBinding\nspec: {serviceRef: {name: login}}",
    "apiVersion: v1\nkind: Service\nspec: {type: ExternalName, externalName: login.shop.svc}",
    "apiVersion: v1\nkind: ConfigMap\ndata: {'9000': 'shop/login:80'}",
  ])
  func whatAnyKindOfRouteNamesCountsInFull(route: String) {
    let text = route + "\nmetadata: {name: entry, namespace: shop}\n"
    #expect(mitigated(audit(application("login"), sites, text)) == [])
  }

  @Test(arguments: [false, true])
  func aHelperCountsLessOnlyAmongManyWorkloads(hasMany: Bool) {
    let web = application("web", ingress: "nginx", calling: "cart")
    #expect(
      mitigated(audit(web, application("cart"), hasMany ? sites : "")) == (hasMany ? ["cart"] : []))
  }

  @Test(arguments: [("store-admin-ui", true), ("cart", false)])
  func aBackendForAdministratorsHasNoOtherClients(client: String, isLowered: Bool) {
    let found = audit(
      application("web"), application("store-admin-api"),
      application(client, calling: "store-admin-api"))
    #expect(mitigated(found).contains("store-admin-api") == isLowered)
  }

  @Test(arguments: [("internal", true), ("nginx", false)])
  func aRouteLeadsThroughAnExternalName(ingressClass: String, isLowered: Bool) {
    let alias = """
      apiVersion: v1
      kind: Service
      metadata: {name: alias, namespace: edge}
      spec: {type: ExternalName, externalName: camera.shop.svc.cluster.local}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: alias, namespace: edge}
      spec: {ingressClassName: \(ingressClass), defaultBackend: {service: {name: alias}}}
      """
    let found = audit(application("web", ingress: "nginx"), application("camera"), alias)
    #expect(mitigated(found).contains("camera") == isLowered)
  }

  @Test(arguments: [("envoyproxy/envoy", Severity.high), ("shop/site", .medium)])
  func whatARoutedProxyCallsGetsRequestsFromOutside(_ image: String, _ severity: Severity) {
    let proxy = application("edge", ingress: "nginx", calling: "api")
      .replacing("image: a,", with: "image: \(image),")
    let others = (1...9).map { application("other-\($0)") }.joined()
    let found = audit(proxy, application("api"), others).findings
    #expect(found.first { $0.object?.name == "api" }?.severity == severity)
  }
}
