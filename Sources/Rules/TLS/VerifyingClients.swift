import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let verifyingClients = Rule(
    "tls/verifying-clients",
    title: "No environment variable turns off certificate verification",
    problem: "Certificate verification is turned off",
    severity: .medium,
    why: """
      A client that accepts any certificate sends its credentials to anyone who can redirect its \
      connections, and trusts the responses.
      """,
    fix: """
      Check that each server's certificate is valid for the name that the client uses. If it is \
      from a private CA, mount the CA's certificate and set its path in NODE_EXTRA_CA_CERTS \
      (Node.js), GIT_SSL_CAINFO (Git) or VAULT_CACERT (Vault). Then remove the variable.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: NODE_TLS_REJECT_UNAUTHORIZED, value: "1"}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: NODE_TLS_REJECT_UNAUTHORIZED, value: ↓"0"}]}
      """,
    further: """
      # fails: Git only asks whether it is set
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: GIT_SSL_NO_VERIFY, value: ↓"false"}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: VAULT_SKIP_VERIFY, value: ↓"true"}]}
      # passes: the connection stays in the pod
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: VAULT_SKIP_VERIFY, value: "true"}, {name: VAULT_ADDR, value: "https://127.0.0.1:8200"}]
      # not applicable
      -- Deployment --
      """,
    judging: \.podSpecs
  ) { workload, cluster in
    var values: [Node?] = []
    for container in workload.template.containers {
      let settings = cluster.settings(of: container, in: workload)
      for setting in settings {
        guard let isOff = turnsOffVerification(setting, among: settings) else { continue }
        if isOff {
          return .fails(
            "accepts any certificate, because of \(setting.name)", at: setting.node.location)
        }
        values.append(setting.node)
      }
    }
    return values.isEmpty ? .notApplicable : .passing(on: values)
  }

  /// nil for other variables. Sources: Node.js, `doc/api/cli.md`; Git, `http.c`; Vault, `api/client.go`.
  private static func turnsOffVerification(
    _ setting: Container.Setting, among settings: [Container.Setting]
  ) -> Bool? {
    let value = setting.value
    switch setting.name {
    case "NODE_TLS_REJECT_UNAUTHORIZED": return value == "0"
    case "GIT_SSL_NO_VERIFY": return true
    case "VAULT_SKIP_VERIFY":
      let address =
        String(settings.last { $0.name == "VAULT_ADDR" }?.value ?? "")
      return ["1", "t", "true"].contains(value.lowercased()) && !address.hasPrefix("http://")
        && URLHost.of(address).map(URLHost.isLoopback) != true
    default: return nil
    }
  }
}
