import Kubernetes
import Testing
import Text
import YAML

@Suite struct DashboardsTests {
  @Test func otherJSONIsNoDashboard() throws {
    let file = SourceFile(
      path: "a.yaml",
      text: """
        apiVersion: v1
        kind: ConfigMap
        data:
          board.json: '{"panels": [{"gridPos": {}}], "schemaVersion": 39}'
          app.json: '{"panels": 2}'
        """)
    let map = try #require(Stream(reading: file).documents.first.flatMap { Object($0, in: file) })
    #expect(map.valuesWithoutDashboards.map(\.text) == [#"{"panels": 2}"#])
  }
}
