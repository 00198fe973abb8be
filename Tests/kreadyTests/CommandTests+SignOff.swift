import Foundation
import Testing

/// The page to sign tells what the options of an audit leave out.
extension CommandTests {
  @Test func thePageToSignNamesKnownRisksAndExcludedFiles() throws {
    let spec = "{containers: [{name: a, image: a, securityContext: {privileged: true}}]}"
    for name in ["a", "b"] {
      try write(
        "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: \(spec)}", "app/\(name).yaml")
    }
    #expect(try run("audit", "app", "--write-baseline", "known.yaml").code == 0)
    let page = try run(
      "checklist", "production", "app", "--baseline", "known.yaml", "--exclude-path", "b.yaml",
      "-o", "markdown"
    ).out
    #expect(page.contains("| high (baseline) |") && !page.contains("None were found"))
    #expect(page.contains("1 file excluded"))
  }
}
