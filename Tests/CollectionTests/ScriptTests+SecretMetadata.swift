import Collection
import Foundation
import Testing

extension ScriptTests {
  /// The fake kubectl runs no templates, so this checks only the request.
  @Test(arguments: [".metadata.uid", "argocd.argoproj.io/secret-type", "kubernetes.io/created-by"])
  func metadataThatTheAuditReadsIsRequested(_ field: String) throws {
    let script = try #require(Script.all.first)
    #expect(script.text.contains(field))
  }
}
