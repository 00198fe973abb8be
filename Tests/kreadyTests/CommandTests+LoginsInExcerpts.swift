import Testing

extension CommandTests {
  @Test(arguments: ["Canary#1", "Canary?1", "a@Canary", "Canary: 1"])
  func anExcerptHidesTheLoginOfAURL(_ password: String) throws {
    let phrase = try writeFiles(
      """
      dataSource: mysql://***
      -- k0s.yaml
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec:
        storage:
          kine:
            dataSource: mysql://root:\(password)@tcp(db: 3306)/kine
      """, to: "in")
    let report = try run("audit", "in", "--all").out
    #expect(report.contains(phrase) && !report.contains("Canary"))
  }
}
