import Testing

/// Talos does not let its user replace some arguments of etcd.
extension CommandTests {
  @Test(arguments: [
    """
    refuses it as an extra argument
    -- talos/patch.yaml
    cluster: {etcd: {extraArgs: {⟨advertise¦listen⟩-client-urls: "https://10.0.0.2:2379"}}}
    """,
    """
    is cleared when the host restarts
    -- controlplane.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {extraArgs: {⟨data¦wal⟩-dir: /run/etcd}}}
    """,
  ])
  func talosRefusesEtcdArguments(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
