import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let kmsTimeout = Rule(
    "apiserver/kms-timeout",
    title: "KMS providers have a short timeout",
    problem: "Long KMS timeout",
    severity: .low,
    why: """
      While the KMS plugin is unavailable, each request for an object whose key is not cached can \
      wait for the full timeout, for example after an API server restart.
      """,
    fix: "Remove timeout from the kms provider; its default is 3s.",
    examples: """
      # passes
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      # fails
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, timeout: ↓30s, name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      """,
    further: """
      # passes
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, timeout: 5s, name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      # not applicable
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - secretbox: {keys: [{name: key1, secret: QWxsS2V5c0FyZVRha2VuT3V0V2hlblJlYWRpbmdUaGl=}]}
      """,
    judging: \.encryptionConfigurations
  ) { configuration, _ in
    let providers = configuration.encryptionProviders.filter { $0.kind == "kms" }
    if providers.isEmpty { return .notApplicable }
    for provider in providers {
      guard let timeout = provider.settings["timeout"],
        let seconds = timeout.text.flatMap(GoValue.seconds), seconds > 10
      else { continue }
      return .fails("waits up to \(timeout.text ?? "") for the KMS plugin", at: timeout.location)
    }
    return .passes
  }
}
