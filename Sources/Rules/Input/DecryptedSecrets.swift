import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let decryptedSecrets = Rule(
    "input/decrypted-secrets",
    title: "Flux decrypts the Secrets that SOPS has encrypted",
    problem: "Encrypted Secrets are not decrypted",
    severity: .high,
    why: """
      Flux refuses to apply an encrypted Secret unless its Kustomization has spec.decryption. All \
      other changes in that path are blocked too.
      """,
    fix: """
      Add spec.decryption with provider: sops, and point secretRef to the Secret that holds the \
      key. With a cloud KMS and workload identity, the provider is enough.
      """,
    examples: """
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      -- apps/db.yaml --
      apiVersion: v1
      kind: Secret
      metadata: {name: db, namespace: shop}
      stringData: {url: "ENC[AES256_GCM,data:a]"}
      sops: {mac: "ENC[AES256_GCM,data:b]"}
      # passes
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps, decryption: {provider: sops}}
      # fails
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ↓./apps}
      """,
    judging: \.fluxKustomizations
  ) { kustomization, cluster in
    guard let secret = cluster.content(ofFlux: kustomization)?.encrypted else {
      return .notApplicable
    }
    if kustomization.spec["decryption"].given != nil { return .passes }
    if cluster.mayPatchFlux(with: "decryption") { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      "deploys a SOPS-encrypted Secret, but has no spec.decryption",
      at: kustomization.spec["path"]?.location, related: [Related("the Secret", at: secret)])
  }
}
