import Rules
import Testing

@Suite struct RecreateFixTests {
  @Test func aProbeThatRequiresRecreateNamesTheDowntime() throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: a, image: web}]
            volumes: [{name: a, gcePersistentDisk: {pdName: a}}]
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      """
    let fix = try #require(Judged.failure("workloads/readiness-probe", text).fix)
    #expect(fix.text.contains("down during each update"))
  }

  @Test func aClaimInPlaceOfAHostPathNamesItsLimit() throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        strategy: {type: Recreate}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: a, image: web, volumeMounts: [{name: a, mountPath: /a}]}]
            volumes: [{name: a, hostPath: {path: /srv/a}}]
      """
    let fix = try #require(Judged.failure("pods/no-host-paths", text).fix)
    #expect(fix.text.contains("workloads/shared-data"))
  }

  @Test(arguments: ["storage/no-local-state", "storage/persistent-registry"])
  func aNewVolumeNamesThePatchForServerSideApply(_ id: String) throws {
    let rule = try #require(Catalog.rules(named: id).first)
    #expect(rule.fix.text.contains("rollingUpdate: null with kubectl patch"))
  }
}
