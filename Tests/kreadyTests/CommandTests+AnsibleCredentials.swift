import Testing

extension CommandTests {
  @Test(arguments: [
    """
    Move the values to group_vars or host_vars
    -- hosts.ini
    [kube_control_plane]
    a ansible_become_pass= ansible_user=ops ansible_ssh_pass=⟨xxxxxxxx¦Rb4,Xk29fjq81Lm⟩
    """,
    """
    Move the values to group_vars or host_vars
    -- hosts.ini
    [server]
    a
    [k3s_cluster:children]
    server
    [all:vars]
    ansible_password="⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
    """
    ansible-vault encrypt_string
    -- group_vars/all.yml
    kube_version: 1.34.1
    vsphere_password: "⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
    """
    k3s token rotate
    -- group_vars/all.yml
    k3s_version: v1.34.1+k3s1
    token: "⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
  ])
  func credentialsOfAnsibleBelongInItsVault(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }
}
