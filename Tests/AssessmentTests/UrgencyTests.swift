import Engine
import Rules
import Testing

@testable import Assessment

/// Which of two problems of one severity comes first.
@Suite struct UrgencyTests {
  @Test(arguments: [
    ("versions/supported-add-ons", "quotas/requests"),
    ("network/guarded-consoles", "quotas/memory-limits"),
    ("storage/mounted-data-directories", "quotas/room-for-workloads"),
    ("workloads/spread", "images/pinned-tags"),
    ("quotas/room-for-workloads", "workloads/replicas"),
  ])
  func whatHurtsComesBeforePrecautions(_ first: String, _ second: String) throws {
    let urgencies = try [first, second].map { id in
      try #require(Catalog.rules.first { $0.id == id }).urgency
    }
    #expect(urgencies[0] < urgencies[1])
  }
}
