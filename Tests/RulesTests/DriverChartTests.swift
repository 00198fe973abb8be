import Testing
import Text

/// The chart of one CSI driver does not install another.
@Suite struct DriverChartTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    storage/csi-provisioners
    -- input.yaml --
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: ebs.csi.aws.com}
    ---
    {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: driver, namespace: kube-system}
    spec: {chart: {spec: {chart: aws-⟨ebs¦efs⟩-csi-driver, sourceRef: {kind: HelmRepository, name: r}}}, values: {}}

    storage/csi-provisioners
    -- input.yaml --
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: csi.hetzner.cloud}
    ---
    {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: driver, namespace: kube-system}
    spec: {chart: {spec: {chart: ⟨hcloud-csi¦rook-ceph⟩, sourceRef: {kind: HelmRepository, name: r}}}, values: {}}

    storage/csi-provisioners
    -- input.yaml --
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: nfs.csi.k8s.io}
    ---
    {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
    ---
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: driver, namespace: kube-system}
    spec: {chart: {spec: {chart: ⟨platform-csi¦ceph-csi-rbd⟩, sourceRef: {kind: HelmRepository, name: r}}}, values: {}}
    """
}
