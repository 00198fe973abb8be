import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let sealedValues = Rule(
    "objects/sealed-values",
    title: "SealedSecrets contain only values from kubeseal",
    problem: "Value is not sealed",
    severity: .high, urgency: .rejected,
    why: """
      The API server accepts any text in encryptedData. If the controller cannot decrypt one of \
      the values, it does not create or update the Secret at all, and new pods that need the \
      Secret do not start.
      """,
    fix: """
      Encrypt the value with kubeseal, and copy all of its output. If the file contains the real \
      value, even in base64, change that credential, because it remains in Git history.
      """,
    examples: """
      # passes: real values have about 700 characters
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db}
      spec:
        encryptedData:
          password: |
            AEApcrsETZbfKHG6A0yV3idwuQJLlN0mb7gBSpPcJW63AEmS2yRttv9I
            kdojbLX+R5DZImu0/UaP2CFqs/xFjtcgabL7RI3WH2ix+kOM1R5nsPlC
      # fails: base64 is not encryption
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db}
      spec:
        encryptedData:
          password: ↓aHVudGVyMg==
          token: |
            AEApcrsETZbfKHG6A0yV3idwuQJLlN0mb7gBSpPcJW63AEmS2yRttv9I
            kdojbLX+R5DZImu0/UaP2CFqs/xFjtcgabL7RI3WH2ix+kOM1R5nsPlC
      # fails, mitigated: no value is sealed and no GitOps tool deploys the file, so it may be a template
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db}
      spec:
        encryptedData: {password: ↓AgB...}
      """,
    judging: sealedSecrets
  ) { secret, cluster in
    let entries = secret.spec["encryptedData"].entries
    let broken = entries.filter {
      !$0.value.isUnknown && !LiteralCredential.isSealed($0.value.text ?? "")
    }
    guard let first = broken.first else { return .passes }
    // Only GitOps applies what is committed; a pipeline can replace placeholders.
    let isDeployed = cluster.inputs.deployment.isGitOps && cluster.isBuiltOrDeployed(secret)
    let isTemplate = broken.count == entries.count && !isDeployed
    // A key without a value may be the secret itself, so it is not named.
    let names: [String] = broken.filter { !$0.value.isNull && $0.value.text != "" }.map { $0.key }
    let message: String =
      names.first.map {
        "has a value for \($0)\(othersNote(of: broken.count)) that cannot be decrypted: "
          + "it is not the complete output of kubeseal"
      } ?? "has an empty value, which cannot be decrypted"
    return .fails(message, at: first.value.location)
      .covering(places: broken.map { $0.value.location }).listing(names.asDetails)
      .mitigated(by: isTemplate ? "the values may be filled in before it is applied" : nil)
  }

  /// Collection removes the values of those that a cluster has; their status tells of errors.
  private static func sealedSecrets(_ cluster: Cluster) -> [Object] {
    cluster.objects("SealedSecret", group: "bitnami.com").filter { !$0.isFromCluster }
  }
}
