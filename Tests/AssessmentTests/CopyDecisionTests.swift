import Assessment
import Inventory
import Rules
import Testing
import Text

/// Waivers and baselines for an object that several overlays build from one base.
@Suite struct CopyDecisionTests {
  private func audit(
    _ tenants: [String], waivedIn waived: String? = nil, until: String = "2027-03-01"
  ) -> Audit {
    let waiver = "{kready.dev/waive.pods.no-privileged: until=\(until) a driver}"
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web, annotations: \(waived == "base" ? waiver : "{}")}
      spec:
        containers:
        - {name: app, image: "registry.example/web:1.2.3", securityContext: {privileged: true}}
      """
    var files = [
      SourceFile(path: "base/web.yaml", text: pod),
      SourceFile(path: "base/kustomization.yaml", text: "resources: [web.yaml]\n"),
    ]
    for name in tenants {
      let text = "namespace: \(name)\nresources: [../../base]\n"
      files.append(
        SourceFile(
          path: "tenants/\(name)/kustomization.yaml",
          text: text + (name == waived ? "commonAnnotations: \(waiver)\n" : "")))
    }
    var options = AuditOptions()
    options.selection = Selection(included: ["pods/no-privileged"])
    return Auditor.audit(Made.cluster(files), in: Catalog.areas, options)
  }

  private func states(_ audit: Audit) -> [String] {
    audit.findings.map { "\($0.subject) \($0.state.rawValue)" }
  }

  @Test func aWaiverOfOneCopyLeavesTheOtherOpen() {
    #expect(
      states(audit(["blue", "green"], waivedIn: "blue"))
        == ["blue/Pod/web waived", "green/Pod/web open"])
    #expect(
      states(audit(["blue", "green"], waivedIn: "green"))
        == ["blue/Pod/web open", "green/Pod/web waived"])
  }

  @Test func aWaiverInTheBaseHoldsForAllCopies() {
    #expect(
      states(audit(["blue", "green"], waivedIn: "base")) == [
        "blue/Pod/web (and 1 more like it) waived"
      ])
  }

  @Test func copiesAreRelated() {
    let related = audit(["blue", "green"]).findings.flatMap(\.related)
    #expect(related.map(\.message) == ["also in green/Pod/web"])
    let files = ["blue", "green"].map { name in
      let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: web, labels: {a: \(name)}}\n"
      return SourceFile(
        path: "\(name).yaml",
        text: pod
          + "spec: {containers: [{name: a, image: 'web:1', securityContext: {privileged: true}}]}")
    }
    var options = AuditOptions()
    options.selection = Selection(included: ["pods/no-privileged"])
    let findings = Auditor.audit(Made.cluster(files), in: Catalog.areas, options).findings
    #expect(findings.map { $0.related.map(\.location.path) } == [["green.yaml"]])
  }

  @Test func aWaivedCopyIsNewWhenItsWaiverExpires() {
    let waived = audit(["blue", "green"], waivedIn: "blue")
    let baseline = Baseline(of: [waived])
    #expect(waived.since(baseline).findings.map(\.state) == [.waived, .baseline])
    let expired = audit(["blue", "green"], waivedIn: "blue", until: "2026-01-01")
    #expect(expired.since(baseline).findings.map(\.state) == [.open, .baseline])
  }

  @Test func aPatchThatReachesAnotherApplicationIsNew() {
    func audit(_ target: String) -> Audit {
      let pods = ["api", "web"].map {
        "{apiVersion: v1, kind: Pod, metadata: {name: \($0)}, spec: {containers: [{name: a}]}}\n"
      }
      let list = """
        resources: [pods.yaml]
        patches:
        - target: {kind: Pod, name: \(target)}
          patch: "[{op: add, path: /spec/hostPID, value: true}]"
        """
      let files = [
        SourceFile(path: "pods.yaml", text: pods.joined(separator: "---\n")),
        SourceFile(path: "kustomization.yaml", text: list),
      ]
      var options = AuditOptions()
      options.selection = Selection(included: ["pods/no-host-namespaces"])
      return Auditor.audit(Made.cluster(files), in: Catalog.areas, options)
    }
    let baseline = Baseline(of: [audit("api")])
    #expect(states(audit(".*").since(baseline)) == ["Pod/api baseline", "Pod/web open"])
  }

  @Test func anotherOverlayDoesNotMakeAKnownFindingNew() {
    let baseline = Baseline(of: [audit(["blue", "green"])])
    let later = audit(["amber", "blue", "green"]).since(baseline)
    #expect(later.findings.map(\.state) == [.baseline])
    #expect(later.fixed?.isEmpty == true)
  }
}
