import Testing
import Text

/// Only a checksum that changes with a ConfigMap replaces the pods.
@Suite struct ChecksumTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/followed-files
    -- ConfigMap a --
    data: {b: c}
    -- Deployment --
    spec.template.metadata.annotations: {checksum/⟨config¦secret⟩: 5d41402a}
    spec.template.spec:
      volumes: [{name: a, configMap: {name: a}}]
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a/b, subPath: b}]}]

    objects/followed-files
    -- ConfigMap a --
    data: {b: c}
    -- Deployment --
    spec.template.metadata.annotations: {checksum/config: ⟨5d41402a¦version-2⟩}
    spec.template.spec:
      volumes: [{name: a, configMap: {name: a}}]
      containers: [{name: web, volumeMounts: [{name: a, mountPath: /a/b, subPath: b}]}]
    """
}
