import Foundation
import Testing

/// An attack path and the privilege that it uses are one problem while both are open.
extension CommandTests {
  private func podOnNodePort(_ spec: String, annotations: String = "") -> String {
    """
    apiVersion: v1
    kind: Service
    metadata: {name: web, namespace: shop}
    spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop, labels: {app: web}, annotations: {\(annotations)}}
    spec: {\(spec)}

    """
  }

  private static let onePrivilege =
    "containers: [{name: a, image: a, securityContext: {privileged: true}}]"

  @Test(arguments: [
    ("pods/no-privileged", onePrivilege, true),
    (
      "pods/no-privileged",
      "containers: [{name: a, image: a, securityContext: &p {privileged: true}}, {name: b, image: b, securityContext: *p}]",
      false
    ),
    (
      "pods/no-sensitive-host-paths",
      "volumes: [{name: h, hostPath: {path: /etc}}], containers: [{name: a, image: a, volumeMounts: [{name: h, mountPath: /h}]}]",
      true
    ),
  ])
  func anAttackPathIncludesOnlyWhatItNames(_ rule: String, _ spec: String, _ isPart: Bool) throws {
    try write(podOnNodePort(spec), "in/web.yaml")
    let report = try run("audit", "in").out
    #expect(report.contains("[network/no-attack-paths]"))
    #expect(report.contains("This includes:") == isPart)
    #expect(report.contains("[\(rule)]") != isPart)
  }

  @Test func aPrivilegeIsListedWhenItsAttackPathIsNotOpen() throws {
    let id = "[pods/no-privileged]"
    try write(podOnNodePort(Self.onePrivilege), "in/web.yaml")
    #expect(try run("audit", "in", "--exclude", "network/no-attack-paths").out.contains(id))
    _ = try run("audit", "in", "--exclude", "pods/no-privileged", "--write-baseline", "known.yaml")
    #expect(try run("audit", "in", "--baseline", "known.yaml").out.contains(id))
    let waiver = "kready.dev/waive.network.no-attack-paths: until=2027-03-31 behind the VPN"
    try write(podOnNodePort(Self.onePrivilege, annotations: waiver), "in/web.yaml")
    #expect(try run("audit", "in", "--now", "2027-01-01").out.contains(id))
  }
}
