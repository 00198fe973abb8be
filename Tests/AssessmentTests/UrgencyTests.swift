import Engine
import Rules
import Testing

/// Which of two problems of one severity comes first.
@Suite struct UrgencyTests {
  @Test(arguments: [
    ("versions/supported-add-ons", "quotas/requests"),
    ("network/guarded-consoles", "quotas/memory-limits"),
    ("storage/mounted-data-directories", "quotas/room-for-workloads"),
    ("workloads/spread", "images/pinned-tags"),
    ("quotas/room-for-workloads", "workloads/replicas"),
    ("objects/valid-names", "network/dns-allowed"),
    ("network/ingress-secrets", "workloads/replicas"),
    ("versions/loadable-configurations", "etcd/quorum-size"),
    ("network/no-open-servers", "pods/no-sensitive-host-paths"),
    ("pods/database-authentication", "pods/root-user"),
  ])
  func whatHurtsComesBeforePrecautions(_ first: String, _ second: String) throws {
    let urgencies = try [first, second].map { id in
      try #require(Catalog.rules.first { $0.id == id }).urgency
    }
    #expect(urgencies[0] < urgencies[1])
  }

  @Test func whatCannotStartOrDoesNotExistIsNotRankedAsARisk() {
    let signs = [
      "cannot start", "cannot load", "cannot run", " rejects ", "will reject", "does not exist",
    ]
    let broken = Catalog.rules.filter { rule in
      // Without its autoscaler, a workload still runs.
      rule.severity >= .high && !rule.problem.hasPrefix("Autoscaler")
        && signs.contains { rule.problem.contains($0) }
    }
    #expect(broken.count > 15)
    #expect(broken.filter { !$0.urgency.isBroken }.map(\.id) == [])
  }
}
