import Inventory
import Text

extension Input {
  static let validKubeconfigs = Rule(
    "input/valid-kubeconfigs",
    title: "Kubeconfigs are valid",
    problem: "Invalid kubeconfig",
    severity: .high,
    why: """
      kubectl and components reject a kubeconfig with an invalid value, so they cannot connect to \
      the cluster.
      """,
    fix: """
      Correct the value at the location shown. To test the file, run kubectl version --kubeconfig \
      FILE.
      """,
    examples: """
      # passes
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://api.example.internal:6443}
      users:
      - name: admin
        user: {client-certificate: admin.crt}
      # fails
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: ↓443}
      """,
    further: """
      # passes
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster:
          server: "https://[fd00::10]:6443"
      users: [{name: admin, user: {exec: null}}]
      # fails
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: "https://10.0.0.10:6443", insecure-skip-tls-verify: ↓"false"}
      # fails
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: https://api.example.internal:6443}
      users:
      - name: admin
        user: {token: ↓[a]}
      # fails: the bracket is not closed
      -- hosts/cp-1/admin.conf --
      apiVersion: v1
      kind: Config
      clusters:
      - name: prod
        cluster: {server: ↓"https://[fd00::10:6443"}
      # fails
      {apiVersion: v1, kind: Config, clusters: ↓{prod: {}}, users: []}
      # not applicable: an excerpt in documentation
      {apiVersion: v1, kind: Config, clusters: [...], users: [...]}
      """,
    judging: \.kubeconfigs
  ) { kubeconfig, _ in
    if kubeconfig.isAbridged { return .notApplicable }
    guard let first = kubeconfig.problems.first else { return .passes }
    return .fails(
      first.message, at: first.location,
      related: kubeconfig.problems.dropFirst().prefix(9).map {
        Related($0.message, at: $0.location)
      })
  }
}
