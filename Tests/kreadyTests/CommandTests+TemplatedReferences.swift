import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [("{{project}}", false), ("worksohps", true)])
  func aTemplatedNameIsNotMissing(_ project: String, _ isReported: Bool) throws {
    let text = """
      {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: workshops}}
      ---
      {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {project: workshops}}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: b}
      spec:
        generators: [{list: {elements: [{project: workshops}]}}]
        template:
          spec:
            project: "\(project)"
      """
    try write(text, "in/apps.yaml")
    let report = try run("audit", "in", "--complete", "-o", "json").out
    #expect(report.contains("refers to AppProject") == isReported)
  }
}
