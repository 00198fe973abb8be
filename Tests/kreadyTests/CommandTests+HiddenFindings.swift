import Foundation
import Testing

/// No report claims more than is true when options hide findings.
extension CommandTests {
  /// Two production clusters, of which the second runs a privileged container.
  private func writeUnequalClusters(comment: String = "") throws {
    for (name, isPrivileged) in [("prod-eu", false), ("prod-us", true)] {
      try write("resources: [web.yaml]", "clusters/\(name)/kustomization.yaml")
      try write(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, namespace: shop}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers:
              - name: web
                image: registry.example/web:1.2.3
                readinessProbe: {httpGet: {port: 8080}}
                resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 128Mi}}
                securityContext: {privileged: \(isPrivileged), runAsNonRoot: true} \(comment)
        """, "clusters/\(name)/web.yaml")
    }
  }

  @Test func aBaselineDoesNotPutTheBetterClusterFirst() throws {
    try writeUnequalClusters()
    let ended = try run("audit", "clusters", "--write-baseline", "known.yaml")
    #expect(ended.code == 0 && ended.out.contains("\nNOT READY"))
    #expect(ended.out.contains("critical    1 high"))
    #expect(ended.out.contains("these counts include known and waived findings"))
  }

  @Test func thePageToSignNamesRulesThatAreSwitchedOff() throws {
    try writeUnequalClusters()
    let page = try run(
      "checklist", "production", "clusters", "--exclude", "pods/no-privileged", "-o", "markdown")
    #expect(page.out.contains("switched off: pods/no-privileged (high)"))
    let empty = try run("checklist", "production", "notes.md", "-o", "markdown")
    #expect(empty.out.contains("Nothing was audited."))
  }

  @Test func findingsBelowTheShownSeverityStillBlock() throws {
    try writeUnequalClusters()
    for format in ["junit", "github", "sarif"] {
      let ended = try run("audit", "clusters", "--min-severity", "critical", "-o", format)
      #expect(ended.out.contains("fails the gate --fail-on high"), "\(format)")
    }
    let comment = try run(
      "audit", "clusters", "--min-severity", "critical", "--fail-on", "critical", "-o", "markdown")
    #expect(comment.out.contains("1 problem blocks go-live"))
  }

  @Test func whatWasLeftOutIsNotCalledFixed() throws {
    try writeUnequalClusters()
    _ = try run("audit", "clusters", "--cluster", "prod-eu", "-o", "json=eu.json")
    #expect(try run("diff", "clusters", "eu.json").out.contains(" 0 fixed"))
    _ = try run("audit", "clusters", "--write-baseline", "known.yaml")
    let part = try run("audit", "clusters/prod-eu", "--baseline", "known.yaml")
    #expect(part.out.contains("no longer reported"))
  }

  @Test func aComparisonCountsAFindingThatComesWithItsWaiver() throws {
    try writeUnequalClusters(comment: "# kready:waive pods/no-privileged until=2027-03-31 a driver")
    let ended = try run(
      "diff", "clusters/prod-eu", "clusters/prod-us", "--now", "2027-01-01", "--min-score", "100",
      "-o", "markdown")
    #expect(ended.out.contains("1 newly waived") && ended.out.contains("Failed gate"))
  }

  @Test func aFleetShowsClustersWithoutOpenFindings() throws {
    try writeUnequalClusters()
    _ = try run("audit", "clusters/prod-us", "--write-baseline", "known.yaml", "-o", "json=us.json")
    _ = try run("audit", "notes.md", "-o", "json=none.json")
    let text = try run("fleet", "none.json", "us.json").out
    #expect(text.contains("1 not ready, 1 incomplete or not audited") && text.contains("1  us"))
    let table = try run("fleet", "none.json", "us.json", "-o", "csv").out
    #expect(table.contains("NOT READY") && table.contains("NOT AUDITED"))
  }

  @Test func aFleetShowsEachClusterOfAReport() throws {
    try writeUnequalClusters()
    _ = try run("audit", "clusters", "-o", "json=shop.json")
    let text = try run("fleet", "shop.json").out
    #expect(text.contains("2 clusters, 1 not ready") && text.contains("prod-eu (shop)"))
    #expect(text.contains("OPEN IN SOME CLUSTERS"))
  }

  @Test func aComparisonNamesTheClustersOfItsVerdicts() throws {
    try writeUnequalClusters()
    _ = try run("audit", "clusters", "-o", "json=old.json")
    let ended = try run("diff", "old.json", "clusters", "--cluster", "prod-eu")
    #expect(ended.out.contains("for cluster prod-us → prod-eu"))
    #expect(ended.error.contains("--cluster has no effect"))
  }

  @Test func anEmptyListComesWithTheReasonForTheExitCode() throws {
    try writeUnequalClusters()
    for format in ["lines", "csv", "gitlab", "checkstyle", "openreports"] {
      let ended = try run("audit", "clusters", "--min-severity", "critical", "-o", format)
      #expect(ended.error.contains("fails the gate --fail-on high"), "\(format)")
    }
    #expect(try run("audit", "clusters", "-o", "lines").error.isEmpty)
    #expect(try !run("audit", "notes.md", "-o", "lines").error.isEmpty)
    let comment = try run("audit", "clusters", "--min-severity", "critical", "-o", "markdown")
    #expect(comment.out.contains("hidden by `--min-severity`"))
  }

  @Test func aFleetTellsUncheckedFromPassed() throws {
    try writeUnequalClusters()
    _ = try run("audit", "clusters", "-o", "json=shop.json")
    _ = try run(
      "audit", "clusters/prod-us", "--exclude", "pods/no-privileged", "-o", "json=off.json")
    #expect(try !run("fleet", "shop.json").out.contains("   ?"))
    #expect(try run("fleet", "shop.json", "off.json").out.contains("   ?"))
  }

  @Test func openReportsCountHiddenFailures() throws {
    try writeUnequalClusters()
    func counts(_ text: String) -> [String] {
      text.components(separatedBy: "\n").filter { $0.contains(#""fail": "#) }
    }
    let all = try run("audit", "clusters", "-o", "openreports").out
    let few = try run("audit", "clusters", "--min-severity", "critical", "-o", "openreports").out
    #expect(counts(few) == counts(all) && !few.contains(#""result": "fail""#))
  }
}
