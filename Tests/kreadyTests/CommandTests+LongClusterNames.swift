import Foundation
import Testing

extension CommandTests {
  @Test func theTableOfClustersHasTheirWholeNames() throws {
    let names = ["berlin", "paris"].map { $0 + String(repeating: "-shop", count: 12) }
    for name in names {
      try write(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: {name: \(name), version: '1.24'}",
        "in/\(name)/cluster.yaml")
    }
    let report = try run("audit", "in").out
    for name in names { #expect(report.contains("\n   \(name)\n")) }
  }
}
