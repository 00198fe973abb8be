import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let oneSecretOwner = Rule(
    "objects/one-secret-owner",
    title: "Each Secret is written by one ExternalSecret",
    problem: "Two ExternalSecrets own one Secret",
    severity: .high,
    why: """
      Only one ExternalSecret can own a Secret. Either the other one's keys are missing, or the \
      two overwrite each other.
      """,
    fix: """
      Give each ExternalSecret its own target.name, and check which name its pods use. If they all read the same Secret, put all keys into one ExternalSecret instead.
      """,
    examples: """
      -- input.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: web, namespace: shop}
      spec: {target: {}}
      # passes
      -- more.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: more, namespace: shop}
      spec: {target: {name: more}}
      # fails, complete
      -- more.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: ↓more, namespace: shop}
      spec: {target: {name: web}}
      """,
    further: """
      # fails: Argo CD deploys both files
      -- no input.yaml --
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps}}
      -- apps/a.yaml --
      {apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: a}, spec: {target: {}}}
      -- apps/b.yaml --
      {apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: ↓b}, spec: {target: {name: a}}}
      """,
    judging: \.secretOwners
  ) { owner, _ in
    guard let rival = owner.rival else { return .passes }
    return .fails(
      "writes the same Secret as \(rival.name)",
      related: [Related("the other one", at: rival.location)])
  }
}

/// An ExternalSecret, and an earlier one with the same target.
private struct SecretOwner: ObjectSubject {
  let object: Object
  let rival: Object?
}

extension Cluster {
  fileprivate var secretOwners: [SecretOwner] {
    var owners: [String: Object] = [:]
    return externalSecrets.compactMap { object in
      let target = object.spec["target"]
      guard target["creationPolicy"].given?.text ?? "Owner" == "Owner", target["manifest"] == nil,
        !target["name"].isUnknown
      else { return nil }
      let path = object.file.path
      // An ApplicationSet may deploy each folder to another place.
      let source: String? = inputs.deployment.sourcesOfFiles[path]?.min()
      let scope: String = source.map { "\($0) \(object.folder)" } ?? path
      let key =
        "\(isWhole ? "" : scope) \(object.namespace ?? "") \(target["name"].given?.text ?? object.name)"
      let rival = owners.updateValue(object, forKey: key)
      return SecretOwner(object: object, rival: rival?.name == object.name ? nil : rival)
    }
  }
}
