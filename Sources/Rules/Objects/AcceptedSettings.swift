import Inventory
import Kubernetes
import Validation
import YAML

extension Objects {
  static let acceptedSettings = Rule(
    "objects/accepted-settings",
    title: "The API server accepts ConfigMaps, Secrets and namespaces",
    problem: "API server rejects the ConfigMap, Secret or namespace",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects the object, so pods that use the ConfigMap or Secret do not start, and \
      nothing can be created in the namespace.
      """,
    fix: fixForRefusals,
    examples: """
      # passes
      -- ConfigMap a --
      data: {app.properties: ""}
      # fails
      -- ConfigMap a --
      data: {↓my key: ""}
      # fails, mitigated: nobody has filled the value in
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data: {password: ↓your_password_in_base64}
      """,
    further: """
      # fails: the value is not encoded
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data: {password: ↓hunter-2}
      # passes
      apiVersion: v1
      kind: Secret
      metadata: {name: a}
      data: {password: aHVudGVyLTI=}
      # fails
      -- Namespace a --
      spec.finalizers: [↓keep]
      # passes: the lines of an encrypted file are no keys
      -- kustomization.yaml --
      secretGenerator: [{name: db, envs: [db.env]}]
      -- db.env --
      -----BEGIN AGE ENCRYPTED FILE-----
      YWdlLWVuY3J5+cHRpb24/ub3Jn
      """,
    judging: subjects
  ) { reviewed, cluster in
    let isPlain = reviewed.refusal?.cause == .unencodedSecret
    // Such a Secret often only documents the keys. Flux 1 had an annotation of its own.
    return (isPlain ? reviewed.verdict.advising(fixForPlainText) : reviewed.verdict).mitigated(
      by: cluster.isSkippedByFlux(reviewed.object)
        || reviewed.object.annotations["fluxcd.io/ignore"] == "true"
          && !cluster.inputs.deployment.isGitOps
        ? "an annotation tells Flux not to apply it" : nil)
  }

  /// Once the file is valid, applying it replaces the credential in the cluster.
  private static let fixForPlainText: Fix = """
    If the value is a placeholder, do not deploy this Secret, because it would replace the real \
    one. Otherwise, move the key to stringData, and commit \
    the file only encrypted.
    """

  private static func subjects(_ cluster: Cluster) -> [ReviewedObject] {
    cluster.reviewed(kinds)
  }

  private static let kinds: Set<String> = [
    "ConfigMap", "Secret", "Namespace", "Lease",
  ]
}
