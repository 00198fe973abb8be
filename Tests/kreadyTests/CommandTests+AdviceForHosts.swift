import Testing

/// Advice that kubeadm, etcd and the kubelet accept.
extension CommandTests {

  @Test func kubeadmPassesAnOldEtcdItsOwnFlags() throws {
    try expectPhraseInSecondVariant(
      """
      versions/known-flags
      -- kubeadm.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: ⟨v1.34.3¦v1.36.0⟩
      etcd: {local: {imageTag: 3.5.21-0}}
      """, "--all")
  }
}
