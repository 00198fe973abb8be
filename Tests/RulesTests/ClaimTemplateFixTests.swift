import Rules
import Testing

/// A claim of a StatefulSet comes back as its template describes it.
@Suite struct ClaimTemplateFixTests {
  @Test func theTemplateIsCorrectedFirst() throws {
    let text = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: a}]}}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {storageClassName: a, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
      ---
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: ebs.csi.aws.com}
      """
    let fix = try #require(Judged.failure("storage/possible-access-modes", text).fix)
    #expect(fix.text.contains("--cascade=orphan"))
  }
}
