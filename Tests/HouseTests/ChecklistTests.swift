import Assessment
import Foundation
import Rules
import Testing
import Text

/// Keeps rules and checklists saying the same thing.
@Suite struct ChecklistTests {
  private let library: Library

  init() throws { library = try Library.builtIn() }

  @Test func everyFileIsBuiltIn() throws {
    let folder = House.root.appending(path: "checklists").path
    let files = try FileManager.default.contentsOfDirectory(atPath: folder)
      .filter { $0.hasSuffix(".yaml") }.map { String($0.dropLast(5)) }
    #expect(files.sorted() == Library.files.map(\.name).sorted())
  }

  @Test func everyItemAsksForRulesThatExist() {
    let known = Set(Catalog.rules.map(\.id))
    for checklist in library.checklists {
      for item in checklist.items {
        let unknown = item.rules.filter { !known.contains($0) }
        #expect(unknown.isEmpty, "\(item.location): \(item.id)")
        #expect(item.isDecided, "\(item.location): \(item.id)")
      }
    }
  }

  @Test func everyRuleIsAskedFor() {
    let asked = Set(library.checklists.flatMap(\.items).flatMap(\.rules))
    let unasked = Catalog.rules.map(\.id).filter { !asked.contains($0) }
    #expect(unasked.isEmpty)
  }

  @Test func productionJoinsEveryItemOfADocument() throws {
    let production = try #require(library["production"])
    let joined = production.items.flatMap(\.joins)
    #expect(Set(joined).count == joined.count, "an item counts once")
    let others = library.checklists.filter { $0.document != nil }.flatMap(\.items).map(\.id)
    #expect(others.filter { !joined.contains($0) } == [])
    #expect(others.count == 116)
    let ids = library.checklists.flatMap(\.items).map(\.id)
    #expect(Set(ids).count == ids.count, "ids are unique over all checklists")
  }

  @Test func everyOutageHappenedToSomebody() throws {
    let outages = try #require(library["outages"])
    let severities = Dictionary(uniqueKeysWithValues: Catalog.rules.map { ($0.id, $0.severity) })
    for item in outages.items {
      #expect(!item.happened.isEmpty, "\(item.location)")
      #expect(
        item.rules.contains { severities[$0] != .info }, "\(item.location): nothing can fail it")
    }
    let sources = outages.items.flatMap(\.happened).map(\.source)
    #expect(Set(sources).count == sources.count)
  }

  /// One Deployment says nothing about the control plane.
  @Test func anApplicationFailsOnlyWhatIsSaidOfApplications() throws {
    let file = SourceFile(
      path: "web.yaml",
      text: """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, namespace: shop}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers: [{name: web, image: "registry.example/web:1.4"}]
        """)
    #expect(try items([file], .failed) == ["K-16", "K-20", "K-21", "K-77"])
  }

  /// What only people can know passes by their evidence, not by a file that has to do with it.
  @Test func aRecoveryPlanIsNoReceiverOfAlerts() throws {
    let file = SourceFile(
      path: "alerts.yaml",
      text: """
        apiVersion: monitoring.coreos.com/v1alpha1
        kind: AlertmanagerConfig
        metadata: {name: main, namespace: monitoring}
        spec:
          route: {receiver: pager}
          receivers: [{name: pager, pagerdutyConfigs: [{routingKey: {name: pager, key: key}}]}]
        ---
        apiVersion: monitoring.coreos.com/v1
        kind: Alertmanager
        metadata: {name: main, namespace: monitoring}
        spec: {alertmanagerConfiguration: {name: main}}
        """)
    #expect(try items([file], .passed).contains("K-26") == false)
  }

  @Test func whatNoFileShowsPassesOnlyByEvidence() throws {
    let story = Story(name: "healthy-ha")
    let stated = try items(story.files, .passed)
    let silent = try items(story.files.filter { !$0.path.hasSuffix("evidence.yaml") }, .passed)
    for item in ["K-10", "K-18", "K-19", "K-20", "K-21", "K-23", "K-24", "K-25", "K-26"] {
      #expect(stated.contains(item) && !silent.contains(item), "\(item)")
    }
  }

  /// The rules that report these faults also decide other items.
  @Test(arguments: [
    ["K-30", "memory: 512Mi", "memory: 512MB"],
    ["K-42", "allowPrivilegeEscalation: false", "privileged: true"],
    ["K-52", "targetPort: http", "targetPort: rest"],
    ["K-60", "apiVersion: policy/v1", "apiVersion: policy/v1beta1"],
  ])
  func anItemFailsForWhatContradictsIt(_ row: [String]) throws {
    let files = Story(name: "healthy-ha").files.map { file -> SourceFile in
      guard file.path.hasSuffix("shop/orders.yaml") else { return file }
      let text = String(decoding: file.bytes, as: UTF8.self)
      return SourceFile(path: file.path, text: text.replacingOccurrences(of: row[1], with: row[2]))
    }
    let failed = try items(files, .failed)
    #expect(failed.contains(row[0]))
  }

  /// Each of these items also has a rule that passes in this cluster.
  @Test(arguments: [
    ("insecure-legacy", "Z-02"), ("single-host", "G-04"), ("single-host", "P-09"),
  ])
  func aMinorRuleDoesNotPassAnItem(_ story: String, _ id: String) throws {
    let results = try Story(name: story).audit().checklists.flatMap(\.items)
    let status = results.first { $0.item.id == id }?.status
    #expect(status == .failed)
  }

  /// The first rule leaves some faults to the second one.
  @Test(arguments: [
    ("workloads/spread", "workloads/even-spread"),
    ("rbac/no-pod-exec", "rbac/no-wildcard-roles"),
    ("ha/replicated-add-ons", "ha/cluster-dns-replicated"),
    ("rbac/limited-deployers", "rbac/no-wildcard-roles"),
    ("network/webhook-failure-policy", "network/restartable-webhooks"),
  ])
  func rulesThatShareAFaultDecideTheSameItems(_ rule: String, _ other: String) {
    let items = library.checklists.flatMap(\.items).filter { $0.rules.contains(rule) }
    #expect(!items.isEmpty)
    for item in items {
      #expect(item.rules.contains(other), "\(item.id)")
    }
  }

  @Test func itemsAboutManifestsStayOpenBesideAnUnreadableManifest() throws {
    let file = SourceFile(
      path: "fixtures/clusters/healthy-ha/web.yaml",
      text: "apiVersion: v1\nkind: Pod\nmetadata: {name: [\n")
    let passed = try items(Story(name: "healthy-ha").files + [file], .passed)
    #expect(passed.contains("K-01"))
    #expect(!passed.contains("K-42"))
  }

  @Test func nothingIsSpreadOverOneNode() throws {
    let results = try Story(name: "single-host").audit().checklists.flatMap(\.items)
    let status = results.first { $0.item.id == "O-09" }?.status
    #expect(status == .notAssessed)
  }

  private func items(_ files: [SourceFile], _ status: ItemResult.Status) throws -> [String] {
    let audit = try Story(name: "").audit(files)
    let production = audit.checklists.first { $0.checklist.name == "production" }
    return try #require(production).items.filter { $0.status == status }.map(\.item.id)
  }
}
