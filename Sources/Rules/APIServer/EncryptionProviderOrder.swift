import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let encryptionProviderOrder = Rule(
    "apiserver/encryption-provider-order",
    title: "The first provider for Secrets encrypts them",
    problem: "New Secrets are stored unencrypted",
    severity: .high,
    why: """
      New Secrets are stored in plain text if their first provider is identity, or if no entry \
      lists secrets. Only the first provider encrypts; the others only decrypt existing data.
      """,
    fix: """
      Add secretbox, or kms with apiVersion: v2, to the providers for secrets on all API \
      servers, after identity. When all API servers use it, put it first and identity last, and \
      restart them one at a time. Then rewrite the Secrets: kubectl get secrets -A -o json | \
      kubectl replace -f -.
      """,
    aliases: ["CIS 1.2.28", "C-0142", "api_server_encryption_provider_cipher"],
    examples: """
      # passes
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers: [{secretbox: {}}, {identity: {}}]
      # fails
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - ↓identity: {}
        - secretbox: {}
      """,
    further: """
      # passes
      -- EncryptionConfiguration --
      resources:
      - resources: ["*.*"]
        providers: [{aesgcm: {}}]
      # fails
      -- ↓EncryptionConfiguration --
      resources:
      - resources: [configmaps]
        providers: [{secretbox: {}}]
      # fails: the first entry that contains secrets applies
      -- EncryptionConfiguration --
      resources:
      - resources: ["*."]
        providers:
        - ↓identity: {}
      - resources: [secrets]
        providers: [{secretbox: {}}]
      # passes: apiserver/kms-provider reports KMS v1
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {name: vault, endpoint: "unix:///run/kms.sock"}
      # fails: resources are named in the plural
      -- encryption.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources: [{resources: [↓secret], providers: [{secretbox: {keys: [{name: a}]}}]}]
      """,
    judging: \.encryptionConfigurations
  ) { configuration, _ in
    guard let entry = configuration.encryptionEntry(for: "secrets") else {
      let listed = configuration.node["resources"].items.flatMap { $0["resources"].items }
      guard
        let slip = listed.first(where: {
          $0.text?.lowercased().hasPrefix("secret") == true && $0.text?.holds(".") == false
        })
      else {
        return .fails("does not encrypt Secrets", at: configuration.node.location)
      }
      return .fails(
        "lists \(slip.text ?? "") instead of secrets, so it does not encrypt them",
        at: slip.location,
        fix: """
          Add an entry for secrets with identity first and an encrypting provider second, on all \
          API servers. A kms provider needs a different name in this entry. Once all API servers have \
          loaded it, move identity to the end, and restart them one at a time. Then rewrite the \
          Secrets: kubectl get secrets -A -o json | kubectl replace -f -.
          """
      )
    }
    guard let first = entry["providers"].items.first.map(EncryptionProvider.init) else {
      return .fails("has no provider for Secrets", at: entry.location)
    }
    guard first.kind == "identity" else { return .passes }
    return .fails(
      "stores new Secrets in plain text, because identity is the first provider",
      at: first.location,
      fix: entry["providers"].items.count > 1 ? fixForOrder : nil
    )
  }

  private static let fixForOrder: Fix = """
    When all API servers run with this list, move identity to its end, and restart them one at a time. \
    Then rewrite the Secrets: kubectl get secrets -A -o json | kubectl replace -f -.
    """
}
