import Testing

extension CommandTests {
  @Test(arguments: [
    """
    has a plain-text value for ssh_private_key
    -- hosts.yaml
    all:
      vars: {ssh_private_key: ⟨~/.ssh/id_ed25519¦Xk29fjq81Lm/Rb4Tn1VdXk29fjq81LmRb4Tn1Vd7Hs2=⟩}
      children: {kube_control_plane: {hosts: {a: {}}}, etcd: {hosts: {a: {}}}}
    """,
    """
    has a plain-text value for secret
    -- cluster.yaml
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    nodeGroups: [{name: a, ⟨taints: {secret: "true:NoSchedule"}¦tags: {secret: Xk29fjq81Lm}⟩}]
    """,
  ])
  func aPathOrTaintIsNoCredential(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
