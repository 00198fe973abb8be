import Inventory

extension Input {
  static let knownTalosFields = Rule(
    "input/known-talos-fields",
    title: "Talos machine configurations have no unknown fields",
    problem: "Talos rejects an unknown field",
    severity: .high,
    // siderolabs/talos, `checkUnknownKeys` in pkg/machinery/config. kready knows 0.12 to 1.15.
    why: """
      Talos rejects a machine configuration or patch with an unknown field, so you cannot use it \
      to add, replace or reconfigure a node.
      """,
    fix: Fix(
      byMessage: """
        Correct the name or the position of the field, or remove it. Preview the change with \
        talosctl apply-config --dry-run.
        """),
    examples: """
      # passes
      -- talos/patch.yaml --
      machine: {kubelet: {extraArgs: {rotate-server-certificates: true}}}
      # fails
      -- talos/patch.yaml --
      machine: {kubelet: {↓extraArg: {rotate-server-certificates: true}}}
      """,
    further: """
      # not applicable: these are the variables of a script
      -- talos/settings.yaml --
      cluster: {name: shop, endpoint: 10.0.0.1}
      """,
    judging: \.talosFields
  ) { fields, _ in
    fields.verdict { _ in true }
  }
}
