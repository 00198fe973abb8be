import Testing

extension CommandTests {
  @Test(arguments: [
    """
    in kubelet-arg of server_config_yaml
    -- group_vars/all.yml
    extra_server_args: --disable=traefik
    server_config_yaml: |
      kubelet-arg: [read-only-port=⟨0¦10255⟩]
    """,
    """
    in kubelet-arg of the flags in extra_server_args
    -- group_vars/all.yml
    extra_server_args: --kubelet-arg=read-only-port=⟨0¦10255⟩
    """,
  ])
  func theAdviceNamesTheVariableOfTheInventory(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
