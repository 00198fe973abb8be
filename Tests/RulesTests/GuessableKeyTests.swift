import Inventory
import Rules
import Testing
import Text

/// Keys from tutorials, with which anyone can forge a session.
@Suite struct GuessableKeyTests {
  private func isReported(_ name: String, _ value: String) throws -> Bool {
    let rule = try #require(Catalog.rules(named: "pods/no-default-passwords").first)
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: web, env: [{name: \(name), value: \(value)}]}]}
      """
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let cluster = ClusterReader.read([SourceFile(path: "a.yaml", text: text)], options: options)
    return rule.judge(cluster).judgements.contains { $0.failure != nil }
  }

  @Test(arguments: [
    ("JWT_SECRET", "mysecretkey"), ("SECRET_KEY", "secret"), ("SESSION_SECRET", "keyboard cat"),
    ("DJANGO_SECRET_KEY", "supersecret"), ("APP_JWT_SECRET", "mysupersecretkey"),
  ])
  func aKeyFromATutorial(_ name: String, _ value: String) throws {
    #expect(try isReported(name, value))
  }

  @Test(arguments: [
    ("JWT_SECRET", "jwt-secret"), ("JWT_SECRET", "SECRET"), ("JWT_SECRET_NAME", "mysecret"),
    ("TLS_SECRET", "mysecret"), ("AWS_SECRET_KEY", "secret"), ("jwtSecret", "mysecret"),
  ])
  func aNameOrAGap(_ name: String, _ value: String) throws {
    #expect(try !isReported(name, value))
  }
}
