import Testing
import Text

/// The keys that CSI controllers read.
@Suite struct StorageKeyTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/known-metadata-keys
    -- class.yaml --
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: fast}
    provisioner: rbd.csi.ceph.com
    parameters: {csi.storage.k8s.io/⟨fstype¦fsType⟩: xfs}

    input/known-metadata-keys
    -- class.yaml --
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: fast}
    provisioner: rbd.csi.ceph.com
    parameters: {csi.storage.k8s.io/node-⟨repair¦stag⟩-secret-name: ceph}

    input/known-metadata-keys
    -- class.yaml --
    apiVersion: snapshot.storage.k8s.io/v1
    kind: VolumeSnapshotClass
    metadata:
      name: fast
      annotations: {snapshot.storage.⟨kubernetes¦k8s⟩.io/is-default-class: "true"}
    driver: rbd.csi.ceph.com
    deletionPolicy: Delete
    """
}
