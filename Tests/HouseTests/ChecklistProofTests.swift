import Assessment
import Testing
import Text

/// A rule that finds no fault in one file does not prove a sentence about the cluster.
@Suite struct ChecklistProofTests {
  @Test(arguments: [
    ["shop/orders.yaml", "K-23", "K-51", "K-73", "G-39", "P-11"],
    ["kube-system/cilium.yaml", "G-02", "G-16", "G-22", "N-12", "R-03", "Z-07"],
    ["kube-system/coredns.yaml", "K-76", "N-13"],
    ["snapshot-status.json", "G-30"],
  ])
  func oneFileLeavesItemsOpen(_ row: [String]) throws {
    let story = Story(name: "healthy-ha")
    let files = story.files.filter { $0.path.hasSuffix(row[0]) }
    let part = try story.audit(files.map { SourceFile(path: row[0], bytes: $0.bytes) })
    let whole = try story.audit()
    for id in row.dropFirst() {
      #expect(status(of: id, in: part) == .notAssessed, "\(id)")
      #expect(status(of: id, in: whole) == .passed, "\(id)")
    }
  }

  @Test func anUnknownNetworkPluginLeavesItsItemOpen() throws {
    let story = Story(name: "healthy-ha")
    let audit = try story.audit(story.files.filter { !$0.path.hasSuffix("cilium.yaml") })
    #expect(status(of: "G-23", in: audit) == .notAssessed)
  }

  @Test func manifestsDoNotShowThatAnItemAboutProcessesDoesNotApply() throws {
    #expect(status(of: "K-41", in: try Story(name: "manifests-only").audit()) == .notAssessed)
  }

  private func status(of id: String, in audit: Audit) -> ItemResult.Status? {
    audit.checklists.flatMap(\.items).first { $0.item.id == id }?.status
  }
}
