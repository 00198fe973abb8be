import Testing

/// A flag is reported once for each place where it is written.
extension CommandTests {
  @Test(arguments: [
    """
    read-only port is open (2)
    -- control-plane.yaml
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      kubeadmConfigSpec:
        initConfiguration: {nodeRegistration: {kubeletExtraArgs: &flags {read-only-port: "10255"}}}
        joinConfiguration:
          nodeRegistration:
            kubeletExtraArgs: {⟨<<: *flags¦read-only-port: "10255"⟩, max-pods: "90"}
    """
  ])
  func anAnchorIsOnePlace(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
