import Inventory
import Kubernetes
import Testing
import Text

/// Copies that stand in for the real ones, and a file that stands in for its directory.
@Suite struct StandInTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantCountsInFull(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  @Test(arguments: ["shop", "brewery"])
  func aCopyForTiltNeedsItsOriginal(_ namespace: String) {
    func pod(_ folder: String, in namespace: String) -> SourceFile {
      SourceFile(
        path: "\(folder)/web.yaml",
        text: """
          apiVersion: v1
          kind: Pod
          metadata: {name: web, namespace: \(namespace)}
          spec: {containers: [{name: \(folder)}]}
          """)
    }
    let files: [SourceFile] = [pod("web", in: "shop"), pod("tilt", in: namespace)]
    let cluster = ClusterReader.read(files, options: ReadingOptions(now: Timestamp(seconds: 0)))
    let copies: [String] = cluster.objects.filter(cluster.isForDevelopment).map { $0.file.path }
    let expected: [String] = namespace == "shop" ? ["tilt/web.yaml"] : []
    #expect(copies == expected)
  }

  private static let cases = """
    pods/no-host-paths
    -- Deployment --
    spec.template.spec:
      volumes: [{name: a, hostPath: {path: /etc/ssl/certs/⟨ca-bundle.crt¦server.pem⟩}}]
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a, readOnly: true}]}]

    pods/no-host-paths
    -- Deployment --
    spec.template.spec:
      volumes: [{name: a, hostPath: {path: /etc/ssl/certs/ca-certificates.crt}}]
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a, readOnly: ⟨true¦false⟩}]}]
    """
}
