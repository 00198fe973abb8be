import Foundation
import Testing

extension CommandTests {
  @Test func aFolderOfApplicationsIsNotReadWithoutLimit() throws {
    for (name, spec) in [("parent", "{source: {path: child}}"), ("child", "{}")] {
      let all = (1...145).map {
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: \(name)\($0)}
        spec: \(spec)
        """
      }
      try write(all.joined(separator: "\n---\n"), "shop/\(name)/all.yaml")
    }
    let report = try run("audit", "shop", "-o", "json").out
    #expect(report.contains("unread GitOps path"))
  }
}
